namespace Clustermgr.Sources.Disks;

/// <summary>Completes the disk figures of /stat, which lack disks in two cases.</summary>
public static class DiskFigures
{
    public static StatReading Complete(StatReading reading, ClusterSnapshot known)
    {
        if (reading.Blobnodes is not { } blobnodes)
        {
            return reading;
        }
        // v3.5.1 to v3.5.3, the only releases with this spelling and this field, leave disks that are dropping,
        // repaired or dropped out until the member restarts; the lists of disks have them.
        var isLacking = reading.Dialect == Dialect.CamelCase && blobnodes.Readonly is not null;
        var offline = known.Hosts.UnusableBlobnodes;
        var returned = known.Services.GetReturnedBlobnodes(known.At).Except(offline).ToList();
        if (!known.AreHeartbeatsDistorted(known.At))
        {
            returned.AddRange(known.Hosts.Get(Liveness.Running).Select(host => host.Url));
        }
        var unlisted =
            known.Services.Services.GetValueOrDefault(ServiceRecord.Blobnode)?.OfflineHosts.Except(returned) ?? [];
        var reserves = known.HostChunks?.GetReserves(offline) ?? [];
        return reading with
        {
            Blobnodes = blobnodes with
            {
                Idcs =
                [
                    .. blobnodes.Idcs.Select(idc =>
                        (isLacking ? AddOmitted(idc, known.Disks) : idc) with
                        {
                            Offline = CountAvailable(
                                idc,
                                offline,
                                known.GetLostDisks().Count(lost => lost.Host.Idc == idc.Idc)
                            ),
                            Returned = CountAvailable(idc, returned),
                            Unlisted = CountAvailable(idc, unlisted),
                            // Without the hosts' disks, only clustermgr can count those of a host that is down.
                            Believed =
                                known.HostChunks is null
                                && known.Hosts.GetOut(ServiceRecord.Blobnode).Any(host => host.Idc == idc.Idc)
                                    ? null
                                    : GetBelieved(known, known.LastFigures?.Blobnodes, idc),
                            Reserve = known.HostChunks?.Knows(idc.Idc) is true
                                ? reserves.FirstOrDefault(one => one.Idc == idc.Idc) ?? new(idc.Idc, 0, 0, null)
                                : null,
                        }
                    ),
                ],
            },
            Shardnodes = reading.Shardnodes is not { Idcs.IsEmpty: false } shardnodes
                ? reading.Shardnodes
                : shardnodes with
                {
                    Idcs =
                    [
                        .. shardnodes.Idcs.Select(idc =>
                            idc with
                            {
                                Believed = GetBelieved(known, known.LastFigures?.Shardnodes, idc),
                            }
                        ),
                    ],
                },
        };

        long CountAvailable(IdcReading idc, IReadOnlyCollection<string> hosts, int lost = 0) =>
            hosts.Count + lost == 0
                ? 0
                : Math.Min(
                    idc.Available ?? 0,
                    lost
                        + (
                            known
                                .HostChunks?.Hosts.Values.Where(host =>
                                    host.Idc == idc.Idc && hosts.Contains(host.Host)
                                )
                                .Sum(host => host.Disks)
                            ?? 0
                        )
                );
    }

    /// <summary>Until members have refreshed their figures after a fault, only disks count that had expired before
    /// it.</summary>
    private static long? GetBelieved(ClusterSnapshot known, SpaceReading? last, IdcReading idc) =>
        known.MemberFault is not { } fault || known.At - fault.LastSeen >= Thresholds.RefreshesWithin ? null
        : fault.Began > DateTimeOffset.MinValue
        && last?.Idcs.FirstOrDefault(one => one.Idc == idc.Idc) is { } before
        && before.Silent > before.Offline
            ? before.Silent
        : 0;

    private static IdcReading AddOmitted(IdcReading idc, DiskRecords disks)
    {
        var dropping = CountOmitted(DiskState.Dropping, idc.Dropping);
        var repaired = CountOmitted(DiskState.Repaired, idc.Repaired);
        var dropped = CountOmitted(DiskState.Dropped, idc.Dropped);
        return idc with
        {
            Total = idc.Total + dropping + repaired + dropped,
            Readonly = idc.Readonly + dropping,
            Dropping = idc.Dropping + dropping,
            Repaired = idc.Repaired + repaired,
            Dropped = idc.Dropped + dropped,
        };

        long CountOmitted(DiskState kind, long? counted)
        {
            return Math.Max(
                0,
                disks.All.Count(disk => disk.State == kind && disk.Disk.Idc == idc.Idc) - (counted ?? 0)
            );
        }
    }
}
