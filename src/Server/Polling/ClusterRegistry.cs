using System.Numerics;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources.Hosts;
using ClustermgrExporter.Access;
using ClustermgrExporter.History;
using ClustermgrExporter.Logging;
using ClustermgrExporter.Polling.Saved;
using ClustermgrExporter.Verdicts;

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

    /// <summary>Fewer unreachable clusters than this may just share a rack, so the exporter's network is not
    /// blamed.</summary>
    private const int MinUnreachableClusters = 3;

    private readonly PollScheduler _scheduler = new(time, log);
    private readonly CollectorFactory _collectors = new(time, requestObserver + RequestLog.CreateObserver(log));
    private readonly EventSequence _events = new();

    /// <summary>Held while new pollers copy the state of the old ones, which must not change until they are
    /// replaced.</summary>
    private readonly Lock _replacing = new();
    private volatile PartitionCheck? _partitionCheck;
    private volatile OrderedDictionary<string, RunningPoller> _pollers = [];

    public IEnumerable<ClusterPoller> Clusters => _pollers.Values.Select(polled => polled.Poller);

    /// <summary>The longest poll interval of all clusters.</summary>
    public TimeSpan Interval =>
        Clusters
            .Select(poller => poller.Interval)
            .DefaultIfEmpty(new ExporterConfig { Clusters = [] }.PollInterval)
            .Max();

    /// <summary>Whether most clusters became unreachable within one minute, which suggests that the exporter itself is
    /// partitioned. Cached for a second, because every unreachable cluster checks this after every poll.</summary>
    public bool IsPartitioned
    {
        get
        {
            var now = time.GetTimestamp();
            if (_partitionCheck is { } known && time.GetElapsedTime(known.At, now) < TimeSpan.FromSeconds(1))
            {
                return known.Holds;
            }
            var clusters = Clusters.Select(poller => poller.Publication.Snapshot).ToList();
            var unreachableSince = clusters
                .Where(cluster => cluster.Members.All(member => member is { Up: false, Since: not null }))
                .Select(cluster => cluster.Members.Max(member => member.Since!.Value))
                .ToList();
            var newest = unreachableSince.DefaultIfEmpty().Max();
            var together = unreachableSince.Count(since => newest - since <= TimeSpan.FromMinutes(1));
            _partitionCheck = new(now, together >= MinUnreachableClusters && together * 2 > clusters.Count);
            return _partitionCheck.Holds;
        }
    }

    public IncidentArchive Incidents { get; } = new(time);

    public ProcessLists Processes { get; } = new();

    /// <summary>The faults that the previous process saved, until the first pollers have taken them over.</summary>
    public ImmutableArray<SavedFaults> Restored { private get; set; } = [];

    public SiteLinks Links { get; private set; } = new();

    /// <summary>Lists local failures of the exporter that prevent it from probing hosts.</summary>
    public IEnumerable<(string Problem, string Reason)> FindProblems() =>
        Clusters
            .SelectMany(poller => poller.Publication.Snapshot.Hosts.Suspects)
            .Where(host => host is { ExpiredSince: null, Probes.Verdict: ProbeOutcome.LocalFailure })
            .Select(host => ("probes", $"Hosts cannot be probed: {host.Probes.LocalReason}"))
            .Distinct();

    /// <summary>The cluster on one of whose hosts this exporter runs; null in a central exporter.</summary>
    public ClusterPoller? Sidecar => Clusters.FirstOrDefault(poller => poller.Cluster.OwnMember is not null);

    public ClusterPoller? Find(string name) => _pollers.GetValueOrDefault(name)?.Poller;

    /// <summary>Returns false if no cluster has that name.</summary>
    public bool TryRaiseTestPage(string cluster, string subject)
    {
        lock (_replacing)
        {
            var poller = Find(cluster);
            poller?.RaiseTestPage(subject);
            return poller is not null;
        }
    }

    /// <param name="listing">A hint on where to find all cluster names, shown if no name is similar.</param>
    public string DescribeUnknown(string name, string listing) =>
        $"no cluster {Quoted.From(name)} is configured"
        + WordSuggestion.Hint(name, Clusters.Select(poller => poller.Cluster.Name), listing);

    public ImmutableArray<ClusterStatus> Statuses => [.. Clusters.Select(poller => poller.Publication.Status)];

    /// <summary>Returns the events after an event ID, newest first. A null poller selects all clusters.</summary>
    public ImmutableArray<ClusterEvent> Events(ClusterPoller? selected, ulong after, int limit)
    {
        lock (_events.Gate)
        {
            return
            [
                .. (selected is null ? Clusters : [selected])
                    .SelectMany(poller => poller.Publication.History.Events(after))
                    .OrderByDescending(entry => entry.Id)
                    .Take(limit),
            ];
        }
    }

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
        (Links, Restored) = (config.Links, []);
        Incidents.Keep(_pollers.Keys);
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
        var history = continues
            ? before!.Publication.History
            : new ClusterHistory(cluster.Name, _events, Incidents.GetRecorder(cluster.Name));
        history.Incidents.MaxInterval = (2 * config.PollInterval) + config.Timeout;
        var publication = new ClusterPublication(start, history, new ChangeLog(log, cluster.Name, _collectors.Clock))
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
        collector.State.UsePartitionCheck(() => IsPartitioned);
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

    /// <summary>Runs the canary against an access service until cancelled, then deletes its test blobs.</summary>
    private async Task RunCanaryAsync(Canary canary, TimeSpan interval, PollPhase phase, CancellationToken ct)
    {
        await Task.WhenAll(
            _scheduler.RunAsync(interval, phase.Offset, canary.TryAsync, ct, phase.Since),
            _scheduler.RunAsync(interval / 5, phase.Offset, canary.ProbeAsync, ct, phase.Since)
        );
        await canary.CleanUpAsync();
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

    /// <summary>The cached result of <see cref="IsPartitioned"/>, with the timestamp of its computation.</summary>
    private sealed record PartitionCheck(long At, bool Holds);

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
