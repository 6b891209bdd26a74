namespace ClustermgrExporter.Polling;

/// <summary>A read that costs the cluster a quorum round. It runs at its interval, or earlier if needed.</summary>
/// <param name="first">From the start of the first read to that of the second; at most the interval.</param>
/// <param name="slack">A tick that is early by at most this much is on time.</param>
internal sealed class ScheduledRead(RepeatedRead read, TimeSpan first, TimeSpan slack, TimeProvider time)
{
    private TimeSpan _wait = first;
    private long? _began;
    private bool _succeeded;
    private int _early;

    public async Task TickAsync(CancellationToken ct)
    {
        var early = _began is { } began && time.GetElapsedTime(began) < _wait - slack;
        if (early && !read.IsDue(_succeeded, _early))
        {
            return;
        }
        _early = early ? _early + 1 : 0;
        if (_began is not null)
        {
            _wait = read.Interval;
        }
        _began = time.GetTimestamp();
        _succeeded = await read.ReadAsync(ct);
    }
}
