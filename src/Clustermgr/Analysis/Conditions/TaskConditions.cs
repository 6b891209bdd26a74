using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Client;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Analysis.Conditions;

/// <summary>Decides the conditions about background tasks: their switches, their scheduler and their
/// progress.</summary>
internal static class TaskConditions
{
    /// <summary>A lost blob may not be tried again for hours, so no error does not mean that it is back.</summary>
    private static readonly TimeSpan LostBlobRetention = TimeSpan.FromDays(1);

    /// <summary>Tasks that can be disabled for a long time without any visible symptom.</summary>
    private static readonly ImmutableArray<string> TasksWithoutSymptoms =
    [
        "volume_inspect",
        "blob_delete",
        "shard_repair",
    ];

    public static IEnumerable<Condition> Find(DiskAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        return
        [
            FindSchedulerDown(analysis),
            ConditionKind.SchedulerAuthRefused.Decide(snapshot.Scheduler.Outcome == Outcome.Auth, () =>
                ["The schedulers answer 403: the exporter lacks their secret.", "The state of their tasks is unknown."]
            ),
            FindStalled(analysis, ConditionKind.RepairStalled, TaskReading.DiskRepair),
            FindStalled(analysis, ConditionKind.DropStalled, TaskReading.DiskDrop),
            ConditionKind.BlobMayBeLost.Decide(snapshot.At - analysis.Raft.Memory.BlobLostAt < LostBlobRetention, () =>
                [
                    "Within the last day, a repair found too few shards to rebuild a blob.",
                    "Search the blobnodes' logs for \"shard may be lost\" and \"can not recover\".",
                    "A deleted blob causes this too: the log then says existCnt:0.",
                    "Until you know that the blob is readable or deleted, keep every disk.",
                    "An empty one may be pulled, but do not wipe it or return it.",
                ]
            ),
            .. FindSwitches(
                snapshot,
                ConditionKind.RepairOffWithBrokenDisks,
                entry => entry.State is not SwitchState.Enabled && GetUnrepaired(analysis, entry.Key).Any(),
                (entry, state) =>
                    [
                        $"Disks wait for repair: {string.Join(", ", GetUnrepaired(analysis, entry.Key))}.",
                        $"{entry.Key} is {state}, so they are not repaired.",
                    ]
            ),
            .. FindSwitches(
                snapshot,
                ConditionKind.TaskSwitchIneffective,
                entry => entry.State == SwitchState.Ineffective || IsUnreadByScheduler(snapshot, entry),
                (entry, state) => [DescribeIneffective(entry.Key, state)]
            ),
            .. FindSwitches(
                snapshot,
                ConditionKind.TaskSwitchUnexpected,
                entry =>
                    entry.Expected is { } isOn
                    && entry.State is SwitchState.Enabled or SwitchState.Disabled or SwitchState.Unset
                    && isOn != (entry.State == SwitchState.Enabled),
                (entry, state) =>
                    [$"{entry.Key} should be {(entry.Expected is true ? "enabled" : "disabled")} and is {state}."]
            ),
            .. FindSwitches(
                snapshot,
                ConditionKind.TaskSwitchOff,
                entry =>
                    TasksWithoutSymptoms.Contains(entry.Key)
                    && entry.Expected is null
                    && entry.State is SwitchState.Disabled or SwitchState.Unset,
                (entry, state) =>
                    [
                        $"{entry.Key} is {state}.",
                        entry.Key switch
                        {
                            "blob_delete" => "If it stays off, space is not freed.",
                            "shard_repair" => "If it stays off, missing shards stay missing.",
                            _ => "If it stays off, damaged data is not found.",
                        },
                        "If it should be off, set it to disabled under tasks in the exporter's configuration.",
                    ]
            ),
        ];
    }

    private static string DescribeIneffective(string key, string state) =>
        (key, state) switch
        {
            (TaskSwitches.Misspelled, _) => $"{key} is set but has no effect: the correct key is volume_inspect.",
            (_, "enabled") =>
                $"The switch of {key} is on, but the scheduler reports the task as off: it has not read the switch.",
            _ => $"The value of {key} is stored, but only the exact value true enables it: the task is off.",
        };

