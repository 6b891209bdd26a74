namespace Clustermgr.Client;

/// <summary>The deadline of a request: connect, headers and body together.</summary>
public static class Deadline
{
    /// <summary>A request times out only after this long without a late timer.</summary>
    private static readonly TimeSpan QuietPeriod = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan MaxExtension = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Ends a request at its deadline, whether or not the transport observes cancellation. A lock of the runtime's
    /// connection pool that is never released was seen about once in 3,000 first connections on a busy machine; it
    /// would block a poll forever.
    /// </summary>
    /// <param name="request">Sends the request and reads the body. It may go on after the deadline, so it owns what it
    /// uses.</param>
    /// <exception cref="TimeoutException">The deadline has passed.</exception>
    /// <exception cref="OperationCanceledException">The caller gave up.</exception>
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
                    // The response may be waiting for this process.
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

    /// <summary>Observes a later exception of a task that nobody may await, which would be reported as
    /// unobserved.</summary>
    internal static void Abandon(Task running) =>
        running.ContinueWith(
            static ended => ended.Exception,
            CancellationToken.None,
            TaskContinuationOptions.OnlyOnFaulted | TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default
        );
}
