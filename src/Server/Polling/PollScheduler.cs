using Clustermgr.Client;

namespace ClustermgrExporter.Polling;

/// <summary>Runs work at a fixed interval without drift. Ticks are skipped while the work is still running.</summary>
internal sealed class PollScheduler(TimeProvider time, ILogger log)
{
    /// <param name="since">The timestamp from which ticks are counted; default: now. Loops with the same timestamp tick
    /// together.</param>
    /// <returns>A task that completes without an exception when <paramref name="ct"/> is cancelled.</returns>
    public async Task RunAsync(
        TimeSpan interval,
        TimeSpan phase,
        Func<CancellationToken, Task> work,
        CancellationToken ct,
        long? since = null
    )
    {
        var start = since ?? time.GetTimestamp();
        var next = phase;
        try
        {
            while (true)
            {
                var wait = next - time.GetElapsedTime(start);
                try
                {
                    await Task.Delay(wait > TimeSpan.Zero ? wait : TimeSpan.Zero, time, ct);
                    await WorkAsync(work, ct);
                }
                catch (Exception e) when (Heap.IsExhausted(e))
                {
                    // Only this poll is lost. Logging would need memory too.
                    ct.ThrowIfCancellationRequested();
                }
                var late = time.GetElapsedTime(start) - next;
                next += interval * (1 + Math.Max(0, Math.Floor(late / interval)));
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // Cancellation is the normal way to end the loop.
        }
    }

    /// <summary>Logs exceptions so that polling continues. They are bugs: failed requests do not throw.</summary>
    private async Task WorkAsync(Func<CancellationToken, Task> work, CancellationToken ct)
    {
        try
        {
            await work(ct);
        }
        catch (Exception e)
            when (!(e is OperationCanceledException && ct.IsCancellationRequested) && !Heap.IsExhausted(e))
        {
            log.Error(e, "a poll failed because of a bug in this program; please report it");
        }
    }
}
