namespace Clustermgr.Admin;

internal static class ChangeWatcher
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(0.5);

    private static readonly TimeSpan MinPollTime = TimeSpan.FromSeconds(1);

    public static async Task<Observation> WaitForChangeAsync(
        Func<CancellationToken, Task<Observation>> verify,
        TimeSpan atMost,
        TimeProvider time,
        CancellationToken ct
    )
    {
        var started = time.GetTimestamp();
        var observed = new Observation(false, "no member has answered");
        // Allow a minimum time, because one verification queries several members in sequence.
        using var timeout = new CancellationTokenSource(atMost > MinPollTime ? atMost : MinPollTime, time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        try
        {
            while (true)
            {
                observed = await verify(stop.Token);
                if (observed.Reached || time.GetElapsedTime(started) + PollInterval >= atMost)
                {
                    return observed;
                }
                await Task.Delay(PollInterval, time, stop.Token);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return observed;
        }
    }
}
