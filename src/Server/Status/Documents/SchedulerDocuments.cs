using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

internal sealed class TaskDocument(ClusterAnalysis analysis, TaskReading task)
{
    private readonly (long? Total, long? Done) _jobs = ProgressFacts.GetJobs(analysis.Storage, task.Task);

    public string Task => task.Task;
    public bool? Enabled => task.Enabled;
    public long? Preparing => task.Preparing;
    public long? Working => task.Working;
    public long? Finishing => task.Finishing;

    public long? Total => _jobs.Total;

    public long? Done => _jobs.Done;

    /// <summary>In the last whole minute.</summary>
    public long? BytesPerSecond => task.BytesPerMinute / 60;

    public long? Errors => analysis.Snapshot.Scheduler.Errors?.Find(task.Task);
}

internal sealed class DiskProgressDocument(ClusterAnalysis analysis, DiskProgress disk)
{
    public string Id => JsonText.FormatId(disk.Disk);
    public string Task => disk.Task;
    public long Total => disk.Total;
    public long Done => disk.Done;

    /// <summary>The observed job completion rate; null until there is enough data.</summary>
    public double? JobsPerMinute => disk.GetRate() * 60 is { } rate ? Math.Round(rate, 3) : null;

    /// <summary>The estimated time to completion at the observed rate; null if unknown.</summary>
    public long? SecondsLeft =>
        ProgressFacts.EstimateRemaining(analysis.Storage, disk) is { } left
            ? (long)Math.Ceiling(left.TotalSeconds)
            : null;

    /// <summary>When a job was last seen to finish or, if none has finished, when the disk was first seen.</summary>
    public string AdvancedAt => JsonText.FormatTime(analysis.Snapshot.ToWallClock(disk.AdvancedAt));

    public string Outlook => $"{ProgressFacts.DescribeOutlook(analysis.Storage, disk)}";
}

internal sealed record TopicDocument(string Topic, long Messages);
