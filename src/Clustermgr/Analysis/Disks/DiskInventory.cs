using Clustermgr.Sources.Disks;

namespace Clustermgr.Analysis.Disks;

/// <param name="Hosts">The chunk counts of the normal disks, by host.</param>
public sealed record DiskInventory(ImmutableArray<ListedDisk> Disks, HostChunks Hosts)
{
    /// <summary>False if the lists of broken, repaired or dropped disks may be incomplete.</summary>
    public bool IsComplete { get; init; } = true;

    public DiskInventory WithHealth(Func<DiskReading, DiskMeasurement?> measure) =>
        this with
        {
            Disks =
            [
                .. Disks.Select(listed =>
                    listed.IsInUse || listed.State == DiskState.Dropping
                        ? listed with
                        {
                            Measured = measure(listed.Disk) ?? listed.Measured,
                        }
                        : listed
                ),
            ],
        };

    /// <summary>Merges the normal disks with the failed and dropped disks that the snapshot lists.</summary>
    public static DiskInventory Create(DiskAnalysis analysis, IEnumerable<DiskReading> normal, HostChunks hosts)
    {
        var others = analysis.Snapshot.Disks.All.ToDictionary(record => record.Disk.Id);

        var disks =
            from disk in normal.Concat(others.Values.Select(record => record.Disk)).DistinctBy(disk => disk.Id)
            let state = others.GetValueOrDefault(disk.Id)?.State
                ?? (disk.Readonly ? DiskState.Readonly : DiskState.Normal)
            select new ListedDisk(disk, state, analysis.DiskMap.IsOffline(disk));
        return new([.. disks], hosts);
    }
}