    /// <summary>The other schedulers report whether their leader responds. If they die too, clustermgr may take minutes
    /// to list them as offline, and the condition is unknown during that time.</summary>
    private static Condition FindSchedulerDown(DiskAnalysis analysis) =>
        ConditionKind.SchedulerLeaderDown.Decide(ProgressFacts.IsLeadingSchedulerDown(analysis), () =>
            [
                "The leading scheduler does not answer, and no other takes over: repair, drop, balance and "
                    + "inspection stop until it runs again.",
                .. HostConditions.Describe(analysis.Services.Hosts.GetUnavailable(ServiceRecord.Scheduler)),
            ]
        );

    /// <summary>Names the stalled disks and jobs. The alerting rule checks how long the stall has lasted.</summary>
    private static Condition FindStalled(DiskAnalysis analysis, ConditionKind kind, string task)
    {
        var progress = analysis.Snapshot.Disks.Progress;
        var stalled = analysis
            .Snapshot.Disks.Disks.Where(disk =>
                disk.Task == task
                && disk.IsUnderWay
                && progress.GetValueOrDefault(disk.Disk.Id) is { } units
                && ProgressFacts.IsStalled(analysis, units)
            )
            .ToList();
        // Until a unit moves, the disk may have been stalled since before this exporter started.
        var isKnown =
            analysis.Snapshot.Disks.ReadAt is not null
            && (ProgressFacts.GetJobs(analysis, task) is not { Total: > 0, Done: 0 });
        return kind.Decide(stalled.Count > 0, isKnown, () => stalled.SelectMany(Describe));

        IEnumerable<Sentence> Describe(DiskRecord record) =>
            [
                $"Disk {record.Disk.Id} ({record.Disk.Path} on {record.Disk.Host}) is {record.State.Name} and has "
                    + $"{progress[record.Disk.Id].Left} units left.",
                .. progress[record.Disk.Id]
                    .Jobs.Select(job =>
                        $"The job of volume {job.Volume} is {job.Stage}"
                        + (job.TargetDisk == 0 ? "." : $", to disk {job.TargetDisk} of {job.TargetHost}.")
                    ),
            ];
    }

    private static IEnumerable<Condition> FindSwitches(
        ClusterSnapshot snapshot,
        ConditionKind kind,
        Func<SwitchRecord, bool> holds,
        Func<SwitchRecord, string, Sentence[]> text
    )
    {
        // Without a quorum, only the switches that are off become stale, because the scheduler confirms the others.
        var present = TaskSwitches.GetPresent(snapshot).ToList();
        return kind.DecideEach(
            isKnown: snapshot.LinearizableReadUp is true
                ? present.Exists(entry => entry.Reading is not null)
                : present.TrueForAll(entry => entry.Reading is not null),
            from entry in present
            where entry.Reading is not null && holds(entry)
            select new Finding(new(Task: entry.Key), text(entry, LabelNames.ToLabel(entry.State)))
        );
    }

    private static bool IsUnreadByScheduler(ClusterSnapshot snapshot, SwitchRecord entry) =>
        entry.State == SwitchState.Enabled && snapshot.Scheduler.Reading?.Task(entry.Key) is { Enabled: false };

    /// <summary>Describes the disks that wait for this repair task, such as "1 broken in z0".</summary>
    private static IEnumerable<string> GetUnrepaired(DiskAnalysis analysis, string task)
    {
        var type = task switch
        {
            TaskReading.DiskRepair => "blobnode",
            TaskReading.ShardDiskRepair => "shardnode",
            _ => null,
        };
        var broken = DiskFacts.GetBroken(analysis).Select(row => (row.Type, row.Idc, State: "broken", row.Disks));
        var repairing = DiskFacts
            .Idcs(analysis.Statistics)
            .Select(row => (row.Type, row.Idc.Idc, State: "repairing", Disks: row.Idc.Repairing ?? 0));
        return broken
            .Concat(repairing)
            .Where(row => row.Type == type && row.Disks > 0)
            .OrderBy(row => row.Idc, StringComparer.Ordinal)
            .Select(row => $"{row.Disks} {row.State} in {row.Idc}");
    }
}
