using Clustermgr.Client;
using Clustermgr.Formatting;
using ClustermgrExporter.Alerting.Evaluation;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Alerting.State;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Alerting;

/// <summary>Sends firing alerts to every configured Alertmanager, and sends the heartbeat.</summary>
/// <param name="file">Persists active alerts across restarts; null to disable persistence.</param>
internal sealed class AlertOutbox(AlertingServices services, AlertStateFile? file) : IAsyncDisposable
{
    /// <summary>How long to keep trying to resolve alerts at an Alertmanager that was removed from the
    /// configuration.</summary>
    private const double DrainSeconds = 300;

    /// <summary>The heartbeat stops when no Alertmanager has accepted a request for this long.</summary>
    private const double MaxSilenceSeconds = 300;

    private readonly AlertDispatcher _dispatcher = new();
    private readonly Heartbeat _heartbeat = new(services.Names, services.Time, services.Log);
    private ImmutableArray<AlertmanagerSender> _senders = [];
    private readonly List<(AlertmanagerSender Sender, double Until)> _draining = [];
    private SidecarGate? _gate;
    private double _now;
    private double _answeredAt;

    public AlertingConfig? Config { get; private set; }

    /// <summary>Completes when no request is in flight.</summary>
    public Task Idle => Task.WhenAll(AllSenders.Select(sender => sender.Idle).Append(_heartbeat.Idle));

    /// <summary>Null unless the last request to every Alertmanager has failed.</summary>
    private string? Failure =>
        !_senders.IsEmpty && _senders.All(sender => sender.Result is { Accepted: false })
            ? $"{_senders[0].Name}: {LabelNames.ToLabel(_senders[0].Result!.Outcome)}"
            : null;

    private bool IsUnreachable =>
        _senders.All(sender => sender.Result?.Outcome is Outcome.Timeout or Outcome.Refused or Outcome.Dns);

    private IEnumerable<AlertmanagerSender> AllSenders => _senders.Concat(_draining.Select(removed => removed.Sender));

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
        // The other sidecars must not resolve what this one renews after a restart.
        ReportToPeers(senders.SelectMany(sender => sender.Delivered));
    }

    /// <param name="now">The monotonic time in seconds.</param>
    /// <returns>True if the exporter is sending, false if it stands by, null if alerting is disabled.</returns>
    public bool? Send(ImmutableArray<ClusterRuleEvaluator> clusters, int sample, double now, DateTimeOffset wall)
    {
        _now = now;
        _answeredAt = Failure is null ? now : _answeredAt;
        var own = services.Registry.Sidecar?.Publication.Analysis;
        _gate = own is null ? null : _gate ?? new();
        _gate?.Advance(own!.Sidecar, own.Paging.Open, now, _answeredAt, IsUnreachable);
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
        var outlastsRestarts = file is { IsWritable: true } && own is null;
        // Watchdog and heartbeat signal that the alerting pipeline works, so withhold them if a built-in rule fails.
        var isWorking = !clusters.Any(cluster => cluster.IsImpaired);
        var alerts = clusters
            .SelectMany(cluster =>
                _dispatcher.GetMessages(
                    cluster,
                    cluster.CreateInstant(sample, wall),
                    sends,
                    outlastsRestarts,
                    isWorking,
                    wall,
                    config,
                    _gate
                )
            )
            // Relabeling can give two alerts the same labels, and Alertmanager treats those as one alert.
            .DistinctBy(alert => alert.Key)
            .ToDictionary(alert => alert.Key, StringComparer.Ordinal);
        foreach (var sender in _senders)
        {
            sender.Send(new(alerts, now, wall) { Gate = _gate });
        }
        ReportToPeers(alerts.Values);
        var sent = _senders.SelectMany(sender =>
            sender.Delivered.Select(alert => SentAlert.Create(sender.Name, alert))
        );
        file?.Save(clusters, [.. sent], sends, now, wall);
        if (isWorking && now - _answeredAt < MaxSilenceSeconds && config.HeartbeatUrl is { } url)
        {
            _heartbeat.SendIfDue(url, config.HeartbeatProxy, now);
        }
        return sends;
    }

    private void ReportToPeers(IEnumerable<AlertMessage> alerts)
    {
        var telemetry = services.Telemetry.Alerting;
        telemetry.Sending = [.. alerts.Where(alert => alert.Sending != SendPolicy.Never).Select(alert => alert.Key)];
        telemetry.DeliveryFailure = Failure;
        telemetry.SteadySeconds = _senders.IsEmpty || Failure is not null ? null : _gate?.SteadySeconds;
    }

    /// <summary>Resolves all alerts at Alertmanagers that were removed from the configuration.</summary>
    private void DrainRemovedSenders(double now, DateTimeOffset wall)
    {
        foreach (var removed in _draining.ToList())
        {
            removed.Sender.Send(FiringAlerts.None with { Now = now, Wall = wall, Gate = _gate });
            if (removed.Sender.AllResolutionsDelivered || now > removed.Until)
            {
                _draining.Remove(removed);
                _ = removed.Sender.DisposeAsync().AsTask();
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var sender in AllSenders)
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
