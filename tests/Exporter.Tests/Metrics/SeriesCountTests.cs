namespace ClustermgrExporter.Tests.Metrics;

/// <summary>Limits the number of series that one cluster adds to Prometheus.</summary>
public sealed class SeriesCountTests
{
    /// <summary>The limit that docs/limits.md gives. The goal is 330.</summary>
    private const int Most = 343;

    [Fact]
    public void AHealthyClusterOfThreeHasAtMost343Series()
    {
        var clock = new ManualClock();
        using var simulated = new SimulatedCluster(new SimulatorOptions(), clock);
        var polled = new PollingFixture(transport: _ => new SimulatorHandler([simulated], clock), clock: clock)
        {
            Config = new ExporterConfig { Clusters = [StatusCliFixture.Config(simulated, "prod")] },
        };
        polled.Start().Run(seconds: 600);

        var page = ExpositionParser.Parse(polled.Page, MetricsFormat.Text004);

        // Confirm that every kind of request has succeeded, so that the count is complete.
        foreach (
            var name in (string[])
                [
                    "clustermgr_raft_peer_state",
                    "clustermgr_task_switch",
                    "clustermgr_disk_info_truncated",
                    "clustermgr_service_instances",
                ]
        )
        {
            Assert.NotEmpty(page.All(name));
        }
        Assert.InRange(page.Samples.Count(), 100, Most);
    }

    /// <summary>Most scheduler series describe the stages of five tasks.</summary>
    [Fact]
    public void RespondingSchedulerAddsAtMost32Series()
    {
        Assert.InRange(Count(scheduler: true) - Count(scheduler: false), 20, 32);

        static int Count(bool scheduler)
        {
            var clock = new ManualClock();
            using var simulated = new SimulatedCluster(new SimulatorOptions { SchedulersRun = scheduler }, clock);
            var polled = new PollingFixture(transport: _ => new SimulatorHandler([simulated], clock), clock: clock)
            {
                Config = new ExporterConfig { Clusters = [StatusCliFixture.Config(simulated, "prod")] },
            };
            polled.Start().Run(seconds: 120);
            return ExpositionParser.Parse(polled.Page, MetricsFormat.Text004).Samples.Count();
        }
    }
}
