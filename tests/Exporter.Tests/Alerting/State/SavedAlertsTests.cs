using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Tests.Alerting.State;

public sealed class SavedAlertsTests
{
    /// <summary>The "unwatched" series has a cluster label but belongs to the exporter, because the cluster is no
    /// longer configured.</summary>
    [Fact]
    public void ExporterSeriesWithAClusterLabelAreRestoredToTheExporterEvaluator()
    {
        var labels = new Dictionary<string, string> { ["cluster"] = "prod" };
        var saved = new SavedAlerts(Version: 1, AlertHarness.Start, Sends: true, Alerts: [])
        {
            Past =
            [
                new(
                    "clustermgr_exporter_cluster_unwatched_timestamp_seconds",
                    labels,
                    [
                        [60, 0, 1],
                    ]
                ),
                new(
                    "clustermgr_up",
                    labels,
                    [
                        [60, 0, 1],
                    ]
                ),
            ],
        };
        var asked = new List<string>();

        saved.Restore(
            BuiltInRules.LoadShipped(),
            new SampleTimes(),
            name =>
            {
                asked.Add(name);
                return null;
            },
            interval: 10,
            now: 1000,
            AlertHarness.Start
        );

        Assert.Equal(["", "prod"], asked);
    }
}
