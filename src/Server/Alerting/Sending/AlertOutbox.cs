using ClustermgrExporter.Alerting.PromQl;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Sends alerts to each Alertmanager, always or while nobody scrapes, and the heartbeat.</summary>
/// <param name="file">Keeps pending and firing alerts over restarts; null for none.</param>
internal sealed class AlertOutbox(AlertingServices services, AlertStateFile? file) : IAsyncDisposable
{
    /// <summary>For how long one that has left the configuration is told that all is over, in seconds.</summary>
    private const double LeaveSeconds = 300;

    private readonly AlertDispatcher _dispatcher = new();
    private readonly Heartbeat _heartbeat = new(services.Names, services.Time, services.Log);
    private ImmutableArray<AlertmanagerSender> _senders = [];
    private readonly List<(AlertmanagerSender Sender, double Until)> _leaving = [];
    private double _now;

    /// <summary>Null without alerting.</summary>
    public AlertingConfig? Config { get; private set; }

    public bool IsOn => Config is not null;

    /// <summary>Completes when nothing is being sent.</summary>
    public Task Idle => Task.WhenAll(_senders.Concat(_leaving.Select(one => one.Sender)).Select(sender => sender.Idle));

    /// <summary>Creates the senders of a configuration; those that stay the same are kept.</summary>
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

    /// <param name="config">Null to stop sending.</param>
    public async Task UseAsync(AlertingConfig? config, ImmutableArray<AlertmanagerSender> senders)
    {
        var gone = _senders.Except(senders).ToList();
        _senders = senders;
        Config = config;
        _heartbeat.Use(config?.HeartbeatUrl, config?.HeartbeatProxy);
        foreach (var sender in gone)
        {
            if (senders.FirstOrDefault(other => other.Name == sender.Name) is { } next)
            {
                next.Restore(sender.Delivered);
                await sender.DisposeAsync();
            }
            else
            {
                _leaving.Add((sender, _now + LeaveSeconds));
            }
        }
    }

    /// <param name="now">Steady seconds.</param>
    /// <returns>Whether alerts are sent now; null without alerting.</returns>
    public bool? Send(ImmutableArray<ClusterRuleEvaluator> clusters, int sample, double now, DateTimeOffset wall)
    {
        _now = now;
        EndLeaving(now, wall);
        if (Config is not { } config)
        {
            return null;
        }
        var unscraped = services.ExporterMetrics.TimeSinceScrape >= config.UnscrapedAfter;
        _dispatcher.SetScraped(unscraped ? null : now);
        var sends = config.SendAlways || unscraped;
        var isSaved = file is { IsWritable: true };
        // Watchdog and heartbeat promise that an incident would page.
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
            // Relabelled, two may have the same labels: for Alertmanager they are one.
            .DistinctBy(alert => alert.Key)
            .ToDictionary(alert => alert.Key, StringComparer.Ordinal);
        foreach (var sender in _senders)
        {
            sender.Send(new(alerts, now, wall));
        }
        file?.Save([.. clusters], GetDelivered(), sends, now, wall);
        if (isWorking)
        {
            _heartbeat.SendIfDue(now);
        }
        return sends;
    }

    /// <summary>What each Alertmanager was told and must hear the end of.</summary>
    private ImmutableArray<SentAlert> GetDelivered() =>
        [.. _senders.SelectMany(sender => sender.Delivered.Select(alert => SentAlert.Create(sender.Name, alert)))];

    /// <summary>Who has left the configuration hears that all is over.</summary>
    private void EndLeaving(double now, DateTimeOffset wall)
    {
        foreach (var one in _leaving.ToList())
        {
            one.Sender.Send(new(ImmutableDictionary<string, AlertMessage>.Empty, now, wall));
            if (one.Sender.KnowsAllEnds || now > one.Until)
            {
                _leaving.Remove(one);
                _ = one.Sender.DisposeAsync().AsTask();
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var sender in _senders.Concat(_leaving.Select(one => one.Sender)))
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
