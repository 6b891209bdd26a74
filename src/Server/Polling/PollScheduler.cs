using Clustermgr.Parsing;

namespace ClustermgrExporter.Polling;

/// <summary>Runs jobs at a fixed interval without drift. A job that is still running skips its tick.</summary>
internal sealed class PollScheduler(TimeProvider time, ILogger log)
{
    /// <param name="jobs">They share one timer, which saves CPU time, but none waits for another.</param>
    /// <param name="since">The timestamp from which ticks are counted; default: now. Loops with the same timestamp tick
    /// together.</param>
    /// <returns>A task that completes without an exception when <paramref name="ct"/> is cancelled.</returns>
    public async Task RunAsync(
        TimeSpan interval,
        TimeSpan phase,
        ImmutableArray<Func<CancellationToken, Task>> jobs,
        CancellationToken ct,
        long? since = null
    )
    {
        var start = since ?? time.GetTimestamp();
        var next = phase;
        var running = jobs.Select(_ => Task.CompletedTask).ToArray();
        while (!ct.IsCancellationRequested)
        {
            var wait = next - time.GetElapsedTime(start);
            try
            {
                await Task.Delay(wait > TimeSpan.Zero ? wait : TimeSpan.Zero, time, ct);
                for (var i = 0; i < jobs.Length; i++)
                {
                    running[i] = running[i].IsCompleted ? WorkAsync(jobs[i], ct) : running[i];
                }
            }
            catch (Exception e) when (IsExpected(e, ct)) { }
            var late = time.GetElapsedTime(start) - next;
            next += interval * (1 + Math.Max(0, Math.Floor(late / interval)));
        }
        await Task.WhenAll(running);
    }

    /// <summary>Logs exceptions so that polling continues. They are bugs: failed requests do not throw.</summary>
    private async Task WorkAsync(Func<CancellationToken, Task> job, CancellationToken ct)
    {
        try
        {
            await job(ct);
        }
        catch (Exception e) when (IsExpected(e, ct)) { }
        catch (Exception e)
        {
            log.Error(e, "a poll failed because of a bug in this program; please report it");
        }
    }

    /// <summary>Cancellation ends the loop. A lack of memory loses one poll; logging would need memory.</summary>
    private static bool IsExpected(Exception e, CancellationToken ct) =>
        (e is OperationCanceledException && ct.IsCancellationRequested) || Heap.IsExhausted(e);
}
