using System.Numerics;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using ClustermgrExporter.History;
using ClustermgrExporter.Logging;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Polling;

/// <summary>Runs a poller for each configured cluster. A reload restarts only the pollers that it changes.</summary>
/// <param name="transport">Creates a cluster's HTTP handler, which the registry disposes with the poller.</param>
/// <param name="canaryTransport">Creates the HTTP handler of a canary; null to run no canaries.</param>
internal sealed class ClusterRegistry(
    Func<ClusterConfig, HttpMessageHandler> transport,
    TimeProvider time,
    ILogger log,
    RequestObserver? requestObserver = null,
    Func<CanaryConfig, HttpMessageHandler>? canaryTransport = null
)
{
    /// <summary>Poll start times are spread over this duration per member, so that clusters are not all polled at
    /// once.</summary>
    private static readonly TimeSpan MemberSpacing = TimeSpan.FromMilliseconds(5);

    /// <summary>In a large fleet, clusters are polled in batches this far apart, which saves wake-ups.</summary>
    private static readonly TimeSpan PhaseStep = TimeSpan.FromMilliseconds(500);

    private readonly PollScheduler _scheduler = new(time, log);
    private readonly CollectorFactory _collectors = new(time, requestObserver + RequestLog.CreateObserver(log));

    /// <summary>Held while new pollers copy the state of the old ones, which must not change until they are
    /// replaced.</summary>
    private readonly Lock _replacing = new();

    private volatile OrderedDictionary<string, RunningPoller> _pollers = [];

    public IEnumerable<ClusterPoller> Clusters => _pollers.Values.Select(polled => polled.Poller);

    /// <summary>The longest poll interval of all clusters.</summary>
    public TimeSpan Interval =>
        Clusters
            .Select(poller => poller.Interval)
            .DefaultIfEmpty(new ExporterConfig { Clusters = [] }.PollInterval)
            .Max();

    public PartitionDetector Partition => field ??= new(() => Clusters, time);

    public EventLog EventLog { get; } = new(time);

    public IncidentArchive Incidents { get; } = new(time);

    public ProcessLists Processes { get; } = new();

    /// <summary>The faults that the previous process saved, until the first pollers have taken them over.</summary>
    public ImmutableArray<SavedFaults> Restored { private get; set; } = [];

    /// <summary>Null unless other exporters poll a part of the configured clusters.</summary>
    public ClusterShare? Share { get; private set; }

    public SiteLinks Links { get; private set; } = new();

    /// <summary>The cluster on one of whose hosts this exporter runs; null in a central exporter.</summary>
    public ClusterPoller? Sidecar => Clusters.FirstOrDefault(poller => poller.Cluster.OwnMember is not null);

    public ClusterPoller? Find(string name) => _pollers.GetValueOrDefault(name)?.Poller;

    /// <summary>Changes a poller's state so that a concurrent reload cannot lose the change. Returns false if no
    /// cluster has that name.</summary>
    public bool TryChange(string cluster, Action<ClusterPoller> change)
    {
        lock (_replacing)
        {
            if (Find(cluster) is not { } poller)
            {
                return false;
            }
            change(poller);
            return true;
        }
    }

    public ImmutableArray<ClusterStatus> Statuses => [.. Clusters.Select(poller => poller.Publication.Status)];

    /// <summary>Starts pollers for new clusters, restarts changed ones and stops removed ones. A cluster keeps its
    /// state if it keeps its name and most of its members.</summary>
    /// <exception cref="InvalidDataException">A certificate cannot be read. Nothing has changed.</exception>
    public async Task<RegistryChange> ApplyAsync(ExporterConfig config)
    {
        var old = _pollers;
        var kept = config
            .Clusters.Where(cluster =>
                old.TryGetValue(cluster.Name, out var polled) && polled.Poller.Matches(cluster, config)
            )
            .Select(cluster => cluster.Name)
            .ToHashSet(StringComparer.Ordinal);
        var transports = CreateTransports(config.Clusters.Where(cluster => !kept.Contains(cluster.Name)));
        var members = config.Clusters.Sum(cluster => cluster.Members.Length);
        var spread = TimeSpan.FromTicks(Math.Min(config.PollInterval.Ticks, MemberSpacing.Ticks * members));
        // Stop the old pollers before their replacements copy their state, so that no response is applied twice.
        // Scrapes see the last published state meanwhile.
        var ended = old.Values.Where(polled => !kept.Contains(polled.Poller.Cluster.Name)).ToList();
        await Task.WhenAll(ended.Select(polled => polled.StopAsync()));
        var since = time.GetTimestamp();
        lock (_replacing)
        {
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
        }
        (Links, Share, Restored) = (config.Links, config.Share, []);
        Incidents.Keep(_pollers.Keys);
        EventLog.Keep(_pollers.Keys);
        var change = RegistryChange.Between(old.Keys, config.Clusters.Select(cluster => cluster.Name), kept);
        var unwatched = change
            .Removed.Select(removed => old[removed].Poller.Publication.Status)
            .Where(last =>
                !last.Analysis.Paging.Open.IsEmpty
                || last.Alerts.Any(alert => alert is { FiresAt: null } or { Severity: Severity.Page })
            )
            .ToList();
        unwatched.ForEach(LogUnwatched);
        return change with { Unwatched = [.. unwatched.Select(last => last.Snapshot.Cluster)] };
    }

    /// <summary>Creates an HTTP handler for requests outside the regular polls. The caller disposes it.</summary>
    public HttpMessageHandler Connect(ClusterConfig cluster) => transport(cluster);

    public Task StopAsync() => Task.WhenAll(_pollers.Values.Select(polled => polled.StopAsync()));

    /// <summary>Creates all HTTP handlers or none, so that an unreadable certificate rejects the whole
    /// reload.</summary>
    private Dictionary<string, Transports> CreateTransports(IEnumerable<ClusterConfig> clusters)
    {
        var created = new Dictionary<string, Transports>(StringComparer.Ordinal);
        try
        {
            foreach (var cluster in clusters)
            {
                var canary = cluster.Canary is { } wanted ? canaryTransport?.Invoke(wanted) : null;
                created.Add(cluster.Name, new(transport(cluster), canary));
            }
            return created;
        }
        catch
        {
            foreach (var transports in created.Values)
            {
                transports.Dispose();
            }
            throw;
        }
    }

    /// <summary>Warns that the alerts of a removed cluster will resolve although nothing was fixed.</summary>
    private void LogUnwatched(ClusterStatus last)
    {
        log.ForContext("cluster", last.Snapshot.Cluster)
            .Warning(
                "removed from the configuration while alerting with {Findings:l}; their alerts resolve, and nothing of "
                    + "it is known to be fixed",
                string.Join(
                    ", ",
                    last.Alerts.Select(alert => alert.Name)
                        .DefaultIfEmpty("an open page")
                        .Distinct(StringComparer.Ordinal)
                )
            );
    }

    /// <param name="before">The cluster's previous poller; null if the cluster is new.</param>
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
        start = Restored.FirstOrDefault(saved => saved.Cluster == cluster.Name)?.Restore(start) ?? start;
        if (before is not null && !continues)
        {
            EventLog.Replace(cluster.Name);
        }
        var history = continues
            ? before!.Publication.History
            : new ClusterHistory(cluster.Name, EventLog, Incidents.GetRecorder(cluster.Name));
        history.Incidents.MaxInterval = (2 * config.PollInterval) + config.Timeout;
        var publication = new ClusterPublication(start, history, new ThrottledLog(log, cluster.Name, _collectors.Clock))
        {
            Previous = continues ? before!.Publication : null,
        };
        var collector = _collectors.CreateCollector(
            cluster,
            config,
            connections.Members,
            start,
            publication.Publish,
            connections.Canary
        );
        collector.State.UsePartitionCheck(() => Partition.IsPartitioned);
        var poller = new ClusterPoller(cluster, config, collector, publication, _scheduler, time);
        var stop = new CancellationTokenSource();
        var polls = poller.RunAsync(phase, stop.Token);
        var canaries =
            connections.Canary is { } access && cluster.Canary is { } canary
                ? new CanaryPoller(canary, access, collector.State, _collectors.Clock, _scheduler, time).RunAsync(
                    phase,
                    stop.Token
                )
                : Task.CompletedTask;
        var running = Task.WhenAll(polls, canaries);
        return new RunningPoller(poller, connections, stop, running);
    }

    /// <summary>Derives a cluster's poll offset from a hash of its name, so that it is stable across
    /// restarts.</summary>
    private static PollPhase ComputePhase(string cluster, TimeSpan spread, long since)
    {
        var hash = Encoding.UTF8.GetBytes(cluster).Aggregate(uint.MaxValue, BitOperations.Crc32C);
        var offset = spread * (hash / (uint.MaxValue + 1.0));
        return spread > PhaseStep * 2
            ? new PollPhase(since, PhaseStep * Math.Floor(offset / PhaseStep), PhaseStep / 2)
            : new PollPhase(since, offset, TimeSpan.Zero);
    }

    private sealed record Transports(HttpMessageHandler Members, HttpMessageHandler? Canary) : IDisposable
    {
        public void Dispose()
        {
            Members.Dispose();
            Canary?.Dispose();
        }
    }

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
            Poller.Publication.Log.LogSuppressed(isFinal: true);
            Connections.Dispose();
            Stop.Dispose();
        }
    }
}
