using Clustermgr.Sources;
using Clustermgr.Sources.Scheduler;

namespace Clustermgr.Collection;

/// <summary>Adds up the errors that each scheduler counts for itself. The errors that exist in the first round count.
/// Of a scheduler that is first read later, only new errors count.</summary>
/// <param name="start">The totals from before a reload.</param>
internal sealed class TaskErrorCounter(TaskErrors? start)
{
    /// <summary>The last reading of each task, by scheduler.</summary>
    private readonly Dictionary<(Uri? Scheduler, string Task), TaskReading> _last = [];

    /// <summary>The leader that was last read directly. Forwarded readings are its own.</summary>
    private Uri? _leader;

    private TaskErrors? _total = start;

    /// <param name="round">A reading that a follower has forwarded has no host.</param>
    public TaskErrors Add(List<(Uri? Host, SchedulerReading Reading)> round, DateTimeOffset at)
    {
        var (byTask, lostBlobs, isBlobLost) = (_total?.ByTask ?? [], _total?.LostBlobs, false);
        var isUnrecovered = false;
        List<RequestCount?> deletions = [];
        _leader = round.Find(read => read.Reading.IsFromLeader).Host ?? _leader;
        foreach (var (host, reading) in round)
        {
            foreach (var task in reading.Tasks)
            {
                var key = (host ?? _leader, task.Task);
                var last = _last.GetValueOrDefault(key);
                _last[key] = task;
                if (task.Errors is { } errors)
                {
                    byTask = byTask.SetItem(
                        task.Task,
                        byTask.GetValueOrDefault(task.Task) + CountNew(errors, last?.Errors)
                    );
                }
                if (task.LostBlobErrors is { } lost)
                {
                    var added = CountNew(lost, last?.LostBlobErrors);
                    lostBlobs = (lostBlobs ?? 0) + added;
                    isBlobLost |= added > 0 && last is not null;
                }
                isUnrecovered |= last is not null && CountNew(task.UnrecoveredErrors ?? 0, last.UnrecoveredErrors) > 0;
            }
            deletions.Add(reading.Task(TaskReading.BlobDelete)?.RecentTries);
        }
        var tries = deletions.Contains(null)
            ? default
            : deletions.Aggregate(default(RequestCount), (sum, own) => sum.Add(own!.Value));
        return _total = new(byTask, lostBlobs, tries.FailedShare, at, isBlobLost, isUnrecovered);
    }

    /// <summary>A count that has fallen belongs to a new process.</summary>
    private long CountNew(long count, long? last) =>
        last is not { } before ? (_total is null ? count : 0)
        : count >= before ? count - before
        : count;
}
