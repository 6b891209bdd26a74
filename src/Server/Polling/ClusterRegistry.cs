using System.Numerics;
using ClustermgrExporter.Access;
using ClustermgrExporter.Alerting;
using ClustermgrExporter.Logging;

namespace ClustermgrExporter.Polling;

/// <summary>All clusters that are polled now. A new configuration touches only the clusters that it changes.</summary>
/// <param name="transport">Creates the transport of a cluster. The registry disposes it with the cluster.</param>
/// <param name="requestObserver">Called after every request; null for none.</param>
/// <param name="canaryTransport">Creates the connections of a canary; null to run none.</param>
internal sealed class ClusterRegistry(
    Func<ClusterConfig, ExporterConfig, HttpMessageHandler> transport,
    TimeProvider time,
    ILogger log,
    RequestObserver? requestObserver = null,
    Func<CanaryConfig, HttpMessageHandler>? canaryTransport = null
)
{
    /// <summary>Time between the first polls of two members, so that a thousand clusters are not polled at the same
    /// moment.</summary>
    private static readonly TimeSpan MemberSpacing = TimeSpan.FromMilliseconds(5);

    /// <summary>Granularity of the ticks where there are many.</summary>
    private static readonly TimeSpan PhaseStep = TimeSpan.FromMilliseconds(100);

    /// <summary>Fewer may share a rack.</summary>
    private const int MinSilentTogether = 3;

    private readonly PollScheduler _scheduler = new(time, log);
    private readonly CollectorFactory _collectors = new(time, requestObserver + RequestLog.CreateObserver(log));
    private readonly EventSequence _events = new();
    private volatile CutOff? _cutOff;
    private volatile OrderedDictionary<string, RunningPoller> _pollers = [];

    /// <summary>In the order of the configuration.</summary>
    public IEnumerable<ClusterPoller> Clusters => _pollers.Values.Select(polled => polled.Poller);

    /// <summary>The longest poll interval of all clusters. Reading more often shows nothing new.</summary>
    public TimeSpan Interval =>
        Clusters
            .Select(poller => poller.Interval)
            .DefaultIfEmpty(new ExporterConfig { Clusters = [] }.PollInterval)
            .Max();

    /// <summary>Whether most clusters fell silent within the same minute, which points to the exporter's own network.
    /// Kept for a second, since each silent cluster asks after each poll.</summary>
    public bool IsPartitioned
    {
        get
        {
            var now = time.GetTimestamp();
            if (_cutOff is { } known && time.GetElapsedTime(known.At, now) < TimeSpan.FromSeconds(1))
            {
                return known.Holds;
            }
            var clusters = Clusters.Select(poller => poller.Publication.Snapshot).ToList();
            var silent = clusters
                .Where(cluster => cluster.Members.All(member => member is { Up: false, Since: not null }))
                .Select(cluster => cluster.Members.Max(member => member.Since!.Value))
                .ToList();
            var newest = silent.DefaultIfEmpty().Max();
            var together = silent.Count(since => newest - since <= TimeSpan.FromMinutes(1));
            _cutOff = new(now, together >= MinSilentTogether && together * 2 > clusters.Count);
            return _cutOff.Holds;
        }
    }

    public IncidentArchive Incidents { get; } = new(time);

    /// <summary>Links of the current configuration.</summary>
    public PageLinks Links { get; private set; } = new();

    /// <summary>Problems of the exporter itself that its polls show.</summary>
    public IEnumerable<(string Problem, string Reason)> FindProblems() =>
        Clusters
            .SelectMany(poller => poller.Publication.Snapshot.Hosts.Suspects)
            .Where(host => host is { ExpiredSince: null, Probes.Verdict: ProbeOutcome.LocalFailure })
            .Select(host => ("probes", $"Hosts cannot be probed: {host.Probes.LocalReason}"))
            .Distinct();

    /// <summary>The cluster of that name; null where none is configured.</summary>
    public ClusterPoller? Find(string name) => _pollers.GetValueOrDefault(name)?.Poller;

    /// <param name="listing">Where all are listed, if none is near.</param>
    public string DescribeUnknown(string name, string listing) =>
        $"no cluster {Quoted.From(name)} is configured"
        + WordSuggestion.Hint(name, Clusters.Select(poller => poller.Cluster.Name), listing);

    /// <summary>The newest page of every cluster, in the order of the configuration.</summary>
    public ImmutableArray<ClusterPage> Pages => [.. Clusters.Select(poller => poller.Publication.Page)];

    /// <summary>The newest events of one cluster, or of all clusters, after a given event ID; newest first.</summary>
    public ImmutableArray<ClusterEvent> Events(ClusterPoller? one, ulong after, int limit)
    {
        lock (_events.Gate)
        {
            return
            [
                .. (one is null ? Clusters : [one])
                    .SelectMany(poller => poller.Publication.History.Events(after))
                    .OrderByDescending(entry => entry.Id)
                    .Take(limit),
            ];
        }
    }

    /// <summary>Starts new clusters, stops removed ones, and leaves unchanged ones alone. A cluster that keeps its name
    /// and most of its members keeps its state.</summary>
    /// <returns>Completes with the changes once the new clusters are being polled.</returns>
    /// <exception cref="InvalidDataException">A certificate cannot be read; then nothing has changed.</exception>
    public async Task<RegistryChange> ApplyAsync(ExporterConfig config)
    {
        var old = _pollers;
        var kept = config
            .Clusters.Where(cluster =>
                old.TryGetValue(cluster.Name, out var polled) && polled.Poller.Matches(cluster, config)
            )
            .Select(cluster => cluster.Name)
            .ToHashSet(StringComparer.Ordinal);
        var transports = CreateTransports(config, config.Clusters.Where(cluster => !kept.Contains(cluster.Name)));
        var members = config.Clusters.Sum(cluster => cluster.Members.Length);
        var spread = TimeSpan.FromTicks(Math.Min(config.PollInterval.Ticks, MemberSpacing.Ticks * members));
        // Stop changed and removed clusters first, then start their successors from the last state, so that no answer
        // is folded into two states. Meanwhile scrapes see the last known state.
        var ended = old.Values.Where(polled => !kept.Contains(polled.Poller.Cluster.Name)).ToList();
        await Task.WhenAll(ended.Select(polled => polled.StopAsync()));
        var since = time.GetTimestamp();
        _pollers = new(
            config.Clusters.Select(cluster =>
                KeyValuePair.Create(
                    cluster.Name,
                    kept.Contains(cluster.Name)
                        ? old[cluster.Name]
                        : StartPoller(
                            cluster,
                            config,
                            transports[cluster.Name],
                            ComputePhase(cluster.Name, spread, since),
                            old.GetValueOrDefault(cluster.Name)?.Poller
                        )
                )
            ),
            StringComparer.Ordinal
        );
        Links = config.Links;
        Incidents.Keep(_pollers.Keys);
        var change = RegistryChange.Between(old.Keys, config.Clusters.Select(cluster => cluster.Name), kept);
        var unwatched = change
            .Removed.Select(gone => old[gone].Poller.Publication.Page)
            .Where(last => last.Alerts.Any(alert => alert is { FiresAt: null } or { Severity: Severity.Page }))
            .ToList();
        unwatched.ForEach(LogUnwatched);
        return change with { Unwatched = [.. unwatched.Select(last => last.Snapshot.Cluster)] };
    }

    /// <summary>Connections to members of a cluster that are not polled. The caller disposes them.</summary>
    public HttpMessageHandler Connect(ClusterConfig cluster, ExporterConfig config) => transport(cluster, config);

    public Task StopAsync() => Task.WhenAll(_pollers.Values.Select(polled => polled.StopAsync()));

    /// <summary>All or none: a certificate that cannot be read must not leave half a configuration running.</summary>
    private Dictionary<string, Transports> CreateTransports(ExporterConfig config, IEnumerable<ClusterConfig> clusters)
    {
        var made = new Dictionary<string, Transports>(StringComparer.Ordinal);
        try
        {
            foreach (var cluster in clusters)
            {
                var canary = cluster.Canary is { } wanted ? canaryTransport?.Invoke(wanted) : null;
                made.Add(cluster.Name, new(transport(cluster, config), canary));
            }
            return made;
        }
        catch
        {
            foreach (var transports in made.Values)
            {
                transports.Dispose();
            }
            throw;
        }
    }

    /// <summary>The alerts of a removed cluster end although nothing was fixed. The warning says so.</summary>
    private void LogUnwatched(ClusterPage last)
    {
        log.ForContext("cluster", last.Snapshot.Cluster)
            .Warning(
                "no longer watched, by the new configuration, with {Findings:l}; their alerts resolve, and nothing of "
                    + "it is known to be fixed",
                string.Join(", ", last.Alerts.Select(alert => alert.Name).Distinct(StringComparer.Ordinal))
            );
    }

    /// <param name="before">Previous poller of the cluster; null if the cluster is new.</param>
    private RunningPoller StartPoller(
        ClusterConfig cluster,
        ExporterConfig config,
        Transports connections,
        PollPhase phase,
        ClusterPoller? before
    )
    {
        var same =
            (!cluster.Sources.IsEmpty && before?.Cluster.Sources.SequenceEqual(cluster.Sources) is true)
            || (before?.Cluster.OwnMember is { } own && cluster.Members.Contains(own));
        var start = _collectors.CreateAnalysis(cluster, config, before?.Publication.Analysis, out var continues, same);
        var history = continues
            ? before!.Publication.History
            : new ClusterHistory(cluster.Name, _events, Incidents.GetRecorder(cluster.Name));
        history.Incidents.MaxInterval = (2 * config.PollInterval) + config.Timeout;
        var publication = new ClusterPublication(start, history, new ChangeLog(log, cluster.Name, _collectors.Clock))
        {
            Previous = continues ? before!.Publication : null,
            IsExporterPartitioned = () => IsPartitioned,
        };
        var collector = _collectors.CreateCollector(cluster, config, connections.Members, start, publication.Publish);
        var poller = new ClusterPoller(cluster, config, collector, publication, _scheduler, time);
        var stop = new CancellationTokenSource();
        var canaries =
            connections.Canary is { } access && cluster.Canary is { } canary
                ? canary.Access.Select(address =>
                    RunCanaryAsync(
                        new(address, canary, access, collector.State, _collectors.Clock, time),
                        canary.Interval,
                        phase,
                        stop.Token
                    )
                )
                : [];
        var running = Task.WhenAll([poller.RunAsync(phase, stop.Token), .. canaries]);
        return new RunningPoller(poller, connections, stop, running);
    }

    /// <summary>Tries an access service until cancelled, and then deletes what was written.</summary>
    private async Task RunCanaryAsync(Canary canary, TimeSpan interval, PollPhase phase, CancellationToken ct)
    {
        await Task.WhenAll(
            _scheduler.RunAsync(interval, phase.Offset, canary.TryAsync, ct, phase.Since),
            _scheduler.RunAsync(interval / 5, phase.Offset, canary.ProbeAsync, ct, phase.Since)
        );
        await canary.CleanUpAsync();
    }

    /// <summary>Offset of a cluster's ticks within the spread. It depends on the name only, so it is the same after
    /// every restart.</summary>
    private static PollPhase ComputePhase(string cluster, TimeSpan spread, long since)
    {
        var hash = Encoding.UTF8.GetBytes(cluster).Aggregate(uint.MaxValue, BitOperations.Crc32C);
        var offset = spread * (hash / (uint.MaxValue + 1.0));
        return spread > PhaseStep * 10
            ? new PollPhase(since, PhaseStep * Math.Floor(offset / PhaseStep), PhaseStep)
            : new PollPhase(since, offset, TimeSpan.Zero);
    }

    /// <param name="Canary">Null without one.</param>
    private sealed record Transports(HttpMessageHandler Members, HttpMessageHandler? Canary) : IDisposable
    {
        public void Dispose()
        {
            Members.Dispose();
            Canary?.Dispose();
        }
    }

    /// <param name="At">Timestamp of the clock.</param>
    private sealed record CutOff(long At, bool Holds);

    private sealed record RunningPoller(
        ClusterPoller Poller,
        Transports Connections,
        CancellationTokenSource Stop,
        Task Running
    )
    {
        public async Task StopAsync()
        {
            await Stop.CancelAsync();
            await Running;
            Poller.Publication.Close();
            Connections.Dispose();
            Stop.Dispose();
        }
    }
}
