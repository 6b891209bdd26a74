using ClustermgrExporter.Hosting;
using Microsoft.Extensions.Hosting.Systemd;

namespace ClustermgrExporter.Tests.Commands.Serve;

/// <summary>Tests notifications to systemd. Watchdog pings are sent only while polls make progress.</summary>
public sealed class ServiceNoticesTests
{
    [Theory]
    [InlineData("60000000", null, 60.0)]
    [InlineData("60000000", "7", 60.0)]
    [InlineData("60000000", "8", null)] // meant for another process
    [InlineData("0", null, null)]
    [InlineData("-1", null, null)]
    [InlineData("soon", null, null)]
    [InlineData("", null, null)]
    public void WatchdogIntervalIsUsedOnlyWhenValidAndMeantForThisProcess(
        string microseconds,
        string? process,
        double? seconds
    )
    {
        var environment = new Dictionary<string, string> { ["WATCHDOG_USEC"] = microseconds };
        if (process is not null)
        {
            environment["WATCHDOG_PID"] = process;
        }
        Assert.Equal(seconds, SystemdNotifications.Watchdog(environment, 7)?.TotalSeconds);
    }

    [Fact]
    public async Task NoNotificationsAreSentWhenNotRunningUnderSystemd()
    {
        var silent = new RecordingNotifier { IsEnabled = false };
        await using (var notices = Notices(silent, new FakeTimeProvider()))
        {
            notices.Ready(TimeSpan.FromSeconds(2), new PollWatchdog(() => [], new FakeTimeProvider()));
            Assert.True(await notices.ReloadAsync(() => Task.FromResult(true)));
            notices.Stopping();
        }
        Assert.Empty(silent.States);
    }

    [Fact]
    public async Task WatchdogPingsStopWhenPollsStallAndResumeWithThem()
    {
        var time = new FakeTimeProvider();
        var notifier = new RecordingNotifier();
        var at = DateTimeOffset.UnixEpoch;
        await using var notices = Notices(notifier, time);
        notices.Ready(TimeSpan.FromMinutes(4), new PollWatchdog(() => [(at, TimeSpan.FromSeconds(20))], time));
        Assert.Equal(["READY=1\nSTATUS=serving 1 cluster", "WATCHDOG=1"], notifier.States);

        // Pings stop after two minutes without a poll: three poll intervals, plus a minute for a busy machine.
        Minute(polled: true);
        Minute(polled: false);
        Minute(polled: false); // two minutes without a poll
        Assert.Equal(3, notifier.Pings);
        Minute(polled: false);
        Assert.Equal(3, notifier.Pings);
        Minute(polled: true);
        Assert.Equal(4, notifier.Pings);

        void Minute(bool polled)
        {
            at = polled ? at + TimeSpan.FromMinutes(1) : at;
            var before = notifier.Pings;
            time.Advance(TimeSpan.FromMinutes(1));
            SpinWait.SpinUntil(() => notifier.Pings > before, TimeSpan.FromMilliseconds(200));
        }
    }

    /// <summary>The failure is logged once. The reload still succeeds, and later pings are sent.</summary>
    [Fact]
    public async Task NotificationFailureIsLoggedOnceAndIsNotFatal()
    {
        var time = new FakeTimeProvider();
        var notifier = new RecordingNotifier { Gone = true };
        var warnings = new List<string>();
        await using var notices = new SystemdNotifications(notifier, () => "serving", warnings.Add, time);
        notices.Ready(TimeSpan.FromMinutes(4), new PollWatchdog(() => [], time));
        Assert.True(await notices.ReloadAsync(() => Task.FromResult(true)));
        Assert.Single(warnings);
        notifier.Gone = false;
        time.Advance(TimeSpan.FromMinutes(1));
        Assert.True(SpinWait.SpinUntil(() => notifier.Pings > 0, TimeSpan.FromSeconds(30)));
    }

    private static SystemdNotifications Notices(ISystemdNotifier notifier, TimeProvider time) =>
        new(notifier, () => "serving 1 cluster", _ => { }, time);

    [Fact]
    public void WatchdogIsHealthyWhenNoClusterIsConfigured()
    {
        var time = new FakeTimeProvider();
        var watch = new PollWatchdog(() => [], time);
        time.Advance(TimeSpan.FromDays(1));
        Assert.True(watch.CheckProgress());
    }

    /// <summary>A single cluster with stalled polls is reported by an alert, and is no reason to restart the
    /// exporter.</summary>
    [Fact]
    public void WatchdogIsHealthyWhileAtLeastOneClusterIsPolled()
    {
        var time = new FakeTimeProvider();
        var moves = DateTimeOffset.UnixEpoch;
        var watch = new PollWatchdog(
            () => [(DateTimeOffset.UnixEpoch, TimeSpan.FromSeconds(5)), (moves, TimeSpan.FromSeconds(5))],
            time
        );
        for (var i = 0; i < 10; i++)
        {
            time.Advance(TimeSpan.FromMinutes(5));
            moves += TimeSpan.FromSeconds(5);
            Assert.True(watch.CheckProgress());
        }
        time.Advance(TimeSpan.FromMinutes(5));
        Assert.False(watch.CheckProgress());
    }

    private sealed class RecordingNotifier : ISystemdNotifier
    {
        private readonly List<string> _states = [];

        public bool IsEnabled { get; init; } = true;

        public bool Gone { get; set; }

        public IReadOnlyList<string> States
        {
            get
            {
                lock (_states)
                {
                    return [.. _states];
                }
            }
        }

        public int Pings => States.Count(state => state == "WATCHDOG=1");

        public void Notify(ServiceState state)
        {
            if (Gone)
            {
                throw new SocketException((int)SocketError.ConnectionRefused);
            }
            lock (_states)
            {
                _states.Add(state.ToString());
            }
        }
    }
}
