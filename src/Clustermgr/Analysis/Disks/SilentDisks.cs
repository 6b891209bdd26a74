using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Sources;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Disks;

/// <summary>Counts the disks that send no heartbeat: those that the exporter finds on failed hosts, and those that
/// only clustermgr's count reveals.</summary>
/// <param name="returned">The URLs of the blobnodes that have recovered in the last minutes.</param>
internal sealed class SilentDisks(HostAnalysis services, IEnumerable<string> returned)
{
    private readonly Dictionary<(string Type, string Idc), ExpiredCount> _counts = DiskFacts
        .Idcs(services.Snapshot.LastStatistics)
        .Select(row =>
            KeyValuePair.Create(
                (row.Type, row.Idc.Idc),
                services
                    .Raft.Memory.ExpiredDisks.GetValueOrDefault((row.Type, row.Idc.Idc), ExpiredCount.None)
                    .Advance(services, returned, row.Type, row.Idc)
            )
        )
        .Where(count => !count.Value.IsEmpty)
        .DistinctBy(count => count.Key)
        .ToDictionary();

    private ClusterSnapshot Snapshot => services.Snapshot;

    public long? Count(string type, IdcReading idc)
    {
        var offline = CountOffline(type, idc);
        var silent = Math.Min(offline + CountUnexplained(type, idc), idc.Available ?? long.MaxValue);
        // A one-off check knows of no earlier fault, so it takes the count of a running exporter.
        return idc.Expired is null ? null
            : Snapshot.ExpiredByExporter.TryGetValue((type, idc.Idc), out var counted)
                ? Math.Max(offline, Math.Min(silent, counted))
            : silent;
    }

    /// <summary>Counts the disks that clustermgr lists as available, but that are missing or on a failed
    /// blobnode.</summary>
    public long CountOffline(string type, IdcReading idc) =>
        Math.Min(idc.Available ?? 0, FindOffline(type, idc).Sum(host => host.Disks.Count));

    /// <summary>Whether an expired disk could be missing from the result: the leader may have counted at its start,
    /// before any disk could expire, or during a member fault, which makes healthy disks expire too.</summary>
    public bool IsInDoubt(string type, IdcReading idc) =>
        Snapshot.At - services.Raft.Leader?.RefusedAt < Thresholds.StatisticsRefreshDelay
        || CountRest(type, idc) > CountUnexplained(type, idc);

    /// <summary>Counts the disks in clustermgr's count that have since left service, or are being dropped.</summary>
    public int CountDeparted(string idc) => GetCount(ServiceRecord.Blobnode, idc).Known.Keys.Count(HasDeparted);

    public ImmutableDictionary<(string Type, string Idc), ExpiredCount> Remember(StatReading? statistics)
    {
        var counts = _counts.ToImmutableDictionary();
        foreach (
            var (type, idc) in DiskFacts.Idcs(statistics).Where(row => _counts.ContainsKey((row.Type, row.Idc.Idc)))
        )
        {
            counts = counts.SetItem(
                (type, idc.Idc),
                GetCount(type, idc.Idc).WithUnexplained(CountUnexplained(type, idc), Snapshot.At)
            );
        }
        return counts;
    }

    private ExpiredCount GetCount(string type, string idc) => _counts.GetValueOrDefault((type, idc), ExpiredCount.None);

    private bool HasDeparted(ulong disk) => Snapshot.Disks.All.Any(record => record.Disk.Id == disk);

    /// <summary>Returns the available disks that are missing or on a failed blobnode, the oldest failure
    /// first.</summary>
    private IEnumerable<(HostState Host, List<ulong> Disks)> FindOffline(string type, IdcReading idc) =>
        from host in services.Hosts.Unhealthy
        where type == ServiceRecord.Blobnode && host.IsBlobnode && host.Idc == idc.Idc
        orderby host.Probes.FailingSince ?? host.ExpiredSince
        let disks = services.Hosts.UnusableBlobnodes.Contains(host.Url)
            ? (Snapshot.HostChunks?.GetDisks(host.Url) ?? []).Where(disk =>
                !disk.IsReadonly && !Snapshot.Disks.HasLeftService(disk.Id)
            )
            : host.LostDisks
        select (host, disks.Select(disk => disk.Id).ToList());

    /// <summary>A member fault makes healthy disks expire, so a count from its time cannot raise the result.</summary>
    private long CountUnexplained(string type, IdcReading idc)
    {
        var count = GetCount(type, idc.Idc);
        var rest = Math.Max(CountRest(type, idc), count.GetMinimum(Snapshot.At));
        // Until the disk list is read, only clustermgr's count covers the disks of a host that is down.
        var isUnlisted =
            Snapshot.HostChunks is null && services.Hosts.GetUnavailable(type).Any(host => host.Idc == idc.Idc);
        return
            services.Raft.MemberFault is { } fault
            && fault.MayShowInStatistics(Snapshot.At)
            && !count.IsNewerThan(fault.LastSeen + MemberAnalysis.HeartbeatsWithin)
            && !isUnlisted
            ? Math.Min(rest, fault.ExpiredBefore is null ? 0 : count.Unexplained)
            : rest;
    }

    /// <summary>Counts the expired disks that are neither known to have recovered, nor counted as offline. All disks
    /// of a host expire together, so a count that has no room for all of them includes none.</summary>
    private long CountRest(string type, IdcReading idc)
    {
        if (idc.Expired is not > 0)
        {
            return 0;
        }
        var count = GetCount(type, idc.Idc);
        var recovered = count.Known.Count(disk =>
            !HasDeparted(disk.Key) && ExpiredCount.HasRecovered(services, disk.Key, disk.Value)
        );
        var offline = FindOffline(type, idc).ToList();
        var rest = idc.Expired.Value - recovered - offline.Sum(host => host.Disks.Count(count.Known.ContainsKey));
        foreach (var (_, disks) in offline.Where(found => !count.Predates(found.Host)))
        {
            var unknown = disks.Count(disk => !count.Known.ContainsKey(disk));
            rest -= unknown <= rest ? unknown : 0;
        }
        return Math.Max(0, rest);
    }
}
