using Clustermgr.Sources.Hosts;

namespace Clustermgr.Sources.Access;

/// <summary>The clusters that an access service serves, and the URLs of the proxies that it uses. Both are empty if it
/// does not say.</summary>
public sealed record AccessListing(IReadOnlyList<ulong> Clusters, IReadOnlyList<string> Proxies)
{
    /// <summary>The service's own put quorums, by the number of the code mode.</summary>
    public ImmutableDictionary<int, int> PutQuorums { get; init; } = [];

    /// <summary>Whether the service says that it limits the rate of no request.</summary>
    public bool HasNoLimiter { get; init; }
}

/// <summary>The probes and the recent requests of one access service.</summary>
/// <param name="IsCanary">True for an address that only the canary lists. The canary probes it.</param>
public sealed record AccessRecord(Uri Url, bool IsCanary)
{
    /// <summary>The start time that one process reports moves with its clock.</summary>
    private const double StartJitterSeconds = 2;

    private const double MaxClockSkewSeconds = 60;

    public string Name => Url.Authority;

    /// <summary>Whether the service serves other clusters too, or may. Its counters do not tell them apart.</summary>
    public bool IsShared => Listing is null ? IsListingUnread : Listing.Clusters.Count > 1;

    public ProbeHistory Probes { get; init; } = ProbeHistory.None;

    /// <summary>Null until the service has answered the request for it.</summary>
    public AccessListing? Listing { get; init; }

    /// <summary>Whether the last request for the listing has failed.</summary>
    public bool IsListingUnread { get; init; }

    /// <summary>Why /metrics could not be read the last time; null if it could.</summary>
    public string? ReadFailure { get; init; }

    /// <summary>When the counters last went back without a restart, as behind a load balancer.</summary>
    public DateTimeOffset? SwitchedAt { get; private init; }

    /// <summary>When a new process was last found at this address.</summary>
    public DateTimeOffset? RestartedAt { get; private init; }

    /// <summary>The requests at this address, across restarts of its process.</summary>
    public TrafficWindow Window { get; private init; } = TrafficWindow.None;

    /// <summary>The durations of the requests in the newest sample of <see cref="Window"/>; null if unknown.</summary>
    public Durations? NewDurations { get; private init; }

    /// <summary>The clients' deletions in that sample.</summary>
    public RequestCount NewDeletions { get; private init; }

    /// <summary>Null while deletions reach Kafka.</summary>
    public MessageLoss? LostDeletions { get; private init; }

    /// <summary>Null while repair messages reach Kafka.</summary>
    public MessageLoss? LostRepairs { get; private init; }

    /// <summary>Null while clients' deletions succeed. Unlike the lost ones, these count while writes fail
    /// too.</summary>
    public MessageLoss? RejectedDeletions { get; private init; }

    /// <summary>When the service last punished each proxy, by URL.</summary>
    public ImmutableDictionary<string, DateTimeOffset> PunishedAt { get; private init; } = [];

    public RepairDemand Repairs { get; private init; } = RepairDemand.None;

    /// <summary>Null until a success was counted, or one process was read twice.</summary>
    public bool? CountsSuccesses { get; private init; }

    public DateTimeOffset ReadAt { get; private init; }
    public AccessCounters? Counters { get; private init; }

    /// <summary>The start time that this address reported before the current one.</summary>
    private double? FormerStart { get; init; }

