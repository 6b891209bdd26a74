using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Sources.Scheduler;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

/// <summary>The metrics about the schedulers and their tasks.</summary>
internal static class SchedulerFamilies
{
    private const string Absent = "Absent without a recent answer from a scheduler.";

    private const string DiskSource = "/volume/unit/list. Absent once the disk is repaired or dropped.";

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Each(
            "clustermgr_task_enabled",
            "task",
            "1 if the scheduler has read the task's switch as enabled, 0 if not.",
            "The field `enable` in the scheduler's `/stats`. The scheduler notices a change after 5 to 15 s. "
                + $"{Absent}",
            GetTasks,
            (lines, task) => lines.Add(task.Enabled, task.Task)
        ),
        Each(
            "clustermgr_task_jobs",
            "task stage",
            "Jobs of a background task by stage: preparing, working, finishing.",
            $"/stats: preparing_cnt, worker_doing_cnt, finishing_cnt. {Absent}",
            GetTasks,
            (lines, task) =>
            {
                lines.Add(task.Preparing, task.Task, "preparing");
                lines.Add(task.Working, task.Task, "working");
                lines.Add(task.Finishing, task.Task, "finishing");
            }
        ),
        Lines(
            "clustermgr_task_migration_jobs",
            "task state",
            "Units to move off all disks that are being repaired or dropped: the total, and how many are done.",
            "The sums of clustermgr_disk_migration_jobs. Both `total` and `done` return to 0 when the last disk is "
                + "empty. Absent without a recent disk list.",
            WriteMigrations
        ),
        Each(
            "clustermgr_disk_migration_jobs",
            "disk_id task state",
            "Units to move off this disk for its repair or drop: the total, and how many are done.",
            $"{DiskSource} `total` is the number of units that were left when this exporter first saw the "
                + "repair or drop.",
            analysis => ProgressFacts.GetDisksInProgress(analysis.Storage),
            (lines, disk) =>
            {
                lines.Add(disk.Total, $"{disk.Disk}", disk.Task, "total");
                lines.Add(disk.Done, $"{disk.Disk}", disk.Task, "done");
            }
        ),
        Each(
            "clustermgr_disk_migration_advanced_timestamp_seconds",
            "disk_id task",
            "Unix time of the last progress of the disk's repair or drop. Initially, when the exporter first saw the "
                + "task.",
            DiskSource,
            analysis => ProgressFacts.GetDisksInProgress(analysis.Storage),
            (lines, analysis, disk) =>
                lines.Add(SampleValue.Time(analysis.Snapshot.ToWallClock(disk.AdvancedAt)), $"{disk.Disk}", disk.Task)
        ),
        Each(
            "clustermgr_disk_migration_jobs_per_second",
            "disk_id task",
            "Units moved off this disk per second, excluding the time that the disk was queued.",
            $"{DiskSource} Also absent until units have moved for a minute.",
            analysis => ProgressFacts.GetDisksInProgress(analysis.Storage),
            (lines, disk) => lines.Add(disk.GetRate(), $"{disk.Disk}", disk.Task)
        ),
        Each(
            "clustermgr_disk_migration_remaining_seconds",
            "disk_id task",
            "Estimated time until this disk is empty.",
            $"{DiskSource} Also absent until the speed is known, and while the task is stalled or off.",
            analysis => ProgressFacts.GetDisksInProgress(analysis.Storage),
            (lines, analysis, disk) =>
                lines.Add(
                    ProgressFacts.EstimateRemaining(analysis.Storage, disk)?.TotalSeconds,
                    $"{disk.Disk}",
                    disk.Task
                )
        ),
        Each(
            "clustermgr_task_moved_bytes_total",
            "task",
            "Bytes that a task has moved since the leading scheduler started.",
            $"/metrics of the leading scheduler: scheduler_task_data_size. {Absent}",
            analysis => analysis.Snapshot.Scheduler.Work?.MovedBytes ?? [],
            (lines, task) => lines.Add(task.Value, task.Key)
        ),
        Each(
            "clustermgr_kafka_backlog_messages",
            "topic",
            "Messages in a Kafka topic that the schedulers have not handled yet.",
            "/metrics of the leading scheduler: kafka_topic_partition_consume_lag, up to two minutes old, for at most "
                + "16 topics. Deletions wait 72 hours by default, so their backlog is normal. After Kafka has hung, "
                + $"the series is absent until that scheduler restarts. {Absent}",
            analysis => analysis.Snapshot.Scheduler.Work?.Backlog ?? [],
            (lines, topic) => lines.Add(topic.Value, topic.Key)
        ),
        PerCluster(
            "clustermgr_scheduler_leader_up",
            "1 if the leading scheduler answers, 0 if only the other schedulers answer.",
            "/stats of each scheduler, /stats/leader. If the leading scheduler fails, no other scheduler "
                + "takes over. Absent if no scheduler answers.",
            analysis => analysis.Snapshot.Scheduler.LeaderAnswers
        ),
        Each(
            "clustermgr_task_errors_total",
            "task",
            "Errors of a background task, summed over all schedulers.",
            "/stats: total_err_cnt of shard_repair and blob_delete, without deletions that wait for a compaction. "
                + "The sum does not fall when a scheduler restarts. "
                + Absent,
            analysis =>
                (analysis.Snapshot.Scheduler.Errors?.ByTask ?? []).OrderByDescending(
                    task => task.Key,
                    StringComparer.Ordinal
                ),
            (lines, task) => lines.Add(task.Value, task.Key)
        ),
        PerCluster(
            "clustermgr_blob_delete_failure_ratio",
            "Share of the tries of blob_delete that failed in the last 15 minutes, over all schedulers.",
            "/stats: success_per_min and failed_per_min, without the waits for a compaction that the exporter "
                + $"saw. {Absent} Also absent without tries.",
            analysis => analysis.Snapshot.Scheduler.Errors?.FailedDeletionShare
        ),
        PerCluster(
            "clustermgr_lost_blob_errors_total",
            "Repairs that found too few intact pieces to rebuild a blob, summed over all schedulers.",
            "/stats: \"shard may be lost\" in err_stats of shard_repair. The scheduler retries a lost blob, "
                + $"and each attempt counts again. {Absent}",
            analysis => analysis.Snapshot.Scheduler.Errors?.LostBlobs
        ),
    ];

    private static IEnumerable<TaskReading> GetTasks(ClusterAnalysis analysis) =>
        analysis.Snapshot.Scheduler.Reading?.Tasks ?? [];

    private static void WriteMigrations(LineWriter lines, ClusterAnalysis analysis)
    {
        foreach (var task in (string[])[TaskReading.DiskRepair, TaskReading.DiskDrop, TaskReading.ShardDiskRepair])
        {
            var (total, done) = ProgressFacts.GetJobs(analysis.Storage, task);
            lines.Add(total, task, "total");
            lines.Add(done, task, "done");
        }
    }
}
