namespace ClustermgrSimulator;

/// <summary>A clock that advances only on request. Timers fire in due order on the caller's thread, so code that awaits
/// only this clock runs to its next wait before <see cref="Advance"/> returns.</summary>
public sealed class ManualClock(DateTimeOffset start) : TimeProvider
{
    private readonly Lock _gate = new();
    private readonly PriorityQueue<ManualTimer, (long Due, long Order)> _due = new();
    private DateTimeOffset _now = start;
    private TimeSpan _set;
    private long _order;

    public ManualClock()
        : this(new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero)) { }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override DateTimeOffset GetUtcNow()
    {
        lock (_gate)
        {
            return _now + _set;
        }
    }

    public override long GetTimestamp()
    {
        lock (_gate)
        {
            return _now.UtcTicks;
        }
    }

    /// <summary>Shifts the wall clock forward or back. Timers and monotonic timestamps are not affected.</summary>
    public void Set(TimeSpan by)
    {
        lock (_gate)
        {
            _set += by;
        }
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new ManualTimer(this, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    public void Advance(TimeSpan by)
    {
        var end = new DateTimeOffset(GetTimestamp(), TimeSpan.Zero) + by;
        while (Step(end)) { }
        lock (_gate)
        {
            _now = end;
        }
    }

    public DateTimeOffset? NextDue
    {
        get
        {
            lock (_gate)
            {
                while (_due.TryPeek(out var timer, out var key))
                {
                    if (timer.Due == key)
                    {
                        return new DateTimeOffset(key.Due, TimeSpan.Zero);
                    }
                    _due.Dequeue(); // stale entry: the timer was changed or disposed
                }
                return null;
            }
        }
    }

    /// <summary>Advances to the next timer and fires it. Returns false if no timer is due by
    /// <paramref name="until"/>.</summary>
    public bool Step(DateTimeOffset until)
    {
        ManualTimer timer;
        lock (_gate)
        {
            if (NextDue is not { } due || due > until)
            {
                return false;
            }
            timer = _due.Dequeue();
            _now = due > _now ? due : _now;
            timer.Due = timer.Period > TimeSpan.Zero ? Enqueue(timer, timer.Period) : null;
        }
        timer.Fire();
        return true;
    }

    /// <summary>Runs an action once after a delay, unless the returned timer is disposed first.</summary>
    internal ITimer Schedule(TimeSpan after, Action action) =>
        CreateTimer(_ => action(), null, after, Timeout.InfiniteTimeSpan);

    private (long, long) Enqueue(ManualTimer timer, TimeSpan after)
    {
        var key = (_now.UtcTicks + after.Ticks, ++_order);
        _due.Enqueue(timer, key);
        return key;
    }

    private sealed class ManualTimer(ManualClock clock, TimerCallback callback, object? state) : ITimer
    {
        public (long Due, long Order)? Due { get; set; }

        public TimeSpan Period { get; private set; }

        public void Fire() => callback(state);

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (clock._gate)
            {
                Period = period;
                Due = dueTime < TimeSpan.Zero ? null : clock.Enqueue(this, dueTime);
            }
            return true;
        }

        public void Dispose() => Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
