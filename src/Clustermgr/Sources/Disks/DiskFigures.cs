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
        var offline = known.Services.ExpiredBlobnodes;
        var returned = known.Services.GetReturnedBlobnodes(known.At);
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
                            Offline = CountAvailable(idc, offline),
                            Returned = CountAvailable(idc, returned),
                            Reserve = known.HostChunks?.Knows(idc.Idc) is true
                                ? reserves.FirstOrDefault(one => one.Idc == idc.Idc) ?? new(idc.Idc, 0, 0, null)
                                : null,
                        }
                    ),
                ],
            },
        };

        long CountAvailable(IdcReading idc, IReadOnlyCollection<string> hosts) =>
            hosts.Count == 0
                ? 0
                : Math.Min(
                    idc.Available ?? 0,
                    known
                        .HostChunks?.Hosts.Values.Where(host => host.Idc == idc.Idc && hosts.Contains(host.Host))
                        .Sum(host => host.Disks)
                        ?? 0
                );
    }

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
                disks.Disks.Count(disk => disk.State == kind && disk.Disk.Idc == idc.Idc) - (counted ?? 0)
            );
        }
    }
}
