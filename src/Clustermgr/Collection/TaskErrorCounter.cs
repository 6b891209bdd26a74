using Clustermgr.Sources;
using Clustermgr.Sources.Scheduler;

namespace Clustermgr.Collection;

/// <summary>Adds up the errors that each scheduler counts for itself. The errors that exist in the first round count.
/// Of a scheduler that is first read later, only new errors count.</summary>
/// <param name="start">The totals from before a reload.</param>
internal sealed class TaskErrorCounter(TaskErrors? start)
{
    /// <summary>The least part of the scheduler's recent failures that the readings cover if none is missing. The
    /// scheduler counts up to a minute more.</summary>
    private const double Covered = 0.85;

    /// <summary>The last reading of each task, by scheduler.</summary>
    private readonly Dictionary<(Uri? Scheduler, string Task), (TaskReading? Reading, DateTimeOffset At)> _last = [];

    /// <summary>The recent failures of blob_delete. The scheduler's counts by minute do not give their cause.</summary>
    private readonly List<(Uri? Scheduler, DateTimeOffset Since, long Errors, long Waits)> _failedDeletions = [];

    /// <summary>The leader that was last read directly. Forwarded readings are its own, until it follows.</summary>
    private Uri? _leader;

    private TaskErrors? _total = start;

    /// <param name="round">A reading that a follower has forwarded has no host.</param>
    public TaskErrors Add(List<(Uri? Host, SchedulerReading Reading)> round, DateTimeOffset at)
    {
        var (byTask, lostBlobs, isBlobLost) = (_total?.ByTask ?? [], _total?.LostBlobs, false);
        var isUnrecovered = false;
        List<RequestCount?> deletions = [];
        _leader = round.Find(read => read.Reading.IsFromLeader).Host
            ?? (round.Exists(read => read.Host == _leader) ? null : _leader);
        foreach (var (host, reading) in round)
        {
            foreach (var task in reading.Tasks)
            {
                var key = (Scheduler: host ?? _leader, task.Task);
                var (last, lastAt) = _last.GetValueOrDefault(key);
                _last[key] = (task, at);
                if (task.Errors is { } errors)
                {
                    var (added, waits) = (
                        CountNew(errors, last?.Errors),
                        CountNew(task.CompactionWaits, last?.CompactionWaits)
                    );
                    byTask = byTask.SetItem(task.Task, byTask.GetValueOrDefault(task.Task) + added);
                    if (last is not null && task.Task == TaskReading.BlobDelete)
                    {
                        var hasRestarted = task.CompactionWaits < last.CompactionWaits;
                        _failedDeletions.RemoveAll(failed => hasRestarted && failed.Scheduler == key.Scheduler);
                        _failedDeletions.Add((key.Scheduler, lastAt, added, waits));
                    }
                }
                if (task.LostBlobErrors is { } lost)
                {
                    var added = CountNew(lost, last?.LostBlobErrors);
                    lostBlobs = (lostBlobs ?? 0) + added;
                    isBlobLost |= added > 0 && last is not null;
                }
                isUnrecovered |= last is not null && CountNew(task.UnrecoveredErrors ?? 0, last.UnrecoveredErrors) > 0;
            }
            if (reading.Task(TaskReading.BlobDelete) is { } deleting)
            {
                deletions.Add(deleting.RecentTries);
            }
        }
        var tries = deletions.Contains(null)
            ? default
            : deletions.Aggregate(default(RequestCount), (sum, own) => sum.Add(own!.Value));
        var share = tries.FailedShare * (1 - GetShareOfWaits(round, tries.Failed, at));
        return _total = new(byTask, lostBlobs, share, at, isBlobLost, isUnrecovered);
    }

    /// <summary>The share of the recently failed deletions that waited for a compaction. Failures that the readings
    /// have missed, as before a start, count as errors.</summary>
    private double GetShareOfWaits(List<(Uri? Host, SchedulerReading)> round, double failures, DateTimeOffset now)
    {
        var from = now.AddMinutes(-SchedulerParser.RecentMinutes);
        _failedDeletions.RemoveAll(failed => failed.Since < from);
        var known = _failedDeletions.FindAll(failed =>
            round.Exists(read => (read.Host ?? _leader) == failed.Scheduler)
        );
        var expected = known.Exists(failed => failed.Since < from.AddMinutes(1)) ? failures * Covered : failures;
        var seen = known.Sum(failed => (double)failed.Errors + failed.Waits);
        return seen == 0 ? 0 : known.Sum(failed => (double)failed.Waits) / Math.Max(seen, expected);
    }

    /// <summary>A count that has fallen belongs to a new process.</summary>
    private long CountNew(long count, long? last) =>
        last is not { } before ? (_total is null ? count : 0)
        : count >= before ? count - before
        : count;
}
