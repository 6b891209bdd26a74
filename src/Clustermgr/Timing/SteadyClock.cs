namespace Clustermgr.Timing;

/// <summary>The clock for measuring ages. It starts at the wall-clock time and advances monotonically, so adjusting the
/// system clock does not change any age. Add <see cref="WallClockOffset"/> before displaying or exporting a
/// time.</summary>
public sealed class SteadyClock(TimeProvider time)
{
    /// <summary>Smaller changes of the offset are ignored: they come from reading two clocks one after the other, and
    /// would make every displayed time jitter.</summary>
    private static readonly TimeSpan MinAdjustment = TimeSpan.FromSeconds(1);

    private readonly DateTimeOffset _origin = time.GetUtcNow();
    private readonly long _began = time.GetTimestamp();
    private long _wallClockOffset;

    public DateTimeOffset Now => _origin + time.GetElapsedTime(_began);

    public Task DelayAsync(TimeSpan delay, CancellationToken ct) => Task.Delay(delay, time, ct);

    public CancellationTokenSource CreateDeadline(TimeSpan after) => new(after, time);

    /// <summary>How far the wall clock has drifted from this clock, through adjustments or system sleep.</summary>
    public TimeSpan WallClockOffset
    {
        get
        {
            var previous = Volatile.Read(ref _wallClockOffset);
            var current = (time.GetUtcNow() - Now).Ticks;
            if (Math.Abs(current - previous) < MinAdjustment.Ticks)
            {
                return TimeSpan.FromTicks(previous);
            }
            Volatile.Write(ref _wallClockOffset, current);
            return TimeSpan.FromTicks(current);
        }
    }
}
