using Clustermgr.Sources.Scheduler;

namespace Clustermgr.Sources.Disks;

/// <param name="Since">When the exporter first saw the disk in this state.</param>
public sealed record DiskRecord(DiskReading Disk, DiskState State, DateTimeOffset Since)
{
    public bool IsRepaired => State == DiskState.Repaired;

    public bool IsDropping => State == DiskState.Dropping;

    /// <summary>Whether the disk's repair or drop is pending or in progress.</summary>
    public bool IsUnderWay => State is DiskState.Broken or DiskState.Repairing or DiskState.Dropping;

    /// <summary>After this time, volumes that were being created when the disk changed state can no longer place units
    /// on it.</summary>
    public DateTimeOffset SettledAt => Since + TimeSpan.FromMinutes(10);

    /// <summary>The scheduler task that moves the units off this disk.</summary>
    public string Task =>
        State is DiskState.Dropping or DiskState.Dropped ? TaskReading.DiskDrop : TaskReading.DiskRepair;

    /// <summary>When the state began, by clustermgr's clock; null if its version does not record that. Dropping is only
    /// a flag, which has no time.</summary>
    public DateTimeOffset? FindBegin() => IsDropping ? null : Disk.ChangedAt;
}
