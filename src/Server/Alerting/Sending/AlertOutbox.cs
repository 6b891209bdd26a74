using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Sends firing alerts to every configured Alertmanager, and sends the heartbeat.</summary>
/// <param name="file">Persists active alerts across restarts; null to disable persistence.</param>
internal sealed class AlertOutbox(AlertingServices services, AlertStateFile? file) : IAsyncDisposable
{
    /// <summary>How long to keep trying to resolve alerts at an Alertmanager that was removed from the
    /// configuration.</summary>
    private const double DrainSeconds = 300;

    private readonly AlertDispatcher _dispatcher = new();
    private readonly Heartbeat _heartbeat = new(services.Names, services.Time, services.Log);
    private ImmutableArray<AlertmanagerSender> _senders = [];
    private readonly List<(AlertmanagerSender Sender, double Until)> _draining = [];
    private double _now;

    public AlertingConfig? Config { get; private set; }

    /// <summary>Completes when no request to Alertmanager is in flight.</summary>
    public Task Idle =>
        Task.WhenAll(_senders.Concat(_draining.Select(removed => removed.Sender)).Select(sender => sender.Idle));

    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    public ImmutableArray<AlertmanagerSender> CreateSenders(AlertingConfig? config) =>
        [
            .. (config?.Alertmanagers ?? []).Select(wanted =>
                _senders.FirstOrDefault(sender => wanted.Matches(sender.Config))
                ?? new AlertmanagerSender(
                    wanted,
                    services.Names,
                    services.Telemetry.Alerting,
                    services.Time,
                    services.Log,
                    services.Connect
                )
            ),
        ];

    /// <summary>Switches to a new configuration and its senders. A null configuration stops sending.</summary>
    public async Task UseAsync(AlertingConfig? config, ImmutableArray<AlertmanagerSender> senders)
    {
        var unused = _senders.Except(senders).ToList();
        _senders = senders;
        Config = config;
        foreach (var sender in unused)
        {
            if (senders.FirstOrDefault(other => other.Name == sender.Name) is { } next)
            {
                next.Restore(sender.Delivered);
                await sender.DisposeAsync();
            }
            else
            {
                _draining.Add((sender, _now + DrainSeconds));
            }
        }
    }

    /// <param name="now">The monotonic time in seconds.</param>
    /// <returns>True if the exporter is sending, false if it stands by, null if alerting is disabled.</returns>
    public bool? Send(ImmutableArray<ClusterRuleEvaluator> clusters, int sample, double now, DateTimeOffset wall)
    {
        _now = now;
        _dispatcher.Gate = services.Registry.Sidecar is { } own
            ? new(own.Publication.Analysis, _dispatcher.Gate)
            : null;
        DrainRemovedSenders(now, wall);
        if (Config is not { } config)
        {
            ReportToPeers([]);
            file?.Save(clusters, [], sends: false, now, wall);
            return null;
        }
        var unscraped = services.ExporterMetrics.TimeSinceScrape >= config.UnscrapedAfter;
        _dispatcher.SetScraped(unscraped ? null : now);
        var sends = config.SendAlways || unscraped;
        var isSaved = file is { IsWritable: true };
        // Watchdog and heartbeat signal that the alerting pipeline works, so withhold them if a built-in rule fails.
        var isWorking = !clusters.Any(cluster => cluster.IsImpaired);
        var alerts = clusters
            .SelectMany(cluster =>
                _dispatcher.GetMessages(
                    cluster,
                    cluster.CreateInstant(sample, wall),
                    sends,
                    isSaved,
                    isWorking,
                    wall,
                    config
                )
            )
            // Relabeling can give two alerts the same labels, and Alertmanager treats those as one alert.
            .DistinctBy(alert => alert.Key)
            .ToDictionary(alert => alert.Key, StringComparer.Ordinal);
        foreach (var sender in _senders)
        {
            sender.Send(CreateFiring(alerts, now, wall) with { ProbesLink = _dispatcher.Gate is not null });
        }
        ReportToPeers(alerts.Values);
        var sent = _senders.SelectMany(sender =>
            sender.Delivered.Select(alert => SentAlert.Create(sender.Name, alert))
        );
        file?.Save(clusters, [.. sent], sends, now, wall);
        if (isWorking && config.HeartbeatUrl is { } url)
        {
            _heartbeat.SendIfDue(url, config.HeartbeatProxy, now);
        }
        return sends;
    }

    private FiringAlerts CreateFiring(Dictionary<string, AlertMessage> alerts, double now, DateTimeOffset wall) =>
        _dispatcher.Gate is { } gate
            ? new(alerts, now, wall) { MayResolve = gate.MayResolve, RepeatsResolved = !gate.MissesPeer }
            : new(alerts, now, wall);

    private void ReportToPeers(IEnumerable<AlertMessage> alerts)
    {
        var telemetry = services.Telemetry.Alerting;
        telemetry.Sending =
        [
            .. alerts.Where(alert => alert.Sending is Sending.Always or Sending.WhileOpen).Select(alert => alert.Key),
        ];
        telemetry.DeliveryFailure = _senders.Any(sender => sender.Failure is null)
            ? null
            : _senders.FirstOrDefault()?.Failure;
    }

    /// <summary>Resolves all alerts at Alertmanagers that were removed from the configuration.</summary>
    private void DrainRemovedSenders(double now, DateTimeOffset wall)
    {
        foreach (var removed in _draining.ToList())
        {
            removed.Sender.Send(CreateFiring([], now, wall));
            if (removed.Sender.AllResolutionsDelivered || now > removed.Until)
            {
                _draining.Remove(removed);
                _ = removed.Sender.DisposeAsync().AsTask();
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var sender in _senders.Concat(_draining.Select(removed => removed.Sender)))
        {
            await sender.DisposeAsync();
        }
        await _heartbeat.DisposeAsync();
        if (file is not null)
        {
            await file.DisposeAsync();
        }
    }
}
