namespace Clustermgr.Collection;

/// <summary>
/// Reads a whole list batch by batch with low impact: one batch in flight, a pause after each that bounds the share of
/// a member's time, followers before the leader. A batch that fails is read again, but none before it.
/// </summary>
/// <param name="readBatch">Reads one batch from a member and counts the request.</param>
/// <param name="createScan">Creates an empty result with its start time.</param>
/// <param name="dutyCycle">Share of a member's time that the scan may use, from 0 to 1.</param>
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
    /// <summary>Pause before the first retry of a batch; doubled for each further one.</summary>
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(1);

    /// <summary>A scan that has failed for longer starts again, since its batches are out of date.</summary>
    private static readonly TimeSpan MaxInterruption = TimeSpan.FromHours(1);

    /// <summary>Maximum number of batches, in case a list never ends.</summary>
    private const int MaxBatches = 100_000;

    /// <summary>Number of failures in a row after which the scan is given up; unlimited unless set.</summary>
    public int MaxFailures { get; init; } = int.MaxValue;

    /// <param name="onBatch">Called with each batch as it arrives.</param>
    /// <returns>Null when the list does not end, or was given up.</returns>
    /// <exception cref="OperationCanceledException"><paramref name="ct"/> was cancelled.</exception>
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
            // A marker that comes again would return the same batches forever. One that falls is none of the server's
            // errors: with a filter, ids are ordered as text.
            if (
                answer.Value is not { } batch
                || !(batch.IsEmpty ? scan.IsComplete(state.Analysis.LeaderStat) : markers.Add(batch.Marker))
            )
            {
                // Switch to another member, and stay with it.
                (failures, turn) = (failures + 1, turn + 1);
                if (failures == MaxFailures)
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

    /// <summary>Selects the member to ask, another one at each turn.</summary>
    private int? SelectMember(int attempt)
    {
        var up = MemberSelector.LeaderLast(state.Analysis).ToList();
        return up.Count == 0 ? null : up[attempt % up.Count];
    }
}

/// <summary>Shares of a member's time that a scan may use.</summary>
public static class ScanShare
{
    /// <summary>In the background.</summary>
    public const double Gentle = 0.02;

    /// <summary>While a person waits, or during an incident.</summary>
    public const double Patient = 0.2;

    /// <summary>Without pauses: a short list that a person waits for.</summary>
    public const double Urgent = 1;

    public static TimeSpan GetPause(TimeSpan took, double share) => took * ((1 / share) - 1);
}
