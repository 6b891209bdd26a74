using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Analysis.Disks;

/// <summary>Tells how far each repair or drop has come, how long it will take, and why it waits.</summary>
public static class ProgressFacts
{
    private static readonly TimeSpan RepairBeginsWithin = TimeSpan.FromMinutes(1);

    /// <summary>The progress of each pending or running repair or drop whose units have been read, by disk
    /// id.</summary>
    public static IEnumerable<DiskProgress> GetDisksInProgress(DiskAnalysis analysis) =>
        analysis
            .Snapshot.Disks.Disks.Where(disk => disk.IsUnderWay)
            .Select(disk => analysis.Snapshot.Disks.Progress.GetValueOrDefault(disk.Disk.Id))
            .OfType<DiskProgress>();

    /// <summary>The total and finished jobs of a task; null if unknown. In a repair or drop of a blobnode disk, each
    /// volume unit is one job.</summary>
    public static (long? Total, long? Done) GetJobs(DiskAnalysis analysis, string task)
    {
        if (task is not (TaskReading.DiskRepair or TaskReading.DiskDrop))
        {
            var reading = analysis.Snapshot.Scheduler.Reading?.Task(task);
            return (reading?.Total, reading?.Done);
        }
        if (analysis.Snapshot.Disks.ReadAt is null)
        {
            return default;
        }
        var disks = GetDisksInProgress(analysis).Where(disk => disk.Task == task).ToList();
        return (disks.Sum(disk => disk.Total), disks.Sum(disk => disk.Done));
    }

    /// <summary>The time until the disk is empty; null if unknown, or if the task cannot advance.</summary>
    public static TimeSpan? EstimateRemaining(DiskAnalysis analysis, DiskProgress disk) =>
        IsStalled(analysis, disk)
        || DescribeSwitch(analysis, disk) is not null
        || FindObstacle(analysis, disk) is not null
            ? null
            : disk.EstimateRemaining();

    /// <summary>Whether units remain, and the task has made no progress on any disk for
    /// <see cref="Thresholds.StalledAfter"/>.</summary>
    public static bool IsStalled(DiskAnalysis analysis, DiskProgress disk) =>
        !disk.IsDone
        && GetDisksInProgress(analysis)
            .Where(other => other.Task == disk.Task)
            .All(other => analysis.Snapshot.At - other.AdvancedAt >= Thresholds.StalledAfter);

    /// <summary>Null if unknown. Where no scheduler can be asked, as behind a firewall, a dead one is taken for the
    /// leader if a repair does not begin, or is stalled.</summary>
    public static bool? IsLeadingSchedulerDown(DiskAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var mayBeDown =
            snapshot.Scheduler.LeaderAnswers is null
            && analysis.Services.Hosts.GetUnavailable(ServiceRecord.Scheduler).Any()
            && snapshot.LinearizableReadUp is true
            && snapshot.Switches.Any(entry => entry is { Key: TaskReading.DiskRepair, State: SwitchState.Enabled });
        return mayBeDown && DoRepairsWait() ? true : analysis.Services.IsLeadingSchedulerDown();

        bool DoRepairsWait() =>
            snapshot.Disks.Disks.Any(disk => disk.State == DiskState.Repairing)
                ? GetDisksInProgress(analysis)
                    .Any(disk => disk.Task == TaskReading.DiskRepair && IsStalled(analysis, disk))
                : snapshot.Disks.Disks.Any(disk =>
                    disk.State == DiskState.Broken && snapshot.At - disk.Since >= RepairBeginsWithin
                );
    }

    public static Message DescribeOutlook(DiskAnalysis analysis, DiskProgress disk)
    {
        var off = DescribeSwitch(analysis, disk) is { } state ? Message.ForState(state) : null;
        return disk switch
        {
            { IsDone: true } when off is not null => Messages.LastStepWaits(disk.Task, off),
            _ when off is null && FindObstacle(analysis, disk) is { } obstacle => obstacle,
            { IsDone: true } => Messages.LastStepRemains,
            _ when off is not null => Messages.TaskIs(
                Message.ForState(IsStalled(analysis, disk) ? "stalled" : "waiting"),
                disk.Task,
                off
            ),
            { AwaitedVolumes: > 0 and var volumes } => Messages.WaitsHarmlesslyFor(
                Message.ForCount(volumes, "active volume", Pluralizer.Count(volumes, "active volume"))
            ),
            _ when IsStalled(analysis, disk) => Message.ForState("stalled"),
            _ when EstimateRemaining(analysis, disk) is { } left => Messages.Left(FormatApproximate(left)),
            _ when FindDiskBefore(analysis, disk) is { } other => Messages.WaitsForDisk(other.Disk),
            _ => Messages.RemainingUnknown,
        };
    }

    /// <summary>Says why the task cannot advance although its switch is on; null if nothing is known to stop
    /// it.</summary>
    private static Message? FindObstacle(DiskAnalysis analysis, DiskProgress disk)
    {
        if (IsLeadingSchedulerDown(analysis) is true)
        {
            return Messages.WaitsForScheduler;
        }
        var target = DiskFacts
            .GetRepairTargets(analysis, disk.Task)
            .FirstOrDefault(found => found.Disk.Id == disk.Disk);
        var idc = analysis.Snapshot.Disks.Disks.FirstOrDefault(record => record.Disk.Id == disk.Disk)?.Disk.Idc;
        // Without a spare host, some volumes may still find a target.
        var lacksHost =
            target is { Disk: not null, Hosts: 0 }
            && analysis.Snapshot.At - disk.AdvancedAt >= TimeSpan.FromMinutes(2)
            && FindDiskBefore(analysis, disk) is null;
        return !disk.IsDone && idc is not null && (lacksHost || analysis.FindReserve(idc)?.Usable == 0)
            ? Messages.NoTargetIn(idc)
            : null;
    }

    /// <summary>If this disk's migration has not begun, returns the disk that it waits for; otherwise null.</summary>
    private static DiskProgress? FindDiskBefore(DiskAnalysis analysis, DiskProgress disk) =>
        disk.Done > 0
            ? null
            : GetDisksInProgress(analysis).FirstOrDefault(other => other.Task == disk.Task && other.Done > 0);

    /// <summary>The state of the task's switch, such as "disabled"; null if the switch is enabled or unread.</summary>
    private static string? DescribeSwitch(DiskAnalysis analysis, DiskProgress disk) =>
        analysis.Snapshot.Switches.FirstOrDefault(entry => entry.Key == disk.Task)?.State
            is { } state
                and not (SwitchState.Enabled or SwitchState.Unknown)
            ? LabelNames.ToLabel(state)
            : null;

    public static Message FormatApproximate(TimeSpan time) =>
        time switch
        {
            { TotalDays: >= 2 } => Messages.About(
                Messages.Days((int)Math.Round(time.TotalDays, MidpointRounding.AwayFromZero))
            ),
            { TotalHours: >= 1 } => Messages.About($"{(int)time.TotalHours}h{time.Minutes:00}m"),
            { TotalMinutes: >= 1 } => Messages.About($"{(int)Math.Ceiling(time.TotalMinutes)}m"),
            _ => Messages.UnderAMinute,
        };
}
