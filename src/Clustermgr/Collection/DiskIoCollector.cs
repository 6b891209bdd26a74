using System.Collections.Concurrent;
using Clustermgr.Analysis.Disks;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Switches;
using Clustermgr.Timing;

namespace Clustermgr.Collection;

/// <summary>Reads the counters of each disk from the blobnodes, to find disks that are hung, slow or corrupt.</summary>
public sealed class DiskIoCollector(
    PollSettings config,
    ProbeClient client,
    ProbeBudget budget,
    ClusterState state,
    SteadyClock clock,
    DiskQueries disks
)
{
    /// <summary>Each response in flight takes about 100 KB for decompression and parsing.</summary>
    private const int MaxConcurrent = 12;

    private static readonly TimeSpan OneOffInterval = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, (DateTimeOffset At, int Failures, string? Reason)> _attempts = [];

    /// <summary>Whether each reported shard had been deleted, by disk id.</summary>
    private readonly ConcurrentDictionary<ulong, Dictionary<ShardId, bool>> _deleted = [];

    private DiskIoRecords Records => state.Snapshot.DiskIo;

    private bool IsInspectionOn =>
        state.Snapshot.Switches.Any(entry => entry is { Key: TaskSwitches.DataInspect, LastKnown.Raw: "true" });

    private IEnumerable<string> RespondingHosts =>
        from host in state.Snapshot.Hosts.All
        where host is { IsBlobnode: true, Probes.Verdict: ProbeOutcome.Answers }
        select host.Url;

    /// <summary>Reads the blobnodes that are due. A busy disk has operations in flight in most samples, so a host is
    /// read early only after a second sample without progress, after a hang, or while clients fail.</summary>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        var areWritesFailing =
            state.Snapshot.CanaryTries.Any(tries => tries.Put.IsInDoubt) || state.Snapshot.HasFailedWrites;
        // Metrics are read at half the rate that the budget allows for probes.
        var interval = 2 * budget.GetInterval((areWritesFailing ? config.PollInterval : config.DiskHealthInterval) / 2);
        var due = clock.Now - interval + (config.PollInterval / 2);
        // Spread a large cluster over the interval: the samples of a round stay in memory until it ends.
        var perRound = Math.Max(ProbeBudget.MaxShare, 1.5 * RespondingHosts.Count() * (config.PollInterval / interval));
        var regular = RespondingHosts
            .Where(host => GetLastAttempt(host) <= due)
            .OrderBy(GetLastAttempt)
            .Take((int)perRound);
        await ReadAsync(
            [
                .. RespondingHosts
                    .Where(host => FindStalls(host).Any(found => found.Stall.Samples >= 2))
                    .Union(regular)
                    .Union(RespondingHosts.Intersect(state.Analysis.Memory.FromPages.HostsOfEndedHangs)),
            ],
            ct
        );
        return true;
    }

    /// <summary>Samples all blobnodes for a one-off check. A disk with operations in flight is sampled again
    /// until it has made progress or is suspect.</summary>
    /// <param name="duration">The minimum time for which all disks are observed.</param>
    /// <param name="needsProof">Selects the disks that are watched until they count as hung.</param>
    public async Task MeasureAsync(
        TimeSpan duration,
        Func<ulong, bool> needsProof,
        Action<string>? reportProgress,
        CancellationToken ct
    )
    {
        var (began, hosts) = (clock.Now, RespondingHosts.ToList());
        await ReadAsync(hosts, ct);
        while (clock.Now - began < duration)
        {
            await clock.DelayAsync(DiskHealthRules.HungAfter, ct);
            await ReadAsync(hosts, ct);
        }

        // Follow only stalls that have already begun: a busy disk shows a new stall in every sample.
        began = clock.Now;
        for (var round = 0; (hosts = hosts.FindAll(host => FindOpen(host).Any())).Count > 0; round++)
        {
            if (round % 10 == 3)
            {
                reportProgress?.Invoke(
                    $"disk {FindOpen(hosts[0]).First()} has completed no operation for {round} s; "
                        + "watching it for up to 30 s"
                );
            }
            await clock.DelayAsync(OneOffInterval, ct);
            await ReadAsync(hosts, ct);
        }
        state.Apply(before => before with { DiskIo = before.DiskIo with { IsFinal = true } });

        IEnumerable<ulong> FindOpen(string host) =>
            from found in FindStalls(host)
            where
                found.Stall.Since <= began
                && (
                    needsProof(found.Disk)
                    || (_attempts[host].Failures == 0 && found.Stall.Samples < DiskHealthRules.HungSamples)
                )
            select found.Disk;
    }

    private DateTimeOffset GetLastAttempt(string host) => _attempts.GetValueOrDefault(host).At;

    /// <summary>The stalls of a host's disks that have not yet lasted long enough for a verdict.</summary>
    private IEnumerable<(ulong Disk, IoStall Stall)> FindStalls(string host) =>
        from disk in Records.ByHost.GetValueOrDefault(host, [])
        from stall in disk.Stalls
        where !DiskHealthRules.IsHung(disk) && !state.Snapshot.Disks.HasLeftService(disk.Id)
        select (disk.Id, stall);

    private async Task ReadAsync(List<string> hosts, CancellationToken ct)
    {
        var samples = await budget.RunAsync(hosts, host => SampleAsync(host, ct), MaxConcurrent);
        var records = Records;
        foreach (var (host, (counters, failure, at)) in hosts.Zip(samples))
        {
            if (counters is not null)
            {
                records = await UpdateHeldBackAsync(records, host, counters, ct);
            }
            var failures = counters is null ? _attempts.GetValueOrDefault(host).Failures + 1 : 0;
            _attempts[host] = (at, failures, failure);
            records =
                counters is not null ? Add(records, host, counters, at)
                : failures >= config.StaleAfter
                    ? KeepVerdicts(records with { BeganAt = records.BeganAt ?? at }, host, failure!)
                : records;
        }
        foreach (var host in state.Snapshot.Hosts.Suspects.Where(host => host.Probes.Verdict > ProbeOutcome.Answers))
        {
            records = records with { Shards = records.Shards.Remove(host.Url) };
            records = KeepVerdicts(records, host.Url, "its blobnode does not respond");
        }
        var reasons = RespondingHosts.Select(host => _attempts.GetValueOrDefault(host).Reason).ToList();
        var unread = UnreadSource.AreMany(reasons.Count(reason => reason is not null), reasons.Count)
            ? reasons.Max(StringComparer.Ordinal)
            : null;
        // Before the first attempt, a failure that an earlier process has saved is not over.
        if (records != Records || unread is not null || (_attempts.Count > 0 && !state.Snapshot.Reads.Unread.IsEmpty))
        {
            state.Apply(before =>
                (before with { At = clock.Now, DiskIo = records }).NoteRead(
                    UnreadSource.Blobnodes,
                    "/metrics of the blobnodes",
                    unread,
                    clock.Now
                )
            );
        }
    }

    private async Task<(BlobnodeCounters? Counters, string? Failure, DateTimeOffset At)> SampleAsync(
        string host,
        CancellationToken ct
    )
    {
        var isRetry = _attempts.GetValueOrDefault(host).Failures == 1;
        var (counters, failure) = await client.ReadDiskCountersAsync(new(host), state.Snapshot.ClusterId, isRetry, ct);
        var at = clock.Now;
        foreach (var (id, disk) in counters?.Disks.Where(disk => disk.Value.NamedShards.Count == 0) ?? [])
        {
            if (disk.BadShards > 0 || WasDamaged(id))
            {
                disk.StoredBadShards = await client.CountBadShardsAsync(new(host), id, ct);
                (disk.IsInspectionOn, disk.StartedAt) = (IsInspectionOn, counters!.StartedAt);
            }
        }
        if (
            counters?.Disks.Any(disk => disk.Value is { BadShards: 0, StoredBadShards: null } && WasDamaged(disk.Key))
            is true
        )
        {
            foreach (var disk in await client.ListInspectedDisksAsync(new(host), ct))
            {
                counters.Disks.GetValueOrDefault(disk)?.IsInspected = true;
            }
        }
        foreach (var (id, disk) in counters?.Disks.Where(disk => disk.Value.NamedShards.Count > 0) ?? [])
        {
            await SubtractDeletedAsync(new(host), id, disk, ct);
        }
        return (counters, failure, at);

        bool WasDamaged(ulong disk) => Records.Find(host, disk)?.Damage is not null;
    }

    /// <summary>Lists the host's disks anew: the last regular list can be older than their read-only flags.</summary>
    private async Task<DiskIoRecords> UpdateHeldBackAsync(
        DiskIoRecords records,
        string host,
        BlobnodeCounters counters,
        CancellationToken ct
    )
    {
        var (known, count) = (records.HeldBack.GetValueOrDefault(host), counters.HeldBackDisks);
        List<DiskReading> failed =
        [
            .. records.Untested.Where(disk => disk.Host == host).Concat(known?.Identified ?? []),
        ];
        if (count == 0 && known is null && failed.Count == 0)
        {
            return records;
        }

        ImmutableArray<DiskReading>? listed =
            count + failed.Count > 0 && await disks.ListInUseAsync(host, ct) is { } rows
                ? [.. rows.Select(row => row.Disk)]
                : null;
        var held =
            count == 0 ? null
            : listed is { } inUse ? HeldBackDisks.Create(host, count, inUse)
            : known?.Count == count ? known
            : new(host, count, []);
        failed.RemoveAll(disk =>
            listed?.Any(now => now.Id == disk.Id && now.Readonly) is false
            || held?.Identified.Any(now => now.Id == disk.Id) is true
        );
        return records with
        {
            HeldBack = held is null ? records.HeldBack.Remove(host) : records.HeldBack.SetItem(host, held),
            Untested = [.. records.Untested.Where(disk => disk.Host != host), .. failed],
        };
    }

    /// <summary>Up to v3.6.0, a shard that is deleted while the inspection reads it appears with a wrong checksum. So
    /// each shard is looked up once, and counts only when it is known to exist. Such races are too rare to explain more
    /// shards than are named.</summary>
    private async Task SubtractDeletedAsync(Uri host, ulong id, DiskCounters disk, CancellationToken ct)
    {
        if (disk.BadShards > disk.NamedShards.Count || state.Snapshot.Disks.HasLeftService(id))
        {
            return;
        }
        var deleted = _deleted[id] = (_deleted.GetValueOrDefault(id) ?? [])
            .Where(known => disk.NamedShards.Contains(known.Key))
            .ToDictionary();
        foreach (var shard in disk.NamedShards.Except(deleted.Keys).ToList())
        {
            var isDeleted = await client.IsShardDeletedAsync(host, id, shard, ct);
            state.Apply(before =>
                before.NoteRead(
                    UnreadSource.Blobnodes,
                    $"/shard/stat of {host.Authority}",
                    isDeleted is null ? "no valid answer" : null,
                    clock.Now
                )
            );
            if (isDeleted is null)
            {
                break;
            }
            deleted[shard] = isDeleted.Value;
        }
        disk.BadShards = deleted.Count(shard => !shard.Value);
    }

    /// <summary>Adds a sample. A response without a disk's counters is no measurement of that disk, whatever its
    /// status.</summary>
    private DiskIoRecords Add(DiskIoRecords records, string host, BlobnodeCounters counters, DateTimeOffset at)
    {
        var unmeasured = records
            .ByHost.GetValueOrDefault(host, [])
            .Where(io => counters.Disks.GetValueOrDefault(io.Id)?.HasOperations is not true)
            .Where(io => (DiskHealthRules.IsHung(io) || IsSlow(io)) && !state.Snapshot.Disks.HasLeftService(io.Id));
        return records.Add(
            host,
            counters,
            at,
            [.. unmeasured.Select(io => KeepVerdict(io, "/metrics has no counters of the disk"))]
        );
    }

    /// <summary>Drops the samples of a host that cannot be read, except the evidence against faulty disks: only a new
    /// measurement clears a verdict.</summary>
    private DiskIoRecords KeepVerdicts(DiskIoRecords records, string host, string failure)
    {
        var known = records.ByHost.GetValueOrDefault(host, []);
        if (known.All(io => io.ReadFailure == failure))
        {
            return records;
        }

        var kept = known
            .Where(io => DiskHealthRules.IsHung(io) || IsSlow(io) || io.Damage is not null)
            .Select(io => KeepVerdict(io, failure));
        return records with { ByHost = records.ByHost.SetItem(host, [.. kept]) };
    }

    private DiskIo KeepVerdict(DiskIo io, string failure) =>
        io with
        {
            ReadFailure = failure,
            Stalls = DiskHealthRules.IsHung(io) ? io.Stalls : [],
            Last = IsSlow(io) ? io.Last : null,
        };

    private bool IsSlow(DiskIo io) => state.Analysis.Storage.Health.Get(DiskHealth.Slow).Any(disk => disk.Id == io.Id);
}
