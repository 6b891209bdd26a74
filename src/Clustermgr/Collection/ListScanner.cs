using Clustermgr.Client;
using Clustermgr.Sources;
using Clustermgr.Timing;

namespace Clustermgr.Collection;

/// <summary>Reads a paginated list with low impact: one batch at a time, with pauses, preferring followers to the
/// leader. After a failure, the scan resumes at the failed batch.</summary>
/// <param name="readBatch">Reads one batch, given a member's index and a marker.</param>
/// <param name="dutyCycle">The fraction of a member's time that the scan may use, from 0 to 1.</param>
public sealed class ListScanner<TBatch, TScan>(
    Func<int, ulong, CancellationToken, Task<Answer<TBatch>>> readBatch,
    Func<DateTimeOffset, TScan> createScan,
    ClusterState state,
    SteadyClock clock,
    double dutyCycle
)
    where TBatch : class, IListBatch
    where TScan : class, IListScan<TBatch, TScan>
{
    /// <summary>The pause before the first retry of a batch; it doubles with each retry.</summary>
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(1);

    /// <summary>A scan that is interrupted for longer than this restarts, because its earlier batches are
    /// stale.</summary>
    private static readonly TimeSpan MaxInterruption = TimeSpan.FromHours(1);

    private const int MaxBatches = 100_000;

    public int MaxFailures { get; init; } = int.MaxValue;

    /// <summary>The number of failures from which a response that cannot be parsed ends the scan.</summary>
    public int MaxRejections { get; set; } = int.MaxValue;

    /// <summary>Why the last request failed; null if it succeeded, or if no member could be queried.</summary>
    public string? Failure { get; private set; }

    /// <summary>Returns null if the list exceeds the size limits or too many requests fail.</summary>
    public async Task<TScan?> ScanAsync(Action<TBatch, TScan>? onBatch, CancellationToken ct)
    {
        var scan = createScan(clock.Now);
        var marker = 0UL;
        var markers = new HashSet<ulong>();
        var failures = 0;
        var turn = 0;
        while (markers.Count < MaxBatches && failures < MaxFailures)
        {
            if (failures > 0 && clock.Now - scan.At > MaxInterruption)
            {
                scan = createScan(clock.Now);
                marker = 0;
                markers.Clear();
            }
            var answer = SelectMember(turn) is { } member ? await readBatch(member, marker, ct) : default;
            Failure = answer.Value is null ? answer.Detail : null;
            // A repeated marker would loop forever, so it counts as a failure. A decreasing marker is valid: in
            // filtered lists, clustermgr sorts IDs as text.
            if (
                answer.Value is not { } batch
                || !(batch.IsEmpty ? scan.IsComplete(state.Analysis.Storage.LeaderStat) : markers.Add(batch.Marker))
            )
            {
                // Switch to the next member for the rest of the scan.
                (failures, turn) = (failures + 1, turn + 1);
                var isRejected = answer.Outcome == Outcome.Invalid && failures >= MaxRejections;
                if (failures == MaxFailures || isRejected)
                {
                    break;
                }
                var pause = FirstPause * Math.Pow(2, Math.Min(failures - 1, 10));
                await clock.DelayAsync(pause < MaxPause ? pause : MaxPause, ct);
                continue;
            }
            failures = 0;
            if (batch.IsEmpty)
            {
                return scan.Complete(clock.Now);
            }
            scan = scan.Add(batch, clock.Now);
            marker = batch.Marker;
            if (!scan.IsWithinLimits)
            {
                return null; // larger than any real cluster
            }
            onBatch?.Invoke(batch, scan);
            await clock.DelayAsync(ScanShare.GetPause(answer.Took, dutyCycle), ct);
        }
        return null;
    }

    private int? SelectMember(int attempt)
    {
        var up = MemberSelector.LeaderLast(state.Analysis).ToList();
        return up.Count == 0 ? null : up[attempt % up.Count];
    }
}
