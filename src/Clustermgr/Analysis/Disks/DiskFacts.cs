namespace Clustermgr.Analysis.Disks;

/// <summary>Counts and capacities of disks, shared by conditions, pages, API and command line.</summary>
public static class DiskFacts
{
    public static IEnumerable<(string Type, SpaceReading Space)> NodeTypes(StatReading? leader)
    {
        if (leader?.Blobnodes is { } blobnodes)
        {
            yield return (ServiceRecord.Blobnode, blobnodes);
        }

        if (leader?.Shardnodes is { } shardnodes)
        {
            yield return ("shardnode", shardnodes);
        }
    }

    public static IEnumerable<(string Type, IdcReading Idc)> Idcs(StatReading? leader) =>
        NodeTypes(leader).SelectMany(node => node.Space.Idcs, (node, idc) => (node.Type, idc));

    /// <summary>Disks that accept writes. clustermgr counts expired disks as available.</summary>
    public static long? Usable(IdcReading idc) => idc.Available - idc.Expired;

    /// <summary>Sums a count of disks over all IDCs and both node types; null if any count is unknown.</summary>
    public static long? Sum(DiskAnalysis analysis, Func<string, IdcReading, long?> count)
    {
        // Absurd values must not overflow.
        var sum = Idcs(analysis.LeaderStat).Aggregate((Int128?)0, (all, row) => all + count(row.Type, row.Idc));
        return NodeTypes(analysis.LeaderStat).Any() && sum >= long.MinValue && sum <= long.MaxValue ? (long?)sum : null;
    }

    public static IEnumerable<(string Type, string Idc, long Disks)> GetBroken(DiskAnalysis analysis) =>
        Idcs(analysis.Figures)
            .Select(row => (row.Type, row.Idc.Idc, Disks: CountBroken(analysis.Snapshot, row.Type, row.Idc) ?? 0))
            .Where(row => row.Disks > 0);

    public static long? CountBroken(DiskAnalysis analysis) =>
        Sum(analysis, (type, idc) => CountBroken(analysis.Snapshot, type, idc));

    /// <summary>User data that the blobnodes' disks can hold; null without a leader or the code modes.</summary>
    public static long? GetCapacity(DiskAnalysis analysis) =>
        (long?)(analysis.LeaderStat?.Blobnodes?.Total * analysis.Snapshot.WidestCodeMode?.DataShare);

    /// <summary>By IDC, how many hosts may fail before all writes stop; negative once they have. Empty if that is
    /// unknown, and without host_aware: clients then write although there are fewer hosts than a stripe has
    /// units.</summary>
    public static IEnumerable<(string Idc, int Hosts)> GetSpareHosts(DiskAnalysis analysis)
    {
        if (analysis.Snapshot.WidestCodeMode is not { } mode)
        {
            return [];
        }

        var spare = analysis.Reserves.Select(idc => (idc.Idc, Hosts: idc.Hosts - mode.HostsPerIdc)).ToList();
        var isHostAware = spare.TrueForAll(idc => idc.Hosts >= 0) || analysis.LeaderStat?.Blobnodes?.Writable == 0;
        return spare.Count == mode.Azs && isHostAware ? spare : [];
    }

    /// <summary>For each disk whose units must move, the hosts that can take any of its units: live, in its IDC, with a
    /// free chunk, and beyond those that its volumes use already. Empty if that is unknown.</summary>
    public static IEnumerable<(DiskReading Disk, int Hosts)> GetRepairTargets(
        DiskAnalysis analysis,
        string task = TaskReading.DiskRepair
    )
    {
        if (
            analysis.Snapshot
                is not { Disks.Disks: { IsEmpty: false } disks, HostChunks: { } chunks, WidestCodeMode: { } mode }
            || !GetSpareHosts(analysis).Any()
        )
        {
            return [];
        }

        var open = chunks
            .Hosts.Values.Where(host => host.Free > 0 && !analysis.Hosts.UnusableBlobnodes.Contains(host.Host))
            .ToList();
        return from record in disks
            where record.IsUnderWay && record.Task == task
            let others = open.Count(host => host.Idc == record.Disk.Idc && host.Host != record.Disk.Host)
            select (record.Disk, Math.Max(0, others - (mode.HostsPerIdc - 1)));
    }

    /// <summary>The list of disks shows at once that a disk broke, or that its repair began. The leader's statistics
    /// follow within five minutes.</summary>
    private static long? CountBroken(ClusterSnapshot snapshot, string type, IdcReading idc)
    {
        var listed = snapshot.Disks.All.Where(disk => disk.Disk.Idc == idc.Idc).ToList();
        var isListed =
            snapshot.Disks.ReadAt is not null && snapshot.Disks.IsWhole(DiskState.Broken) && listed.Count > 0;
        return type == ServiceRecord.Blobnode && isListed
            ? listed.Count(disk => disk.State == DiskState.Broken)
            : idc.Broken;
    }
}
