namespace ClustermgrExporter.Tests.Polling;

/// <summary>A sidecar replaces its poller when it finds its members, seconds after its start.</summary>
public sealed class ReloadedTestPageTests
{
    [Fact]
    public async Task ATestPageThatIsRaisedWhileThePollerIsReplacedIsKept()
    {
        var clock = new ObservedClock();
        var registry = new TestExporter(clock, _ => new ScriptedMembers(clock.Inner)).Registry;
        await registry.ApplyAsync(new() { Clusters = [PollingFixture.Cluster("prod", "abc")] });
        var request = new Thread(() => registry.TryChange("prod", poller => poller.RaiseTestPage("0a1b")));
        // The new poller creates its timers after it has copied the state of the old one.
        clock.BeforeNextTimer = () =>
        {
            request.Start();
            SpinWait.SpinUntil(() =>
                !request.IsAlive || request.ThreadState.HasFlag(System.Threading.ThreadState.WaitSleepJoin)
            );
        };

        await registry.ApplyAsync(new() { Clusters = [PollingFixture.Cluster("prod", "abcd")] });
        request.Join();

        Assert.Equal("0a1b", registry.Clusters.Single().Publication.Snapshot.TestPage?.Subject);
        await registry.StopAsync();
    }

    private sealed class ObservedClock : TimeProvider
    {
        public ManualClock Inner { get; } = new();

        public Action? BeforeNextTimer { get; set; }

        public override long TimestampFrequency => Inner.TimestampFrequency;

        public override long GetTimestamp() => Inner.GetTimestamp();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            BeforeNextTimer?.Invoke();
            BeforeNextTimer = null;
            return Inner.CreateTimer(callback, state, dueTime, period);
        }
    }
}
