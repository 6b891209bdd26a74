namespace Clustermgr.Sources.Scheduler;

/// <summary>/stats of a scheduler: the background tasks that it runs, by name.</summary>
public sealed record SchedulerReading(ImmutableArray<TaskReading> Tasks)
{
    /// <summary>Only the scheduler that leads repairs disks.</summary>
    public bool IsLeaders => Task(TaskReading.DiskRepair) is not null;

    /// <summary>Returns null when the scheduler has no such task.</summary>
    public TaskReading? Task(string name) => Tasks.FirstOrDefault(task => task.Task == name);
}

/// <summary>One task as the scheduler reports it. Fields that are missing from the answer are null.</summary>
/// <param name="Task">disk_repair, disk_drop, balance, …: the names of the switches, and manual_migrate.</param>
/// <param name="Enabled">The switch as last read by the scheduler, 5 to 15 s late.</param>
/// <param name="Preparing">Number of jobs over all disks, as are the next two.</param>
/// <param name="Total">Number of jobs, as is <paramref name="Done"/>. Of disk_drop, and at the start of disk_repair,
/// both are wrong: the units that are left on a disk are exact.</param>
/// <param name="Errors">Errors since the scheduler was started.</param>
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
        ShardDiskRepair = "shard_disk_repair";

    /// <summary>Those errors of shard_repair in which too few shards were left to rebuild a blob; null for other
    /// tasks.</summary>
    public long? LostBlobErrors { get; init; }
}
