namespace ClustermgrExporter.Scenarios.Explored;

public sealed class RemovedClusterTests
{
    private readonly ManualClock _clock = new();

    [Fact]
    public void AlertsOfARemovedClusterResolveInAlertmanagerWithinAMinute()
    {
        using var cluster = new SimulatedCluster(new SimulatorOptions { FirstLeader = 1 }, _clock);
        var alertmanager = new FakeAlertmanager(_clock);
        var config = new ExporterConfig { Clusters = [StatusCliFixture.Config(cluster, "prod")] };
        using var exporter = new ExploredExporter(config, cluster, _clock, folder: null, alertmanager);
        cluster.Kill(2);
        cluster.Kill(3);
        Advance(120);
        Assert.Contains(alertmanager.Firing, IsAlert("QuorumDown"));

        exporter.Reload(config with { Clusters = [] });
        Advance(60);

        Assert.DoesNotContain(alertmanager.Firing, IsAlert("QuorumDown"));
        Assert.Empty(exporter.Errors);

        void Advance(int seconds)
        {
            for (var i = 0; i < seconds; i += 5)
            {
                _clock.Advance(TimeSpan.FromSeconds(5));
                exporter.Settle();
            }
        }

        static Predicate<string> IsAlert(string alert) => held => held.Contains(alert, StringComparison.Ordinal);
    }
}
