namespace ClustermgrExporter.Documents;

/// <summary>What the cluster's scheduler says.</summary>
internal sealed class SchedulerDocument(ClusterAnalysis analysis)
{
    private ClusterSnapshot Snapshot => analysis.Snapshot;

    /// <summary>Scheduler that answered last; null before the first answer.</summary>
    public string? Host => NullIfEmpty(Snapshot.Scheduler.Host);

    /// <summary>Null before the first answer, and once it is stale.</summary>
    public string? ReadAt => JsonText.FormatTime(Snapshot.ToWallClock(Snapshot.Scheduler.ReadAt));

    /// <summary>Why the last round failed; null if it succeeded.</summary>
    public string? Failure => NullIfEmpty(Snapshot.Scheduler.Detail);

    public IEnumerable<TaskDocument> Tasks =>
        Snapshot.Scheduler.Reading?.Tasks.Select(task => new TaskDocument(analysis, task)) ?? [];

    public IEnumerable<DiskProgressDocument> Disks =>
        ProgressFacts.GetDisksInProgress(analysis).Select(disk => new DiskProgressDocument(analysis, disk));

    private static string? NullIfEmpty(string text) => text.Length > 0 ? text : null;
}

internal sealed class TaskDocument(ClusterAnalysis analysis, TaskReading task)
{
    private readonly (long? Total, long? Done) _jobs = ProgressFacts.GetJobs(analysis, task.Task);

    public string Task => task.Task;
    public bool? Enabled => task.Enabled;
    public long? Preparing => task.Preparing;
    public long? Working => task.Working;
    public long? Finishing => task.Finishing;

    /// <summary>Jobs of all disks that are being repaired or dropped.</summary>
    public long? Total => _jobs.Total;

    public long? Done => _jobs.Done;
    public long? Errors => task.Errors;
}

internal sealed class DiskProgressDocument(ClusterAnalysis analysis, DiskProgress disk)
{
    public string Id => JsonText.FormatId(disk.Disk);
    public string Task => disk.Task;
    public long Total => disk.Total;
    public long Done => disk.Done;

    /// <summary>Observed rate; null while there is too little data.</summary>
    public double? JobsPerMinute =>
        ProgressFacts.GetJobsPerMinute(analysis, disk) is { } rate ? Math.Round(rate, 3) : null;

    /// <summary>Estimate from that rate; null if unknown.</summary>
    public long? SecondsLeft =>
        ProgressFacts.EstimateRemaining(analysis, disk) is { } left ? (long)Math.Ceiling(left.TotalSeconds) : null;

    /// <summary>When a job was last seen to finish; before that, when the disk was first seen.</summary>
    public string AdvancedAt => JsonText.FormatTime(analysis.Snapshot.ToWallClock(disk.AdvancedAt));

    /// <summary>The estimate in a few words.</summary>
    public string Outlook => $"{ProgressFacts.DescribeOutlook(analysis, disk)}";
}
