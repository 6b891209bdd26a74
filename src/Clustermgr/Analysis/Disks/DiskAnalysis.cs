using System.Text.Json.Serialization;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Disks;

/// <summary>The third stage of the analysis: the state of each disk, and the leader's disk statistics.</summary>
[JsonConverter(typeof(NeverSerialized))]
public sealed class DiskAnalysis
{
    private static readonly TimeSpan HangRetention = TimeSpan.FromMinutes(2);

    // These visit every disk or host, and most analyses are replaced before anything reads them.
    private readonly Lazy<DiskHealths> _health;
    private readonly Lazy<DiskMap> _map;
    private readonly Lazy<SilentDisks> _silent;
    private readonly Lazy<StatReading?> _statistics;
    private readonly Lazy<StatReading?> _leaderStat;
    private readonly Lazy<ImmutableArray<FailingShards>> _failingShards;
    private readonly Lazy<ImmutableArray<IdcReserve>> _reserves;

    public DiskAnalysis(MemberAnalysis raft, HostAnalysis services)
    {
        (Raft, Services) = (raft, services);
        ReturnedBlobnodes =
        [
            .. Snapshot
                .Services.GetReturnedBlobnodes(Snapshot.At)
                .Concat(FindRestartedBlobnodes())
                .Concat(FindUnseenRestarts())
                .Except(services.Hosts.UnusableBlobnodes),
            .. raft.AreHeartbeatsUnreliable(Snapshot.At)
                ? []
                : services.Hosts.Get(Liveness.Running).Select(host => host.Url),
        ];
        _silent = new(() => new(services, ReturnedBlobnodes));
        _statistics = new(() => new DiskCounts(Snapshot, _silent.Value).Update(Snapshot.RecentStatistics));
        _leaderStat = new(() => new DiskCounts(Snapshot, _silent.Value).Update(raft.Leader?.Reading));
        _health = new(() => new(Snapshot));
        _map = new(() => new(this));
        _failingShards = new(() => Disks.FailingShards.Find(this));
        _reserves = new(() => Snapshot.HostChunks?.GetReserves(services.Hosts.UnusableBlobnodes) ?? []);
    }

    public MemberAnalysis Raft { get; }

    public HostAnalysis Services { get; }

    public ClusterSnapshot Snapshot => Raft.Snapshot;

    public ClusterMemory Memory => Raft.Memory;

    public DiskMap DiskMap => _map.Value;

    public DiskHealths Health => _health.Value;

    public ImmutableArray<FailingShards> FailingShards => _failingShards.Value;

    /// <summary>The leader's /stat response, with current disk counts; null without a leader.</summary>
    public StatReading? LeaderStat => _leaderStat.Value;

    /// <summary>The same, or that of the previous leader during an election.</summary>
    public StatReading? Statistics => _statistics.Value;

    /// <summary>The chunks that a repair can use in each IDC; empty until the disk list has been read.</summary>
    public ImmutableArray<IdcReserve> Reserves => _reserves.Value;

    /// <summary>URLs of the blobnodes that have recovered, but that members may still count as expired.</summary>
    private HashSet<string> ReturnedBlobnodes { get; }

    /// <summary>The repair capacity of an IDC; null until its disks have been listed.</summary>
    public IdcReserve? FindReserve(string idc) =>
        Snapshot.HostChunks?.Knows(idc) is true
            ? Reserves.FirstOrDefault(reserve => reserve.Idc == idc) ?? new(idc, 0, 0, null)
            : null;

    /// <inheritdoc cref="SilentDisks.CountOffline"/>
    public long CountOffline(IdcReading idc) => _silent.Value.CountOffline(ServiceRecord.Blobnode, idc);

    /// <summary>Counts disks that clustermgr cannot use, including healthy disks whose heartbeats are lost. This
    /// estimate only chooses among the causes of failing writes.</summary>
    public long? CountUnusable(IdcReading idc)
    {
        var unlisted = Snapshot
            .Services.Services.GetValueOrDefault(ServiceRecord.Blobnode)
            ?.OfflineHosts.Except(ReturnedBlobnodes)
            ?? [];
        return idc.Expired is { } expired
            ? Math.Max(
                expired - CountAvailable(idc, ReturnedBlobnodes),
                Math.Max(CountOffline(idc), CountAvailable(idc, unlisted))
            )
            : null;
    }

