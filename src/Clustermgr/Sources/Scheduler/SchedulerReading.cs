namespace Clustermgr.Sources.Scheduler;

public sealed record SchedulerReading(ImmutableArray<TaskReading> Tasks)
{
    /// <summary>Whether the response is from the leading scheduler, the only one that runs disk repair.</summary>
    public bool IsFromLeader => Task(TaskReading.DiskRepair) is not null;

    public TaskReading? Task(string name) => Tasks.FirstOrDefault(task => task.Task == name);
}
