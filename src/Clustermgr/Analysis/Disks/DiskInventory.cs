namespace Clustermgr.Analysis.Disks;

/// <summary>One registered disk of a blobnode.</summary>
/// <param name="State">normal, readonly, or that of <see cref="DiskRecord"/>.</param>
/// <param name="IsExpired">It is lost, or its blobnode is out of service.</param>
public sealed record ListedDisk(DiskReading Disk, DiskState State, bool IsExpired)
{
    public DiskMeasurement Measured { get; init; } =
        new(
            State is DiskState.Broken or DiskState.Repairing or DiskState.Repaired
                ? DiskHealth.Failed
                : DiskHealth.Unmeasured
        );

    /// <summary>The state in one word. A bad health takes the place of "normal" and "readonly".</summary>
    public string Condition =>
        Measured.Health < DiskHealth.Ok && IsInUse ? LabelNames.ToLabel(Measured.Health) : State.Name;

    /// <summary>Whether it holds units that nobody moves.</summary>
    public bool IsInUse => State is DiskState.Normal or DiskState.Readonly;

    /// <summary>Free chunks that a repair can use; null if it does not tell.</summary>
    public long? UsableChunks => State == DiskState.Normal && !IsExpired ? Disk.UsableChunks : 0;
}

/// <summary>All disks of a cluster.</summary>
/// <param name="Hosts">Of the normal disks.</param>
public sealed record DiskInventory(ImmutableArray<ListedDisk> Disks, HostChunks Hosts)
{
    /// <summary>False if there may be more disks that are broken, repaired or dropped.</summary>
    public bool IsComplete { get; init; } = true;

    /// <param name="measure">Returns the health of a disk that is in service.</param>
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

    /// <param name="normal">Disks that are in no list of the snapshot, except for those that are being dropped.</param>
    public static DiskInventory Create(DiskAnalysis analysis, IEnumerable<DiskReading> normal, HostChunks hosts)
    {
        var others = analysis.Snapshot.Disks.All.ToDictionary(record => record.Disk.Id);

        return new(
            [
                .. normal
                    .Concat(others.Values.Select(record => record.Disk))
                    .DistinctBy(disk => disk.Id)
                    .Select(disk => new ListedDisk(
                        disk,
                        others.GetValueOrDefault(disk.Id)?.State
                            ?? (disk.Readonly ? DiskState.Readonly : DiskState.Normal),
                        analysis.DiskMap.IsOffline(disk)
                    )),
            ],
            hosts
        );
    }
}

/// <summary>What some disks hold together; null where one of them does not tell. Of those that are neither normal nor
/// read-only nobody knows: they count as disks alone.</summary>
public readonly record struct DiskUse(int Disks, double? Size, double? Used, double? UsedChunks, double? FreeChunks)
{
    /// <inheritdoc cref="ListedDisk.UsableChunks"/>
    public double? UsableChunks { get; init; } = 0;

    /// <summary>From 0 to 1; null where no size is known.</summary>
    public double? Share => Size > 0 ? Used / Size : null;

    /// <inheritdoc cref="Share"/>
    /// <summary>What counts where a unit is to be placed.</summary>
    public double? ChunkShare => UsedChunks + FreeChunks is > 0 and var all ? UsedChunks / all : null;

    public static DiskUse Of(IEnumerable<ListedDisk> disks) =>
        disks.Aggregate(
            new DiskUse(0, 0, 0, 0, 0),
            (sum, one) =>
                new(
                    sum.Disks + 1,
                    sum.Size + Get(one, one.Disk.Size),
                    sum.Used + Get(one, one.Disk.Used),
                    sum.UsedChunks + Get(one, one.Disk.UsedChunks),
                    sum.FreeChunks + Get(one, one.Disk.FreeChunks)
                )
                {
                    UsableChunks = sum.UsableChunks + one.UsableChunks,
                }
        );

    private static double? Get(ListedDisk disk, long? figure) => figure ?? (disk.IsInUse ? null : 0);
}