    /// <param name="wall">The wall-clock time of <paramref name="at"/>.</param>
    public AccessRecord Add(AccessCounters counters, DateTimeOffset at, DateTimeOffset wall)
    {
        var next = this with
        {
            Counters = counters,
            ReadAt = at,
            ReadFailure = null,
            CountsSuccesses = counters.HasSuccesses ? true : CountsSuccesses,
        };
        if (Counters is not { } before)
        {
            return next;
        }

        var hasMoved = Differ(counters.StartedAt, before.StartedAt);
        next = hasMoved ? next with { FormerStart = before.StartedAt } : next;
        var isFormer = FormerStart is { } former && !Differ(counters.StartedAt, former);
        if (hasMoved && counters.StartedAt > before.StartedAt && !isFormer)
        {
            // A process that started since the last read has counted only new requests.
            var length = at - ReadAt < TrafficWindow.MaxReach ? at - ReadAt : TrafficWindow.MaxReach;
            var isNew = wall.ToUnixTimeSeconds() - counters.StartedAt <= length.TotalSeconds + MaxClockSkewSeconds;
            return isNew ? (next with { RestartedAt = at }).AddSample(length, AccessCounters.Zero) : next;
        }

        var writes = counters.Writes.Since(before.Writes);
        if (writes.IsNegative || counters.Reads.Since(before.Reads).IsNegative || counters.CutShort < before.CutShort)
        {
            return next with { Window = TrafficWindow.None, SwitchedAt = at };
        }

        next = next with
        {
            CountsSuccesses = counters.HasSuccesses,
            Repairs = Repairs.Add(before, counters, at, at - ReadAt),
            RejectedDeletions = MessageLoss.Advance(
                RejectedDeletions,
                new(
                    counters.Deletions.Succeeded - before.Deletions.Succeeded,
                    counters.RejectedDeletions - before.RejectedDeletions
                ),
                writes: default,
                at
            ),
            PunishedAt = PunishedAt.SetItems(
                from proxy in counters.Punishments
                where proxy.Value > before.Punishments.GetValueOrDefault(proxy.Key)
                select KeyValuePair.Create(proxy.Key, at)
            ),
            LostDeletions = MessageLoss.Advance(LostDeletions, counters.Deletions.Since(before.Deletions), writes, at),
            LostRepairs = MessageLoss.Advance(
                LostRepairs,
                counters.RepairMessages.Since(before.RepairMessages),
                writes,
                at
            ),
        };
        // Growing counters belong to the same process. One sample is left out, in case they soon go back.
        return hasMoved || at - ReadAt > TrafficWindow.MaxReach ? next : next.AddSample(at - ReadAt, before);

        static bool Differ(double first, double second) => Math.Abs(first - second) > StartJitterSeconds;
    }

    /// <summary>Whether the latest writes went through one of these proxies, all after a given time, and
    /// succeeded.</summary>
    public bool HasWrittenThrough(IEnumerable<string> proxies, DateTimeOffset since, double failingShare) =>
        Listing is { Clusters.Count: 1 } listing
        && listing.Proxies.Intersect(proxies).Any()
        && Window.Samples.LastOrDefault(sample => sample.Traffic.Writes.All > 0) is var latest
        && latest.Traffic.Writes.FailedShare < failingShare
        && latest.At - latest.Length >= since;

    private AccessRecord AddSample(TimeSpan length, AccessCounters before)
    {
        var now = Counters!;
        var (reads, cutShort) = (now.Reads.Since(before.Reads), now.CutShort - before.CutShort);
        var whole = reads with { Succeeded = Math.Max(0, reads.Succeeded - cutShort) };
        // The limiter of a version with that histogram answers 429.
        var isNoCluster = now.Durations is { AreOnBlobnodes: true } || Listing is { HasNoLimiter: true };
        var refused = new RequestCount(0, isNoCluster ? Math.Max(0, now.AmbiguousWrites - before.AmbiguousWrites) : 0);
        var traffic = new Traffic(now.Writes.Since(before.Writes).Add(refused), whole, cutShort);
        return this with
        {
            Window = Window.Add(new(ReadAt, length, traffic), TrafficWindow.MaxReach),
            NewDurations = before.Durations is { } earlier ? now.Durations?.Since(earlier) : null,
            NewDeletions = now.ClientDeletions.Since(before.ClientDeletions) is { IsNegative: false } added
                ? added
                : default,
        };
    }
}
