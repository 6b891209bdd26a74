namespace ClustermgrExporter.Tests.Alerting;

/// <summary>An exporter whose rule evaluation has stopped must not appear healthy.</summary>
public sealed class RuleMonitorTests : IDisposable
{
    private readonly PooledTime _time = new();
    private readonly RecordedLog _log = new();
    private readonly ManualResetEventSlim _isFree = new(true);
    private string _fault = "";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _isFree.Dispose();

    [Fact]
    public async Task HeartbeatStopsAndTheReasonIsReportedWhileRuleEvaluationFailsOrIsHung()
    {
        using var receiver = new StubServer();
        var config = new ExporterConfig { Clusters = [] };
        var exporter = new TestExporter(_time) { Log = _log.Logger, ReadConfig = ReadConfig };
        var telemetry = exporter.Telemetry;
        using var monitor = new RuleMonitor(config, exporter.AlertingServices, null);
        await monitor.Prepare(config, new AlertingConfig { Alertmanagers = [], HeartbeatUrl = receiver.Url })();
        _fault = "no state";
        await monitor.StartAsync(Ct);

        await AdvanceUntilAsync(() => !_log.Lines.IsEmpty);
        Assert.Equal("no state", telemetry.Alerting.Failure);
        Assert.Empty(receiver.Requests);
        Assert.Contains("internal error", Assert.Single(_log.Lines), StringComparison.Ordinal);

        _fault = "";
        await AdvanceUntilAsync(() => telemetry.Alerting.Failure.Length == 0 && !receiver.Requests.IsEmpty);

        // Suspending the whole machine makes all overdue timers fire at once, which must not count as a hung
        // evaluation.
        _isFree.Reset();
        _time.Suspend(TimeSpan.FromMinutes(10));
        await Task.Delay(50, Ct);
        _isFree.Set();
        Assert.DoesNotContain(_log.Lines, line => line.Contains("not evaluated any more", StringComparison.Ordinal));

        _isFree.Reset();
        try
        {
            await AdvanceUntilAsync(() => telemetry.Alerting.Failure == "no evaluation has completed for 3 min");
            await AdvanceUntilAsync(() =>
                _log.Lines[^1].Contains("alert evaluation is stalled", StringComparison.Ordinal)
            );
            var before = receiver.Requests.Count;
            _time.Advance(TimeSpan.FromMinutes(10));
            Assert.Equal(before, receiver.Requests.Count);
        }
        finally
        {
            _isFree.Set();
        }
    }

    private ConfigState ReadConfig()
    {
        _isFree.Wait(Ct);
        return _fault.Length == 0
            ? new ConfigState(true, AlertHarness.Start, 0)
            : throw new InvalidOperationException(_fault);
    }

    /// <summary>Runs timer callbacks on the thread pool, like the system clock, so that a hung callback does not block
    /// the test.</summary>
    private sealed class PooledTime() : FakeTimeProvider(AlertHarness.Start)
    {
        private long? _now;

        public override long GetTimestamp() => _now ?? base.GetTimestamp();

        /// <summary>Simulates a suspended machine: the time jumps first, and then the overdue timers fire.</summary>
        public void Suspend(TimeSpan time)
        {
            _now = GetTimestamp() + (long)(time.TotalSeconds * TimestampFrequency);
            Advance(time);
            _now = null;
        }

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(given => ThreadPool.QueueUserWorkItem(_ => callback(given)), state, dueTime, period);
    }

    private Task AdvanceUntilAsync(Func<bool> holds) =>
        Wait.UntilAsync(holds, () => _time.Advance(TimeSpan.FromSeconds(1)));
}
