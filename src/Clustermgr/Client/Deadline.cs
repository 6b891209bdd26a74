using Clustermgr.Timing;

namespace Clustermgr.Client;

public static class Deadline
{
    /// <summary>The deadline is extended until this process's timers have run on time for this long.</summary>
    private static readonly TimeSpan QuietPeriod = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan MaxExtension = TimeSpan.FromMinutes(1);

    /// <summary>Enforces one deadline for connect, headers and body, even if the transport ignores cancellation. On a
    /// busy machine, about 1 in 3,000 first connections gets stuck on a lock in .NET's connection pool, which would
    /// block a poll forever.</summary>
    /// <param name="request">May keep running after the deadline, so it must own the resources it uses.</param>
    /// <exception cref="TimeoutException">The deadline has passed.</exception>
    public static async Task<T> RunAsync<T>(
        Func<CancellationToken, Task<T>> request,
        TimeSpan timeout,
        TimeProvider time,
        CancellationToken ct
    )
    {
        ct.ThrowIfCancellationRequested();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var running = request(stop.Token);
        try
        {
            var started = time.GetTimestamp();
            for (var wait = timeout; ; wait = QuietPeriod)
            {
                try
                {
                    return await running.WaitAsync(wait, time, ct);
                }
                catch (TimeoutException)
                    when (WatchedTime.WasLate(time, QuietPeriod)
                        && time.GetElapsedTime(started) < timeout + MaxExtension
                    )
                {
                    // This process was stalled, so the response may have arrived unread. Keep waiting.
                }
            }
        }
        catch when (!running.IsCompleted)
        {
            Abandon(running);
            stop.Cancel();
            throw;
        }
    }

    /// <summary>Prevents an UnobservedTaskException if a task that is no longer awaited fails later.</summary>
    internal static void Abandon(Task running) =>
        running.ContinueWith(
            static ended => ended.Exception,
            CancellationToken.None,
            TaskContinuationOptions.OnlyOnFaulted | TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default
        );
}
