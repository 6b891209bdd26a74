using Clustermgr.Timing;

namespace ClustermgrExporter.Tests.Polling;

/// <summary>An exporter that is starved of CPU does not blame the servers.</summary>
public sealed class OverloadTests
{
    private readonly StarvedClock _clock = new();

    [Theory]
    [InlineData(0, false)]
    [InlineData(1, true)]
    public void OverloadIsReportedOnlyWhileTimersRunLate(int lateSeconds, bool isOverloaded)
    {
        using var time = new WatchedTime(_clock);

        _clock.Run(ticks: 40, lateSeconds);
        Assert.Equal(isOverloaded, time.IsOverloaded);

        _clock.Run(ticks: 800, lateSeconds: 0);
        Assert.False(time.IsOverloaded);
    }

    [Fact]
    public async Task ARequestTimesOutOnlyAfterTimersArePunctualAgain()
    {
        using var time = new WatchedTime(_clock);
        var unanswered = new TaskCompletionSource<int>();
        var request = Deadline.RunAsync(
            _ => unanswered.Task,
            TimeSpan.FromSeconds(3),
            time,
            TestContext.Current.CancellationToken
        );

        _clock.Run(ticks: 24, lateSeconds: 1);
        Assert.False(request.IsCompleted);

        _clock.Run(ticks: 24, lateSeconds: 0);
        await Assert.ThrowsAsync<TimeoutException>(() => request);
    }

    private sealed class StarvedClock : TimeProvider
    {
        private readonly ManualClock _timers = new();
        private long _lag;

        public override long TimestampFrequency => _timers.TimestampFrequency;

        public override long GetTimestamp() => _timers.GetTimestamp() + _lag;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            _timers.CreateTimer(callback, state, dueTime, period);

        /// <summary>Advances the timers in steps of 250 ms, each of which takes longer by the given time.</summary>
        public void Run(int ticks, int lateSeconds)
        {
            for (var tick = 0; tick < ticks; tick++)
            {
                _lag += lateSeconds * TimestampFrequency;
                _timers.Advance(TimeSpan.FromMilliseconds(250));
            }
        }
    }
}
