using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Disks;

/// <summary>Progress of disk repairs and drops for pages, API and command line: units left, rate and time
/// left.</summary>
public static class ProgressFacts
{
    /// <summary>Disks that wait for their repair or drop, or are in it, by id, as far as their units were
    /// read.</summary>
    public static IEnumerable<DiskProgress> GetDisksInProgress(DiskAnalysis analysis) =>
        analysis
            .Snapshot.Disks.Disks.Where(disk => disk.IsUnderWay)
            .Select(disk => analysis.Snapshot.Disks.Progress.GetValueOrDefault(disk.Disk.Id))
            .OfType<DiskProgress>();

    /// <summary>Jobs of a task over all disks, and how many are done; null where they are not known. Of repairs and
    /// drops of blobnodes' disks a job is a unit.</summary>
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

    /// <summary>Units a minute; null while it is too early to tell.</summary>
    public static double? GetJobsPerMinute(DiskAnalysis analysis, DiskProgress disk) =>
        disk.Rate(analysis.Snapshot.At) * 60;

    /// <summary>Time until the disk is empty; null when unknown and while the task is switched off.</summary>
    public static TimeSpan? EstimateRemaining(DiskAnalysis analysis, DiskProgress disk) =>
        IsStalled(analysis, disk) || DescribeSwitch(analysis, disk) is not null
            ? null
            : disk.EstimateRemaining(analysis.Snapshot.At);

    /// <summary>True when units are left and none has moved for <see cref="Thresholds.StalledAfter"/>, of this disk nor
    /// of one that it waits for.</summary>
    public static bool IsStalled(DiskAnalysis analysis, DiskProgress disk) =>
        !disk.IsDone
        && GetDisksInProgress(analysis)
            .Where(other => other.Task == disk.Task)
            .All(other => analysis.Snapshot.At - other.AdvancedAt >= Thresholds.StalledAfter);

    public static Message DescribeOutlook(DiskAnalysis analysis, DiskProgress disk)
    {
        var off = DescribeSwitch(analysis, disk) is { } state ? Message.ForState(state) : null;
        return disk switch
        {
            { IsDone: true } when off is not null => Messages.LastStepWaits(disk.Task, off),
            { IsDone: true } => Messages.LastStepRemains,
            _ when off is not null => Messages.TaskIs(
                Message.ForState(IsStalled(analysis, disk) ? "stalled" : "waiting"),
                disk.Task,
                off
            ),
            { WaitsForActiveVolumes: true } => Messages.WaitsFor(
                Message.ForCount(disk.Left, "active volume", Pluralizer.Count(disk.Left, "active volume"))
            ),
            _ when IsStalled(analysis, disk) => Message.ForState("stalled"),
            _ when EstimateRemaining(analysis, disk) is { } left => Messages.Left(FormatApproximate(left)),
            _ when FindDiskBefore(analysis, disk) is { } other => Messages.WaitsForDisk(other.Disk),
            _ => Messages.RemainingUnknown,
        };
    }

    /// <summary>The disk that advances while this one has not yet begun; null for none.</summary>
    private static DiskProgress? FindDiskBefore(DiskAnalysis analysis, DiskProgress disk) =>
        disk.Done > 0
            ? null
            : GetDisksInProgress(analysis).FirstOrDefault(other => other.Task == disk.Task && other.Done > 0);

    /// <summary>The state of the task's switch when it is known and not enabled; else null.</summary>
    private static string? DescribeSwitch(DiskAnalysis analysis, DiskProgress disk) =>
        analysis.Snapshot.Switches.FirstOrDefault(entry => entry.Key == disk.Task) is { Reading: not null } entry
        && TaskSwitches.GetState(entry.Key, entry.Reading) is not SwitchState.Enabled and var state
            ? LabelNames.ToLabel(state)
            : null;

    /// <summary>"about 1h20m".</summary>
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
