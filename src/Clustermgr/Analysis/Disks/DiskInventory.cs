namespace Clustermgr.Analysis.Disks;

/// <param name="IsExpired">Whether the blobnode has not loaded the disk, or is out of service.</param>
public sealed record ListedDisk(DiskReading Disk, DiskState State, bool IsExpired)
{
    public DiskMeasurement Measured { get; init; } =
        new(
            State is DiskState.Broken or DiskState.Repairing or DiskState.Repaired
                ? DiskHealth.Failed
                : DiskHealth.Unmeasured
        );

    /// <summary>The state to display. For a disk in use, a bad health replaces "normal" or "readonly".</summary>
    public string Condition =>
        Measured.Health < DiskHealth.Ok && IsInUse ? LabelNames.ToLabel(Measured.Health) : State.Name;

    public bool IsInUse => State is DiskState.Normal or DiskState.Readonly;

    /// <summary>Free chunks that a repair can use; null if clustermgr does not report them.</summary>
    public long? UsableChunks => State == DiskState.Normal && !IsExpired ? Disk.UsableChunks : 0;
}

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

/// <summary>The total usage of a set of disks. A total is null if a disk in use does not report its value; values
/// missing from failed or dropped disks count as 0.</summary>
public readonly record struct DiskUse(int Disks, double? Size, double? Used, double? UsedChunks, double? FreeChunks)
{
    public double? UsableChunks { get; init; } = 0;

    /// <summary>The used share of the bytes, from 0 to 1; null if the size is unknown.</summary>
    public double? Share => Size > 0 ? Used / Size : null;

    /// <summary>The used share of the chunks, from 0 to 1. Chunks, not bytes, limit where a unit can be
    /// placed.</summary>
    public double? ChunkShare => UsedChunks + FreeChunks is > 0 and var all ? UsedChunks / all : null;

    public static DiskUse Of(IEnumerable<ListedDisk> disks) =>
        disks.Aggregate(
            new DiskUse(0, 0, 0, 0, 0),
            (sum, listed) =>
                new(
                    sum.Disks + 1,
                    sum.Size + Get(listed, listed.Disk.Size),
                    sum.Used + Get(listed, listed.Disk.Used),
                    sum.UsedChunks + Get(listed, listed.Disk.UsedChunks),
                    sum.FreeChunks + Get(listed, listed.Disk.FreeChunks)
                )
                {
                    UsableChunks = sum.UsableChunks + listed.UsableChunks,
                }
        );

    private static double? Get(ListedDisk disk, long? figure) => figure ?? (disk.IsInUse ? null : 0);
}
