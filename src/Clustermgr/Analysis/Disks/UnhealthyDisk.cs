using Clustermgr.Sources.Disks;

namespace Clustermgr.Analysis.Disks;

public sealed record UnhealthyDisk(DiskReading Disk, DiskHealth Health)
{
    /// <summary>Whether the disk failed before its blobnode restarted. Its units count as lost, but it may
    /// work.</summary>
    public bool IsUntested { get; init; }
}
