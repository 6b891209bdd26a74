namespace ClustermgrExporter.Tests.Alerting.Sending;

public sealed class HeartbeatTests
{
    [Fact]
    public async Task TheHeartbeatStopsAfterFiveMinutesWithoutAlertmanagerAndReturnsWithIt()
    {
        using var deadMansSwitch = new StubServer();
        var clock = new ManualClock();
        var alertmanager = new FakeAlertmanager(clock);
        var exporter = new TestExporter(clock) { ConnectAlertmanager = alertmanager.Connect };
        await using var outbox = new AlertOutbox(exporter.AlertingServices, file: null);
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
            var before = deadMansSwitch.Requests.Count;
            for (var second = 0; second < 60; second += 10)
            {
                outbox.Send([], 0, (60 * minute) + second, clock.GetUtcNow());
                await Wait.UntilAsync(() => outbox.Idle.IsCompleted);
            }
            beats += deadMansSwitch.Requests.Count - before;
        }

        Assert.Equal("1111111" + "1111100" + "11", beats);
    }
}
