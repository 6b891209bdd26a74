namespace Clustermgr.Sources.Scheduler;

/// <summary>One task as the scheduler reports it. Fields that are missing from the response are null.</summary>
/// <param name="Task">The name of a switch, such as disk_repair, or manual_migrate.</param>
/// <param name="Enabled">The switch as the scheduler last read it, with a delay of 5 to 15 s.</param>
/// <param name="Preparing">A number of jobs over all disks, as are Working, Finishing, Total and Done.</param>
/// <param name="Total">Total and Done are wrong for disk_drop and at the start of disk_repair. The number of units left
/// on a disk is exact.</param>
/// <param name="Errors">Errors since the scheduler started, except deletions that wait for a compaction.</param>
public sealed record TaskReading(
    string Task,
    bool? Enabled,
    long? Preparing,
    long? Working,
    long? Finishing,
    long? Total,
    long? Done,
    long? Errors
)
{
    public const string DiskRepair = "disk_repair",
        DiskDrop = "disk_drop",
        ShardDiskRepair = "shard_disk_repair",
        BlobDelete = "blob_delete";

    /// <summary>The shard_repair errors in which too few shards were left to rebuild a blob; null for other
    /// tasks.</summary>
    public long? LostBlobErrors { get; init; }

    /// <summary>The shard_repair errors in which too few shards could be downloaded: they are corrupt, or timed out.
    /// Null for other tasks.</summary>
    public long? UnrecoveredErrors { get; init; }

    /// <summary>The tries of blob_delete that failed since the scheduler started, because their chunk was being
    /// compacted. A healthy, busy cluster retries up to 2% of its deletions for that.</summary>
    public long CompactionWaits { get; init; }

    /// <summary>The bytes that the task has moved in the last whole minute; null if it does not say.</summary>
    public long? BytesPerMinute { get; init; }

    /// <summary>The tries of blob_delete in each recent minute, oldest first; null for other tasks, or if
    /// unreadable.</summary>
    public IReadOnlyList<RequestCount>? TriesByMinute { get; init; }
}
