using Clustermgr.Client;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Disks;

/// <summary>The counts of disks, hosts and space that follow from the leader's statistics.</summary>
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

    /// <summary>Sums a disk count over all IDCs and both node types; null if any count is unknown.</summary>
    public static long? Sum(DiskAnalysis analysis, Func<string, IdcReading, long?> count)
    {
        // Sum in 128 bits, so that absurd values from a server cannot overflow.
        var sum = Idcs(analysis.LeaderStat).Aggregate((Int128?)0, (all, row) => all + count(row.Type, row.Idc));
        return NodeTypes(analysis.LeaderStat).Any() && sum >= long.MinValue && sum <= long.MaxValue ? (long?)sum : null;
    }

    public static IEnumerable<(string Type, string Idc, long Disks)> GetBroken(DiskAnalysis analysis) =>
        Idcs(analysis.Statistics)
            .Select(row => (row.Type, row.Idc.Idc, Disks: row.Idc.Broken ?? 0))
            .Where(row => row.Disks > 0);

    /// <summary>The blobnode disks in repair that only /stat shows, because the lists cannot be read.</summary>
    internal static IEnumerable<(string Idc, long Disks)> GetUnlistedRepairs(DiskAnalysis analysis) =>
        analysis.Snapshot is { Disks.ReadAt: null, LinearizableReadUp: true }
        && analysis.Snapshot.Reads.WasAttempted(Endpoint.Disks)
            ? from idc in analysis.Statistics?.Blobnodes?.Idcs ?? []
            where idc.Repairing > 0
            select (idc.Idc, idc.Repairing!.Value)
            : [];

    public static long? CountBroken(DiskAnalysis analysis) => Sum(analysis, (_, idc) => idc.Broken);

    /// <summary>Counts the disks that are failed, hung or being repaired.</summary>
    public static long? CountOutOfService(DiskAnalysis analysis) => Sum(analysis, analysis.CountOutOfService);

    /// <summary>Bytes of user data that the nodes can hold; null if the leader or code modes are unknown.</summary>
    public static long? GetCapacity(DiskAnalysis analysis, string type = ServiceRecord.Blobnode) =>
        type == ServiceRecord.Blobnode
            ? (long?)(analysis.LeaderStat?.Blobnodes?.Total * analysis.Snapshot.WidestCodeMode?.DataShare)
            : analysis.LeaderStat?.Shardnodes?.Total;

    public static double? GetWritableShare(DiskAnalysis analysis, string type = ServiceRecord.Blobnode) =>
        GetCapacity(analysis, type) is > 0 and var capacity
            ? (double?)NodeTypes(analysis.LeaderStat).First(node => node.Type == type).Space.Writable / capacity
            : null;

    /// <summary>How many hosts may fail in each IDC before all writes stop; negative if writes have stopped. Empty if
    /// unknown, or if host_aware is off, because writes then do not need one host per unit.</summary>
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

    /// <summary>Whether these dead hosts leave an IDC with fewer than a stripe needs, however full the others are. An
    /// IDC that never had so many runs without host_aware, and needs only that many disks.</summary>
    internal static bool AreTooFewLeft(ClusterSnapshot snapshot, IReadOnlySet<string> dead) =>
        snapshot is { LastHostChunks: { } chunks, WidestCodeMode.HostsPerIdc: var needed }
        && chunks
            .Hosts.Values.GroupBy(host => host.Idc)
            .Where(idc => idc.Any(host => dead.Contains(host.Host)))
            .Any(idc =>
                idc.Where(host => !dead.Contains(host.Host)).Sum(host => idc.Count() < needed ? host.Listed.Length : 1)
                < needed
            );

    /// <summary>The IDCs in which fewer hosts have a free chunk than a new volume needs. Dead hosts count too: they
    /// must be started, not replaced.</summary>
    internal static IEnumerable<string> FindFullIdcs(DiskAnalysis analysis)
    {
        if (analysis.Snapshot is not { HostChunks: { } chunks, WidestCodeMode: { } mode })
        {
            return [];
        }

        // With fewer hosts than that in total, host_aware is off, and only a lack of all space shows a full IDC.
        var hasSpace = analysis.LeaderStat?.Blobnodes?.Writable != 0;
        return from idc in chunks.GetReserves([])
            where idc.Hosts < mode.HostsPerIdc && analysis.Reserves.Any(live => live.Idc == idc.Idc)
            let all = chunks.Hosts.Values.Count(host => host.Idc == idc.Idc)
            where all >= mode.HostsPerIdc || (!hasSpace && idc.Hosts < all)
            select idc.Idc;
    }

    /// <summary>For each disk in repair or drop, counts the hosts that can take any of its units: live hosts in its IDC
    /// with a free chunk, minus the hosts that each volume already uses. Empty if unknown.</summary>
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
            .Hosts.Values.Where(host => host.Free > 0 && !analysis.Services.Hosts.UnusableBlobnodes.Contains(host.Host))
            .ToList();
        return from record in disks
            where record.IsUnderWay && record.Task == task
            let others = open.Count(host => host.Idc == record.Disk.Idc && host.Host != record.Disk.Host)
            select (record.Disk, Math.Max(0, others - (mode.HostsPerIdc - 1)));
    }

    /// <summary>Whether the expired disks of an IDC reach paging.expired_percent of those in service.</summary>
    internal static bool AreManyExpired(DiskAnalysis analysis, string type, string idc) =>
        Idcs(analysis.Statistics)
            .Any(row =>
                (row.Type, row.Idc.Idc) == (type, idc)
                && 100.0 * analysis.CountExpired(row.Type, row.Idc)
                    >= analysis.Snapshot.Settings.Paging.ExpiredPercent
                        * (row.Idc.Total - (row.Idc.Repaired ?? 0) - (row.Idc.Dropped ?? 0))
            );
}
