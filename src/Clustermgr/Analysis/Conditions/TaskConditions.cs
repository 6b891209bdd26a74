namespace Clustermgr.Analysis.Conditions;

/// <summary>Whether the background tasks run that should.</summary>
internal static class TaskConditions
{
    /// <summary>clustermgr may call a dead scheduler live for so long.</summary>
    private static readonly TimeSpan ListedAsLiveFor = TimeSpan.FromMinutes(4);

    /// <summary>Without these, nobody notices for long that something is missing.</summary>
    private static readonly ImmutableArray<string> Silent = ["volume_inspect", "blob_delete", "shard_repair"];

    public static IEnumerable<Condition> Find(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        return
        [
            FindSchedulerDown(snapshot),
            ConditionKind.SchedulerAuthRefused.Decide(
                snapshot.Scheduler.Outcome == Outcome.Auth,
                () =>
                    "The schedulers answer 403: the exporter lacks their secret. It cannot tell whether their "
                    + "tasks work."
            ),
            FindStalled(analysis, ConditionKind.RepairStalled, TaskReading.DiskRepair),
            FindStalled(analysis, ConditionKind.DropStalled, TaskReading.DiskDrop),
            .. FindSwitches(
                snapshot,
                ConditionKind.RepairOffWithBrokenDisks,
                (entry, state) => state is not SwitchState.Enabled && GetUnrepaired(snapshot, entry.Key).Any(),
                (entry, state) =>
                    "Disks wait for repair: "
                    + string.Concat(GetUnrepaired(snapshot, entry.Key).Select(disks => $"{disks}. "))
                    + $"{entry.Key} is {state}, so they are not repaired."
            ),
            .. FindSwitches(
                snapshot,
                ConditionKind.TaskSwitchIneffective,
                (entry, state) => state == SwitchState.Ineffective || IsUnreadByScheduler(snapshot, entry, state),
                (entry, state) =>
                    entry.Key == TaskSwitches.Misspelled
                        ? $"{entry.Key} is set and nothing reads it: volume_inspect is meant."
                    : state == "enabled"
                        ? $"The switch of {entry.Key} is on, and the scheduler says that the task is off: it has not "
                            + "read the switch."
                    : $"The value of {entry.Key} is stored, but only the exact value true enables it: the task is off."
            ),
            .. FindSwitches(
                snapshot,
                ConditionKind.TaskSwitchUnexpected,
                (entry, state) =>
                    entry.Expected is { } isOn
                    && state is SwitchState.Enabled or SwitchState.Disabled or SwitchState.Unset
                    && isOn != (state == SwitchState.Enabled),
                (entry, state) =>
                    $"{entry.Key} should be {(entry.Expected is true ? "enabled" : "disabled")} and is {state}."
            ),
            .. FindSwitches(
                snapshot,
                ConditionKind.TaskSwitchOff,
                (entry, state) =>
                    Silent.Contains(entry.Key)
                    && entry.Expected is null
                    && state is SwitchState.Disabled or SwitchState.Unset,
                (entry, state) =>
                    $"{entry.Key} is {state}. If it stays off, "
                    + entry.Key switch
                    {
                        "blob_delete" => "space is not freed",
                        "shard_repair" => "missing shards stay missing",
                        _ => "damaged data is not found",
                    }
                    + ". If it should be off, set it to disabled under tasks in the exporter's configuration."
            ),
        ];
    }

    /// <summary>When the others die too, none says that the leader is gone, and clustermgr may take minutes to call
    /// them offline: the last answer counts so long.</summary>
    private static Condition FindSchedulerDown(ClusterSnapshot snapshot)
    {
        var (all, failed) = (
            snapshot.Hosts.All.Where(host => host.Service == ServiceRecord.Scheduler),
            snapshot.Hosts.GetOut(ServiceRecord.Scheduler).ToList()
        );
        return ConditionKind.SchedulerLeaderDown.Decide(
            snapshot.Scheduler.LeaderAnswers is { } answers ? !answers
                : snapshot.Hosts.IsAnyUnknown(ServiceRecord.Scheduler) ? null
                : failed.Count > 0 && (snapshot.Scheduler.IsLeaderSilent || failed.Count == all.Count()) ? true
                : snapshot.Services.Services.IsEmpty
                || (failed.Count > 0 && snapshot.At - snapshot.Scheduler.SilentSince < ListedAsLiveFor)
                    ? null
                : false,
            () =>
                "The leading scheduler does not answer, and no other takes over: repair, drop, balance and inspection "
                + $"stop until it runs again. {HostConditions.Describe(failed)}".TrimEnd()
        );
    }

    /// <summary>The rule asks how long it has lasted; this says which disks and jobs it is about.</summary>
    private static Condition FindStalled(ClusterAnalysis analysis, ConditionKind kind, string task)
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
        return kind.Decide(
            stalled.Count > 0 ? true
                : isKnown ? false
                : null,
            () =>
                string.Concat(
                        stalled.Select(disk =>
                            $"Disk {disk.Disk.Id} ({disk.Disk.Path} on {disk.Disk.Host}) is {disk.State.Name} and has "
                            + $"{progress[disk.Disk.Id].Left} units left. "
                            + string.Concat(
                                progress[disk.Disk.Id]
                                    .Jobs.Select(job =>
                                        $"The job of volume {job.Volume} is {job.Stage}"
                                        + (
                                            job.TargetDisk == 0
                                                ? ". "
                                                : $", to disk {job.TargetDisk} of {job.TargetHost}. "
                                        )
                                    )
                            )
                        )
                    )
                    .TrimEnd()
        );
    }

    /// <param name="text">With the state in words.</param>
    private static IEnumerable<Condition> FindSwitches(
        ClusterSnapshot snapshot,
        ConditionKind kind,
        Func<SwitchRecord, SwitchState, bool> holds,
        Func<SwitchRecord, string, string> text
    )
    {
        var read = TaskSwitches.GetPresent(snapshot).Where(entry => entry.Reading is not null).ToList();
        return kind.DecideEach(
            isKnown: read.Count > 0,
            read.Select(entry => (Entry: entry, State: TaskSwitches.GetState(entry.Key, entry.Reading)))
                .Where(one => holds(one.Entry, one.State))
                .Select(one => new Finding(new(Task: one.Entry.Key), text(one.Entry, LabelNames.ToLabel(one.State))))
        );
    }

    private static bool IsUnreadByScheduler(ClusterSnapshot snapshot, SwitchRecord entry, SwitchState state) =>
        state == SwitchState.Enabled && snapshot.Scheduler.Reading?.Task(entry.Key) is { Enabled: false };

    /// <summary>Disks that the task repairs: "1 broken in z0".</summary>
    private static IEnumerable<string> GetUnrepaired(ClusterSnapshot snapshot, string task)
    {
        var type = task switch
        {
            TaskReading.DiskRepair => "blobnode",
            TaskReading.ShardDiskRepair => "shardnode",
            _ => null,
        };
        var broken = ClusterFacts.GetBroken(snapshot).Select(row => (row.Type, row.Idc, State: "broken", row.Disks));
        var repairing = ClusterFacts
            .Idcs(snapshot.GetLeaderFigures())
            .Select(row => (row.Type, row.Idc.Idc, State: "repairing", Disks: row.Idc.Repairing ?? 0));
        return broken
            .Concat(repairing)
            .Where(row => row.Type == type && row.Disks > 0)
            .OrderBy(row => row.Idc, StringComparer.Ordinal)
            .Select(row => $"{row.Disks} {row.State} in {row.Idc}");
    }
}
