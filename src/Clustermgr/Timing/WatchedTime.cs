namespace Clustermgr.Timing;

/// <summary>A clock that detects when its timers run late, as in a CPU-starved process. Timeouts and latencies measured
/// during such a period must not be blamed on the servers.</summary>
public sealed class WatchedTime : TimeProvider, IDisposable
{
    private static readonly TimeSpan Period = TimeSpan.FromMilliseconds(250);

    private static readonly TimeSpan Tolerance = TimeSpan.FromMilliseconds(200);

    private readonly TimeProvider _inner;
    private readonly ITimer _timer;
    private long _tickedAt;
    private long _lateAt = long.MinValue;

    /// <summary>The share of time that timers were late, averaged over about a minute.</summary>
    private double _lateShare;

    public WatchedTime(TimeProvider inner)
    {
        (_inner, _tickedAt) = (inner, inner.GetTimestamp());
        _timer = inner.CreateTimer(_ => Tick(), null, Period, Period);
    }

    public bool IsOverloaded => _lateShare > 0.1;

    public override long TimestampFrequency => _inner.TimestampFrequency;

    /// <summary>Whether timers ran late within the last <paramref name="span"/>. False for other clock types.</summary>
    public static bool WasLate(TimeProvider time, TimeSpan span) =>
        time is WatchedTime watched
        && (
            time.GetElapsedTime(watched._tickedAt) > Period + Tolerance
            || (watched._lateAt != long.MinValue && time.GetElapsedTime(watched._lateAt) <= span)
        );

    public override long GetTimestamp() => _inner.GetTimestamp();

    public override DateTimeOffset GetUtcNow() => _inner.GetUtcNow();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        _inner.CreateTimer(callback, state, dueTime, period);

    public void Dispose() => _timer.Dispose();

    private void Tick()
    {
        var (now, elapsed) = (GetTimestamp(), GetElapsedTime(_tickedAt));
        var isLate = elapsed > Period + Tolerance;
        _lateAt = isLate ? now : _lateAt;
        _tickedAt = now;
        _lateShare += ((isLate ? 1 : 0) - _lateShare) * Math.Min(1, elapsed.TotalMinutes);
    }
}
