namespace Clustermgr.Admin.Disks;

public enum DiskChange
{
    Broken,
    Readonly,
    Writable,
    Drop,
}

/// <summary>What a person wants done with one disk, or with all of a host.</summary>
/// <param name="Disk">Null for all of <paramref name="Host"/>.</param>
/// <param name="Host">A URL, host:port or the host alone; "" for one disk.</param>
public sealed record DiskOrder(DiskChange Change, ulong? Disk, string Host)
{
    /// <summary>Null if the person did not say: then a blobnode is meant.</summary>
    public bool? IsOfShardnode { get; init; }

    /// <summary>Volumes whose data may be lost.</summary>
    public ImmutableHashSet<ulong> LostVolumes { get; init; } = [];

    /// <summary>Whether the units on the disks have to go elsewhere.</summary>
    public bool MovesUnits => Change is DiskChange.Broken or DiskChange.Drop;

    /// <summary>The switch of the task that moves them.</summary>
    public string Task =>
        Change == DiskChange.Drop ? TaskReading.DiskDrop
        : IsOfShardnode is true ? TaskReading.ShardDiskRepair
        : TaskReading.DiskRepair;

    /// <summary>The state that the disks are to have.</summary>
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

    /// <summary>Whether a disk has that state, or one that follows it.</summary>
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
