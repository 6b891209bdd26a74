using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

/// <summary>The status of the cluster's CubeFS scheduler in the JSON API.</summary>
internal sealed class SchedulerDocument(ClusterAnalysis analysis)
{
    private ClusterSnapshot Snapshot => analysis.Snapshot;

    /// <summary>The scheduler host that responded last; null before the first response.</summary>
    public string? Host => NullIfEmpty(Snapshot.Scheduler.Host);

    /// <summary>When the scheduler was last read; null before the first response, or if the data is stale.</summary>
    public string? ReadAt => JsonText.FormatTime(Snapshot.ToWallClock(Snapshot.Scheduler.ReadAt));

    /// <summary>Why the last poll of the scheduler failed; null if it succeeded.</summary>
    public string? Failure => NullIfEmpty(Snapshot.Scheduler.Detail);

    public IEnumerable<TaskDocument> Tasks =>
        Snapshot.Scheduler.Reading?.Tasks.Select(task => new TaskDocument(analysis, task)) ?? [];

    public IEnumerable<DiskProgressDocument> Disks =>
        ProgressFacts.GetDisksInProgress(analysis.Storage).Select(disk => new DiskProgressDocument(analysis, disk));

    /// <summary>The messages that wait in each Kafka topic; null if unknown.</summary>
    public IEnumerable<TopicDocument>? Backlog =>
        Snapshot.Scheduler.Work?.Backlog?.Select(topic => new TopicDocument(topic.Key, topic.Value));

    /// <summary>The speed of a repair that is under way, and the backlog; null if neither is known.</summary>
    public Message? DescribeWork()
    {
        var speed =
            Snapshot.Scheduler is { LeaderAnswers: true, Reading: { } reading }
            && reading.Task(TaskReading.DiskRepair)?.BytesPerMinute is { } bytes
            && Snapshot.Disks.Disks.Any(disk => disk.State == DiskState.Repairing)
                ? UiMessages.RepairSpeed(ByteSizeText.Format(bytes / 60))
                : null;
        var backlog = Snapshot.Scheduler.Work?.Backlog is [_, ..] topics
            ? UiMessages.Backlog(
                string.Join(
                    ", ",
                    topics.Select(topic => string.Create(CultureInfo.InvariantCulture, $"{topic.Key} {topic.Value}"))
                )
            )
            : null;
        return speed is null || backlog is null ? speed ?? backlog : Messages.List(speed, backlog);
    }

    private static string? NullIfEmpty(string text) => text.Length > 0 ? text : null;
}
