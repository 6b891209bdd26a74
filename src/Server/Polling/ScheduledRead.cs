namespace ClustermgrExporter.Polling;

/// <summary>Rate-limits a read that costs the cluster a quorum round trip. The read runs at its interval, or earlier if
/// it is due.</summary>
/// <param name="first">The time between the first and the second read; at most the interval.</param>
/// <param name="slack">How early a tick may be and still count as on time.</param>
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
