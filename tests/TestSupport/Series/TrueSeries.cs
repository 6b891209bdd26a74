using ClustermgrSimulator.Storage;

namespace ClustermgrExporter.Tests.Support;

/// <summary>A series that the exporter computes, and its value according to the internal state of the simulator.
/// </summary>
/// <param name="Name">The name without its prefix.</param>
/// <param name="Lag">The seconds by which the series may be late: the interval of its source, and one poll.</param>
/// <param name="Find">Returns the value for each set of labels, without the label cluster.</param>
internal sealed record TrueSeries(string Name, int Lag, Func<SimulationState, IEnumerable<(string, double)>> Find)
{
    private const int Poll = 5;

    /// <summary>A process counts as down after three probes.</summary>
    private const int Probes = 30 + Poll;

    private const int DiskLists = 60 + Poll;

    /// <summary>clustermgr recounts its space every five minutes.</summary>
    private const int Refresh = 300 + Poll;

    /// <summary>Three samples prove that a disk hangs, or has recovered.</summary>
    private const int DiskHealth = 90 + Poll;

    /// <summary>Raft needs up to 20 s to notice a dead leader, and the exporter 15 s to trust the flag active.
    /// </summary>
    private const int Raft = 35 + Poll;

    public static readonly ImmutableArray<TrueSeries> All =
    [
        new("cluster_voters", Poll, state => [("", state.Raft.Voters.Count())]),
        new("cluster_quorum", Poll, state => [("", (state.Raft.Voters.Count() / 2) + 1)]),
        new("cluster_quorum_margin", Raft, state => Truth.GetMargin(state) is { } margin ? [("", margin)] : []),
        new("member_safe_to_restart", Raft, FindSafeMembers),
        new("raft_peer_lag_entries", Poll, FindLags) { Growth = 2 },
        new("space_capacity_bytes", Refresh, state => [("node_type=blobnode", GetCapacity(state))]),
        new("hosts", Probes, CountDeadBlobnodes),
        new("chunks_usable", DiskLists, state => ByIdc(state, disks => disks.Sum(GetUsable))),
        new("chunks_used", DiskLists, state => ByIdc(state, disks => disks.Sum(disk => disk.UsedChunks))),
        new("hosts_spare", DiskLists, state => ByIdc(state, disks => CountHostsWithSpace(disks) - 4)),
        new("largest_host_chunks", DiskLists, state => ByIdc(state, GetLargestHost)),
        new("host_chunks_free_median", DiskLists, state => [("", GetMedianFree(state))]),
        new("disks", DiskLists, CountDisks),
        new("disks_registered", Poll, CountRegisteredDisks),
        new("disk_units", DiskLists, CountUnitsOfFailedDisks),
        new("worst_volume_units_left", DiskLists, state => [("kind=exact", 6 - CountMissing(state).Max())]),
        new("volumes_degraded", DiskLists, state => AddUpDegraded(CountMissing(state).CountBy(units => units)))
        {
            Read = shown => shown.Count == 0 ? [] : AddUpDegraded(ParseDegraded(shown)),
        },
        new("disks_by_health", DiskHealth, CountHungDisks),
    ];

    /// <summary>How much the value can rise in a second, so that its peak lies between two true values.</summary>
    public int Growth { get; private init; }

    /// <summary>Turns the series that the exporter shows, by their labels, into the values to compare.</summary>
    public Func<Dictionary<string, double>, IEnumerable<(string Labels, double Value)>> Read { get; private init; } =
        shown => shown.Select(one => (one.Key, one.Value));

    /// <summary>Names the source that must notice a step, if the value combines several: the lists of disks, probes and
    /// I/O counters. A member's start shows at the next poll, and a partition only in the leader's flags.</summary>
    public string? FindSource(string labels, string[] step) =>
        step switch
        {
            ["disk" or "host" or "io", ..]
                when Lag == DiskLists
                    && Name != "disk_units"
                    && (Name != "disks" || labels.EndsWith("silent", StringComparison.Ordinal)) => step[0],
            ["start" or "isolate", ..] when Lag == Raft => step[0],
            _ => null,
        };

    /// <summary>Without a leader, the lists cannot be read, so what follows from them keeps its last value.</summary>
    public IEnumerable<(string Labels, double Value)> GetValues(SimulationState state) =>
        Lag >= DiskLists && state.Raft.ServingLeader is null ? [] : Find(state);

    private static IEnumerable<(string, double)> FindSafeMembers(SimulationState state) =>
        from member in state.Raft.Members
        let leader = state.Raft.ServingLeader
        let others = state.Raft.Voters.Count(other => other != member && leader?.Reaches(other) is true)
        select ($"member={member.HttpHost}", 2 * others > state.Raft.Voters.Count() ? 1.0 : 0);

    private static IEnumerable<(string, double)> FindLags(SimulationState state) =>
        from member in state.Raft.Members
        let leader = state.Raft.ServingLeader
        where leader is not null
        select ($"peer={member.Id},host={member.RaftHost}", (double)leader.LastIndex - member.LastIndex);

