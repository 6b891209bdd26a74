namespace ClustermgrExporter.Tests.Access;

public sealed class RestartedAccessTests
{
    [Fact]
    public void RemediationClearsBeforeTheNextCanaryRunOnceAccessIsRestarted()
    {
        var clock = new ManualClock();
        using var cluster = new SimulatedCluster(new(), clock);
        var canary = new CanaryConfig
        {
            Access = [new(cluster.GetAccessServices()[0])],
            Interval = TimeSpan.FromMinutes(1),
        };
        var polled = new PollingFixture(transport: _ => new SimulatorHandler([cluster], clock), clock: clock)
        {
            Config = new() { Clusters = [StatusCliFixture.Config(cluster) with { Canary = canary }] },
        }.Start();
        polled.Run(300);
        SimulatorCommands.Execute(cluster, "service ACCESS off");
        polled.Run(305);
        Assert.Equal("access_fails", Assert.Single(polled.Analysis.Incidents).Cause.Name);

        SimulatorCommands.Execute(cluster, "service ACCESS on");
        polled.Run(15);

        Assert.DoesNotContain(polled.Analysis.Incidents.SelectMany(incident => incident.Remediation), step =>
            step.Action != RemediationAction.Wait
        );
    }
}
