using Clustermgr.Sources;
using Clustermgr.Sources.Scheduler;

namespace Clustermgr.Collection;

/// <summary>Adds up the errors that each scheduler counts for itself. The errors that exist in the first round count.
/// Of a scheduler that is first read later, only new errors count.</summary>
/// <param name="start">The totals from before a reload.</param>
internal sealed class TaskErrorCounter(TaskErrors? start)
{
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
        List<IReadOnlyList<RequestCount>?> deletions = [];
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
                deletions.Add(deleting.TriesByMinute);
            }
        }
        var share = deletions.Contains(null) ? null : GetFailedShare(round, deletions!, at);
        return _total = new(byTask, lostBlobs, share, at, isBlobLost, isUnrecovered);
    }

    /// <summary>The share of the tries that failed, without those that waited for a compaction. It covers only the
    /// minutes between this process' own readings: the cause of an earlier failure is unknown.</summary>
    private double? GetFailedShare(
        List<(Uri? Host, SchedulerReading)> round,
        List<IReadOnlyList<RequestCount>> deletions,
        DateTimeOffset now
    )
    {
        _failedDeletions.RemoveAll(failed => failed.Since < now.AddMinutes(-SchedulerParser.RecentMinutes));
        var known = _failedDeletions.FindAll(failed =>
            round.Exists(read => (read.Host ?? _leader) == failed.Scheduler)
        );
        if (known.Count == 0)
        {
            return null;
        }
        var minutes = (int)Math.Ceiling((now - known.Min(failed => failed.Since)).TotalMinutes) + 1;
        var tries = deletions
            .SelectMany(own => own.TakeLast(minutes))
            .Aggregate(default(RequestCount), (sum, minute) => sum.Add(minute));
        var (errors, waits) = (known.Sum(failed => (double)failed.Errors), known.Sum(failed => (double)failed.Waits));
        return tries.FailedShare * (errors == 0 ? 0 : errors / (errors + waits));
    }

    /// <summary>A count that has fallen belongs to a new process.</summary>
    private long CountNew(long count, long? last) =>
        last is not { } before ? (_total is null ? count : 0)
        : count >= before ? count - before
        : count;
}
