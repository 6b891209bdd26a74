using ClustermgrExporter.Tests.Explored;

namespace ClustermgrExporter.Tests.Alerting;

public sealed class HeartbeatTests
{
    [Fact]
    public async Task TheHeartbeatStopsAfterFiveMinutesWithoutAlertmanagerAndReturnsWithIt()
    {
        await using var deadMansSwitch = RawServer.Always(RawServer.Response(200, ""));
        var clock = new ManualClock();
        var alertmanager = new PretendedAlertmanager(clock);
        var log = new LoggerConfiguration().CreateLogger();
        var telemetry = new ExporterTelemetry(() => new ConfigState(true, clock.GetUtcNow(), 0), () => null);
        var registry = new ClusterRegistry(_ => throw new InvalidOperationException(), clock, log);
        await using var outbox = new AlertOutbox(
            new(registry, new(telemetry, clock), telemetry, new(), clock, log) { Connect = alertmanager.Connect },
            file: null
        );
        var config = new AlertingConfig
        {
            Alertmanagers = [new(new Uri("http://127.0.0.1:9093/"))],
            HeartbeatUrl = deadMansSwitch.Url,
        };
        await outbox.UseAsync(config, outbox.CreateSenders(config));
        var beats = "";

        for (var minute = 0; minute < 16; minute++)
        {
            alertmanager.IsDown = minute is >= 7 and < 14;
            var before = deadMansSwitch.Connections;
            for (var second = 0; second < 60; second += 10)
            {
                outbox.Send([], 0, (60 * minute) + second, clock.GetUtcNow());
                await Wait.UntilAsync(() => outbox.Idle.IsCompleted);
            }
            beats += deadMansSwitch.Connections - before;
        }

        Assert.Equal("1111111" + "1111100" + "11", beats);
    }
}
