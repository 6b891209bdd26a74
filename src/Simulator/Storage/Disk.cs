namespace ClustermgrSimulator.Storage;

/// <summary>The values of a disk's status field in /disk/list.</summary>
public enum SimulatedDiskStatus
{
    Normal = 1,
    Broken = 2,
    Repairing = 3,
    Repaired = 4,
    Dropped = 5,
}

/// <summary>One disk that is registered in clustermgr.</summary>
internal sealed class Disk(uint id, uint nodeId, Blobnode host, string path, long size)
{
    public uint Id => id;
    public uint NodeId => nodeId;
    public Blobnode Host => host;
    public string Path => path;
    public long Size { get; set; } = size;

    public SimulatedDiskStatus Status { get; set; } = SimulatedDiskStatus.Normal;
    public bool Readonly { get; set; }
    public Device Device { get; } = new();

    /// <summary>Whether the disk fails, and its blobnode has only made it read-only so far.</summary>
    public bool IsHeldBack
    {
        get => field && Status == SimulatedDiskStatus.Normal;
        set;
    }

    /// <summary>Whether the disk is in the dropping list. clustermgr tracks this separately from the status.</summary>
    public bool Dropping { get; set; }

    /// <summary>Whether clients can read the disk's data. A disk that is marked broken is never read, even if it
    /// works.</summary>
    public bool IsLive =>
        Status != SimulatedDiskStatus.Broken
        && Host is { SilentSince: null, IsBlocked: false }
        && UnmountedAt is null
        && !IsHeldBack
        && Device.Fault is not (DiskFault.Hung or DiskFault.Damaged or DiskFault.Stuck or DiskFault.Unnoticed);

    /// <summary>When the disk was unmounted; null while mounted. An unmounted disk stays normal, but its heartbeat
    /// expires.</summary>
    public DateTimeOffset? UnmountedAt { get; set; }

    /// <summary>Since when the blobnode leaves this disk out of its heartbeats, although the disk is loaded.</summary>
    public DateTimeOffset? OmittedAt { get; set; }

    public long Used { get; set; }
    public long Free => Size - Used;
    public long MaxChunks => Size / DiskInventory.ChunkSize;
    public long UsedChunks => Math.Min(MaxChunks, Used / DiskInventory.ChunkSize);
    public long FreeChunks => MaxChunks - UsedChunks;
    public DateTimeOffset CreatedAt { get; init; }

    /// <summary>A blobnode lists its held-back disks only in memory.</summary>
    public void Restart(bool keepsBadShards, DateTimeOffset now)
    {
        if (IsHeldBack)
        {
            IsHeldBack = false;
            Device.SetFault(DiskFault.Unnoticed, now);
        }
        Device.Restart(keepsBadShards);
    }
}

/// <summary>One blobnode process and the schedule of its heartbeats.</summary>
internal sealed class Blobnode(string url, string idc, string rack)
{
    public string Url { get; set; } = url;

    /// <summary>The address before a move; null if the blobnode has not moved.</summary>
    public string? FormerUrl { get; set; }

    /// <summary>The address at which the blobnode listens, if clustermgr lists its disks under another.</summary>
    public string? ServesAt { get; set; }

    /// <summary>The disk whose empty mount point the blobnode has formatted. clustermgr refuses the new id, and every
    /// heartbeat that contains it.</summary>
    public Disk? EmptyMount { get; set; }

    /// <summary>When the process last started; null if it has run for long.</summary>
    public DateTimeOffset? StartedAt { get; private set; }

    /// <summary>Whether clients are unable to connect to the blobnode.</summary>
    public bool IsBlocked { get; set; }
    public string Idc => idc;
    public string Rack => rack;

    /// <summary>The time of a reference heartbeat. All other heartbeats are whole intervals before or after
    /// it.</summary>
    public DateTimeOffset LastHeartbeat { get; set; }

    /// <summary>When the blobnode stopped sending heartbeats; null while it sends them.</summary>
    public DateTimeOffset? SilentSince { get; set; }

    /// <summary>Stops or resumes the heartbeats. On resuming, the first heartbeat is sent immediately.</summary>
    public void SetSending(bool isSending, DateTimeOffset now)
    {
        StartedAt = isSending && SilentSince is not null ? now : StartedAt;
        LastHeartbeat = isSending && SilentSince is not null ? now : LastHeartbeat;
        SilentSince = isSending ? null : SilentSince ?? now;
    }

    /// <summary>Returns the time of the first heartbeat at or after <paramref name="from"/>.</summary>
    public DateTimeOffset GetNextHeartbeat(DateTimeOffset from, TimeSpan interval) =>
        LastHeartbeat + (interval * Math.Ceiling((from - LastHeartbeat) / interval));

    /// <summary>Returns the time of the last heartbeat that was sent at or before <paramref name="at"/>.</summary>
    public DateTimeOffset GetLastHeartbeatBefore(DateTimeOffset at, TimeSpan interval)
    {
        var until = SilentSince is { } silent && silent < at ? silent : at;
        var beats = Math.Floor((until - LastHeartbeat) / interval);
        return LastHeartbeat + (interval * beats);
    }
}
