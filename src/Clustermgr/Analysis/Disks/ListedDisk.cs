using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;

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
