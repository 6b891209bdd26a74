namespace ClustermgrExporter.Tests.Polling;

/// <summary>How often the exporter probes blobnodes and schedulers.</summary>
public sealed class ProbeCadenceTests
{
    [Theory]
    [InlineData(5, 10, 15 * 40)] // per host: a probe every 10 s, disk metrics every 30 s
    [InlineData(100, 10, 30 * 300)] // capped at 20 probes and 10 metrics requests a second
    [InlineData(5, 0, 0)]
    public void ProbeRateOfHealthyBlobnodesFollowsTheIntervalUpToALimit(
        int hostsPerIdc,
        int intervalSeconds,
        int expected
    )
    {
        var clock = new ManualClock();
        using var cluster = new SimulatedCluster(new() { BlobnodesPerIdc = hostsPerIdc, DisksPerBlobnode = 1 }, clock);
        using var counter = new ProbeCounter(new SimulatorHandler([cluster], clock));
        var config = new ExporterConfig
        {
            ProbeInterval = TimeSpan.FromSeconds(intervalSeconds),
            Clusters =
            [
                new()
                {
                    Name = "prod",
                    Members =
                    [
                        .. cluster.Members.Select(member => new MemberConfig(
                            member.HttpHost,
                            new($"http://{member.HttpHost}")
                        )),
                    ],
                },
            ],
        };
        var exporter = new SimulatedExporter("exporter", config, () => counter, clock);
        clock.Advance(TimeSpan.FromMinutes(1));
        counter.Probes = 0;

        clock.Advance(TimeSpan.FromMinutes(5));

        Assert.InRange(counter.Probes, expected * 0.95, expected * 1.01);
        exporter.Stop();
    }

    private sealed class ProbeCounter(HttpMessageHandler cluster) : DelegatingHandler(cluster)
    {
        public int Probes { get; set; }

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            Probes += request.RequestUri!.Port == 8889 ? 1 : 0;
            return base.SendAsync(request, cancellationToken);
        }
    }

    [Fact]
    public void SchedulerHungAtStartupIsProbedAgainOnceItServesItsStats()
    {
        var clock = new ManualClock();
        using var cluster = new SimulatedCluster(new() { SchedulersRun = true }, clock);
        SimulatorCommands.Execute(cluster, "process SCHEDULER hung z0");
        SimulatorCommands.Execute(cluster, "service SCHEDULER off z1");
        var polled = new PollingFixture(transport: _ => new SimulatorHandler([cluster], clock), clock: clock)
        {
            Config = new() { Clusters = [StatusCliFixture.Config(cluster)] },
        }.Start();
        polled.Run(230);

        SimulatorCommands.Execute(cluster, "process SCHEDULER none z0");
        polled.Run(180);

        Assert.Equal(ProbeOutcome.Answers, polled.Analysis.Snapshot.Hosts.Find("http://10.2.0.1:9800")!.Probes.Verdict);
    }
}
