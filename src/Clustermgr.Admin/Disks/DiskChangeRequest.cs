using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;

namespace Clustermgr.Admin.Disks;

/// <summary>A requested change to one disk, or to all disks of a host.</summary>
/// <param name="Disk">The disk ID; null for all disks of <paramref name="Host"/>.</param>
/// <param name="Host">A URL, host:port or host name; "" if a disk ID is given.</param>
public sealed record DiskChangeRequest(DiskChange Change, ulong? Disk, string Host)
{
    /// <summary>Whether --node-type selects a shardnode. Null if the flag is absent, which implies a
    /// blobnode.</summary>
    public bool? IsOfShardnode { get; init; }

    /// <summary>Whether --force is given, so that no guard needs proof that a disk is hung.</summary>
    public bool IsForced { get; init; }

    /// <summary>The volumes whose data loss the user has accepted with --lose-volumes.</summary>
    public ImmutableHashSet<ulong> LostVolumes { get; init; } = [];

    /// <summary>Whether the change makes the scheduler move the volume units to other disks.</summary>
    public bool MovesUnits => Change is DiskChange.Broken or DiskChange.Drop;

    /// <summary>The name of the background task that moves the volume units off the disks.</summary>
    public string Task =>
        Change == DiskChange.Drop ? TaskReading.DiskDrop
        : IsOfShardnode is true ? TaskReading.ShardDiskRepair
        : TaskReading.DiskRepair;

    public DiskState Goal =>
        Change switch
        {
            DiskChange.Broken => DiskState.Broken,
            DiskChange.Readonly => DiskState.Readonly,
            DiskChange.Writable => DiskState.Normal,
            _ => DiskState.Dropping,
        };

    public bool Means(ListedDisk listed) =>
        Disk is { } id ? listed.Disk.Id == id : RemovalImpact.IsHost(listed.Disk.Host, Host);

    /// <summary>Whether a disk state is the requested state or a later one, such as repaired after broken.</summary>
    public bool IsDone(DiskState state) =>
        state == Goal
        || (Change == DiskChange.Broken && state is DiskState.Repairing or DiskState.Repaired)
        || (Change == DiskChange.Drop && state == DiskState.Dropped);

    public WriteRequest CreateRequest(ListedDisk listed) =>
        Change switch
        {
            DiskChange.Broken => WriteRequest.DiskBroken(listed.Disk.Id, IsOfShardnode is true),
            DiskChange.Drop => WriteRequest.DiskDrop(listed.Disk.Id),
            _ => WriteRequest.DiskAccess(listed.Disk.Id, Change == DiskChange.Readonly),
        };
}
