using System.Collections.Concurrent;

namespace ClustermgrExporter.Tests.Support;

/// <summary>The time of a command. It passes only while the command waits for a timer. So a command that continues on
/// the thread pool, as after a cancellation, ends at the same simulated time in each run.</summary>
internal sealed class CommandTime(ManualClock clock) : TimeProvider
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(0.1);

    private static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<CommandTimer, bool> _armed = [];

    public override long TimestampFrequency => clock.TimestampFrequency;

    public override DateTimeOffset GetUtcNow() => clock.GetUtcNow();

    public override long GetTimestamp() => clock.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new CommandTimer(_armed, clock, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    public T RunToEnd<T>(Task<T> command)
    {
        var began = GetTimestamp();
        while (
            SpinWait.SpinUntil(() => command.IsCompleted || !_armed.IsEmpty, MaxDuration)
            && !command.IsCompleted
            && GetElapsedTime(began) < MaxDuration
        )
        {
            clock.Advance(Step);
        }
        Assert.True(command.IsCompleted, "the command does not end");
        return command.GetAwaiter().GetResult();
    }

    /// <summary>Commands use no periodic timers.</summary>
    private sealed class CommandTimer : ITimer
    {
        private readonly ConcurrentDictionary<CommandTimer, bool> _armed;
        private readonly ITimer _timer;

        public CommandTimer(ConcurrentDictionary<CommandTimer, bool> armed, ManualClock clock, Action fire)
        {
            _armed = armed;
            _timer = clock.Schedule(Timeout.InfiniteTimeSpan, () =>
            {
                armed.TryRemove(this, out _);
                fire();
            });
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            _ = dueTime == Timeout.InfiniteTimeSpan ? _armed.TryRemove(this, out _) : _armed.TryAdd(this, true);
            return _timer.Change(dueTime, period);
        }

        public void Dispose()
        {
            _armed.TryRemove(this, out _);
            _timer.Dispose();
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