    private static double GetCapacity(SimulationState state) =>
        state.Inventory.Disks.Where(disk => disk.Status == SimulatedDiskStatus.Normal).Sum(disk => disk.Size) / 2;

    private static IEnumerable<(string, double)> CountDeadBlobnodes(SimulationState state) =>
        from host in state.Inventory.Blobnodes
        group host by host.Idc into idc
        select ($"service=blobnode,idc={idc.Key},state=down", (double)idc.Count(host => host.SilentSince is not null));

    /// <summary>Groups the normal disks of live hosts.</summary>
    private static IEnumerable<(string, double)> ByIdc(SimulationState state, Func<List<Disk>, long> compute) =>
        from disk in state.Inventory.Disks
        where disk is { Status: SimulatedDiskStatus.Normal, Host.SilentSince: null }
        group disk by disk.Host.Idc into idc
        select ($"idc={idc.Key}", (double)compute([.. idc]));

    private static IEnumerable<(string, double)> CountDisks(SimulationState state)
    {
        (string Name, Func<Disk, bool> Has)[] states =
        [
            ("available", IsAvailable),
            ("readonly", disk => disk.Readonly),
            ("silent", disk => IsAvailable(disk) && disk.Host.SilentSince is not null),
            ("broken", disk => disk.Status == SimulatedDiskStatus.Broken),
            ("repairing", disk => disk.Status == SimulatedDiskStatus.Repairing),
            ("repaired", disk => disk.Status == SimulatedDiskStatus.Repaired),
            ("dropping", disk => disk.Dropping),
            ("dropped", disk => disk.Status == SimulatedDiskStatus.Dropped),
        ];
        return from idc in state.Inventory.Disks.GroupBy(disk => disk.Host.Idc)
            from counted in states
            select ($"node_type=blobnode,idc={idc.Key},state={counted.Name}", (double)idc.Count(counted.Has));

        static bool IsAvailable(Disk disk) => disk is { Status: SimulatedDiskStatus.Normal, Readonly: false };
    }

    private static IEnumerable<(string, double)> CountRegisteredDisks(SimulationState state) =>
        state
            .Inventory.Disks.CountBy(disk => disk.Host.Idc)
            .Select(idc => ($"node_type=blobnode,idc={idc.Key}", (double)idc.Value));

    private static long GetUsable(Disk disk) => disk.Readonly || disk.Dropping ? 0 : disk.FreeChunks;

    private static int CountHostsWithSpace(List<Disk> disks) =>
        disks.Where(disk => GetUsable(disk) > 0).DistinctBy(disk => disk.Host).Count();

    private static long GetLargestHost(List<Disk> disks) =>
        disks.GroupBy(disk => disk.Host).Max(host => host.Sum(disk => disk.UsedChunks + GetUsable(disk)));

    private static double GetMedianFree(SimulationState state)
    {
        var normal = state.Inventory.Disks.Where(disk => disk.Status == SimulatedDiskStatus.Normal);
        var free = normal.GroupBy(disk => disk.Host).Select(host => host.Sum(GetUsable)).Order().ToList();
        return free[(free.Count - 1) / 2];
    }

    private static IEnumerable<(string, double)> CountUnitsOfFailedDisks(SimulationState state) =>
        from disk in state.Inventory.Disks
        where disk.Status != SimulatedDiskStatus.Normal
        select (
            $"disk_id={disk.Id},idc={disk.Host.Idc},state={disk.Status.ToString().ToLowerInvariant()}",
            (double)state.Volumes.GetVolumesOn(disk).Count()
        );

    public static IEnumerable<int> CountMissing(SimulationState state) =>
        state.Volumes.All.Select(volume =>
            volume.Units.Count(disk =>
                disk.Status != SimulatedDiskStatus.Normal
                || disk.Host.SilentSince is not null
                || disk.Device.Fault == DiskFault.Hung
            )
        );

    /// <summary>Counts the volumes that lack at least so many units. Each host has its own probe, so the hosts of a
    /// dead IDC are found in turn. Meanwhile, only these sums lie between their old and their new value.</summary>
    private static IEnumerable<(string, double)> AddUpDegraded(IEnumerable<KeyValuePair<int, int>> volumes)
    {
        var counts = volumes.ToList();
        return from least in Enumerable.Range(1, 12)
            select ($"missing>={least}", (double)counts.Where(count => count.Key >= least).Sum(count => count.Value));
    }

    private static IEnumerable<KeyValuePair<int, int>> ParseDegraded(Dictionary<string, double> shown) =>
        from one in shown
        select KeyValuePair.Create(int.Parse(one.Key.Split('=')[^1], CultureInfo.InvariantCulture), (int)one.Value);

    private static IEnumerable<(string, double)> CountHungDisks(SimulationState state) =>
        [("state=hung", state.Inventory.Disks.Count(disk => disk.Device.Fault == DiskFault.Hung))];
}