    /// <summary>Counts the disks that send no heartbeat. Until clustermgr's next refresh, this can still include
    /// disks that have recovered.</summary>
    public long? CountExpired(string type, IdcReading idc) => _silent.Value.Count(type, idc);

    /// <summary>Whether more disks than that may send no heartbeat.</summary>
    internal bool IsExpiryInDoubt => DiskFacts.Idcs(Statistics).Any(row => _silent.Value.IsInDoubt(row.Type, row.Idc));

    /// <summary>Counts the disks that are broken, being repaired, or measured as failed or hung.</summary>
    public long? CountOutOfService(string type, IdcReading idc) =>
        idc.Broken + idc.Repairing + FindFailedOrHung(type, idc).Count();

    /// <summary>Counts the disks that accept writes. clustermgr also counts expired and hung disks as
    /// available.</summary>
    public long? CountUsable(string type, IdcReading idc)
    {
        var faulty = FindFailedOrHung(type, idc).Count(disk => !disk.Readonly && !DiskMap.IsOffline(disk));
        return idc.Available - CountExpired(type, idc) is { } live ? Math.Max(0, live - faulty) : null;
    }

    internal ImmutableDictionary<(string Type, string Idc), ExpiredCount> RememberExpiry() =>
        _silent.Value.Remember(Statistics);

    internal ImmutableDictionary<ulong, (DateTimeOffset Began, DateTimeOffset LastSeen)> FindHungDisks(
        Func<ulong, bool> isPaged
    )
    {
        var known = Memory.HungDisks;
        var recovered = known.Where(hang =>
            (Snapshot.At - hang.Value.LastSeen > HangRetention || !IsPagedOrFailed(hang.Key))
            && !Snapshot.Disks.FailedAt.ContainsKey(hang.Key)
        );
        return known
            .RemoveRange(recovered.Select(hang => hang.Key))
            .SetItems(
                from disk in Health.Get(DiskHealth.Hung)
                let began = known.TryGetValue(disk.Id, out var hang) ? hang.Began : Snapshot.At
                select KeyValuePair.Create(disk.Id, (began, Snapshot.At))
            );

        // Only an open DiskHung stands in for DiskBroken.
        bool IsPagedOrFailed(ulong id) => Health.Get(DiskHealth.Failed).Any(disk => disk.Id == id) || isPaged(id);
    }

    /// <summary>A heartbeat can expire and return between two reads of the live services. The probes still see that
    /// outage.</summary>
    private IEnumerable<string> FindRestartedBlobnodes() =>
        from series in Memory.Outages.Values
        where series.Process.Service == ServiceRecord.Blobnode
        where (series.UpAt ?? Snapshot.At) - series.DownAt >= ExpiredCount.MayExpireAfter
        where Services.Hosts.Find(series.Process.Address)?.Probes.Verdict == ProbeOutcome.Answers
        where Snapshot.At - (series.UpAt ?? series.DownAt) < Thresholds.StatisticsRefreshDelay
        select series.Process.Address;

    /// <summary>Only its start time shows that a blobnode came back before this process began to watch it.</summary>
    private IEnumerable<string> FindUnseenRestarts() =>
        Snapshot.At - Snapshot.BeganAt < Thresholds.StatisticsRefreshDelay
            ? Services
                .FindStartedBlobnodes(Thresholds.StatisticsRefreshDelay)
                .Except(Services.FindStartedBlobnodes(Snapshot.At - Snapshot.BeganAt))
            : [];

    private long CountAvailable(IdcReading idc, IEnumerable<string> hosts)
    {
        var disks = hosts
            .Select(url => Snapshot.HostChunks?.Hosts.GetValueOrDefault(url))
            .Sum(host =>
                host?.Idc == idc.Idc
                    ? host.Listed.Count(disk => !disk.IsReadonly && !Snapshot.Disks.HasLeftService(disk.Id))
                    : 0
            );
        return Math.Min(idc.Available ?? 0, disks);
    }

    private IEnumerable<DiskReading> FindFailedOrHung(string type, IdcReading idc) =>
        from found in Health.Unhealthy
        where type == ServiceRecord.Blobnode && found.Disk.Idc == idc.Idc
        where found.Health is DiskHealth.Failed or DiskHealth.Hung
        select found.Disk;
}
