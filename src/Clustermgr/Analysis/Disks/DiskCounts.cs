using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Disks;

/// <summary>Brings the disk counts of /stat up to date. A member recounts its disks only every five minutes, but its
/// lists of disks are current.</summary>
internal sealed class DiskCounts(ClusterSnapshot snapshot, SilentDisks silent)
{
    public StatReading? Update(StatReading? stat)
    {
        if (stat?.Blobnodes is not { } space)
        {
            return stat;
        }

        // CubeFS v3.5.1 to v3.5.3 omit dropping, repaired and dropped disks from /stat until the member restarts.
        // Only these releases have readonly_space, but no section for shardnodes.
        var omitsDisks = stat.Shardnodes is null && space.Readonly is not null;
        return stat with { Blobnodes = space with { Idcs = [.. space.Idcs.Select(idc => Update(idc, omitsDisks))] } };
    }

    private IdcReading Update(IdcReading counted, bool omitsDisks)
    {
        var listed = counted with
        {
            Broken = CountListed(counted.Idc, DiskState.Broken) ?? counted.Broken,
            Repairing = CountListed(counted.Idc, DiskState.Repairing) ?? counted.Repairing,
            Repaired = CountListed(counted.Idc, DiskState.Repaired) ?? counted.Repaired,
            Dropping = CountListed(counted.Idc, DiskState.Dropping) ?? counted.Dropping,
            Dropped = CountListed(counted.Idc, DiskState.Dropped) ?? counted.Dropped,
        };
        // No disk returns to service, so the statistics are the newer source if they lack more disks.
        if (listed == counted || CountLeft(listed) < CountLeft(counted))
        {
            return counted;
        }

        listed = CountNormal(listed, omitsDisks) ?? EstimateNormal(listed, counted, omitsDisks);
        return listed with { Expired = CountExpired(listed, counted) };
    }

    private long? CountListed(string idc, DiskState state) =>
        snapshot.Disks.Counts.GetValueOrDefault(state) is { } list
        && snapshot.LastStatisticsAt - list.ReadAt < Thresholds.StatisticsRefreshDelay
            ? list.ByIdc.GetValueOrDefault(idc)
            : null;

    /// <summary>Null until the normal disks have been listed.</summary>
    private IdcReading? CountNormal(IdcReading listed, bool omitsDisks)
    {
        if (snapshot.HostChunks is not { } normal || !normal.Knows(listed.Idc))
        {
            return null;
        }

        var hosts = normal.Hosts.Values.Where(host => host.Idc == listed.Idc).ToList();
        var all = hosts.Sum(host => host.Listed.Length) + CountJustDropped(listed.Idc, normal);
        var writable = hosts.Sum(host => host.Disks);
        var total = all + CountLeft(listed);
        var readOnly = all - writable + CountReadOnlyOutOfService(listed.Idc, omitsDisks);
        return listed with
        {
            // A disk that has just failed can be missing from both lists.
            Total = total < listed.Total ? listed.Total : total,
            Available = writable,
            Readonly = Math.Max(readOnly, listed.Readonly ?? 0),
        };
    }

    /// <summary>Counts the disks that have left the list of normal disks, but are still listed as dropping.</summary>
    private int CountJustDropped(string idc, HostChunks normal) =>
        snapshot
            .Disks.All.Where(record => record.Disk.Idc == idc && record.State == DiskState.Dropping)
            .Count(record => normal.GetDisks(record.Disk.Host).All(disk => disk.Id != record.Disk.Id));

    /// <summary>A disk keeps its flag when it leaves service, and the statistics go on counting it.</summary>
    private int CountReadOnlyOutOfService(string idc, bool omitsDisks) =>
        snapshot
            .Disks.All.Where(record => record.Disk.Idc == idc && record.Disk.Readonly)
            .Count(record =>
                record.State is DiskState.Broken or DiskState.Repairing
                || (record.State is DiskState.Repaired or DiskState.Dropped && !omitsDisks)
            );

    /// <summary>Assumes that each disk that the statistics have yet to notice was writable.</summary>
    private static IdcReading EstimateNormal(IdcReading listed, IdcReading counted, bool omitsDisks)
    {
        var unnoticed = omitsDisks
            ? listed.Broken + listed.Repairing - counted.Broken - counted.Repairing
            : CountLeft(listed) - CountLeft(counted);
        var left = Math.Min(Math.Max(0, unnoticed ?? 0), counted.Available ?? 0);
        var omittedDrops = omitsDisks ? Math.Max(0, listed.Dropping - counted.Dropping ?? 0) : 0;
        return listed with
        {
            Total = counted.Total - CountLeft(counted) - left + omittedDrops + CountLeft(listed),
            Available = counted.Available - left,
            Readonly = counted.Readonly + omittedDrops,
        };
    }

    /// <summary>Only an available disk can be expired, so the count falls when an expired disk leaves.</summary>
    private long? CountExpired(IdcReading listed, IdcReading counted) =>
        counted.Expired - Math.Clamp(counted.Available - listed.Available ?? 0, 0, silent.CountDeparted(counted.Idc));

    /// <summary>Counts the disks that have left service.</summary>
    private static long? CountLeft(IdcReading idc) => idc.Broken + idc.Repairing + idc.Repaired + idc.Dropped;
}
