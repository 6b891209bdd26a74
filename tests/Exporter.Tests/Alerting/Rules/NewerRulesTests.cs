namespace ClustermgrExporter.Tests.Alerting.Rules;

/// <summary>Tests a rules file that is newer than the exporter, as after a rollback.</summary>
public sealed class NewerRulesTests
{
    /// <summary>A part of the rule QuorumDown.</summary>
    private const string Anchor = """last_over_time(clustermgr_page{page="quorum_down"}[5m]) == 0""";

    [Theory]
    [InlineData(Anchor, $"{Anchor} or clustermgr_future")]
    [InlineData("clustermgr_exporter_url_info)", "clustermgr_exporter_future or clustermgr_exporter_url_info)")]
    [InlineData("clustermgr_exporter_url_info)", "clustermgr_exporter_url_info or clustermgr_exporter_future)")]
    public void UnknownSeriesInARuleCausesAWarningAndEvaluatesAsEmpty(string old, string edited)
    {
        var (rules, problems) = SiteRules.Parse(Edit(old, edited));

        Assert.Equal(BuiltInRules.LoadShipped().All.Length, rules.All.Count(rule => !BuiltInRules.IsWatchdog(rule)));
        Assert.Contains("_future", Assert.Single(problems.Warnings), StringComparison.Ordinal);
        var polled = ClusterDiagram.Cluster("1L 2x 3x");
        var result = OneOffCheck.Evaluate(rules, new(polled.Snapshot, polled.Memory with { IsOneOffCheck = true }));
        Assert.Contains("QuorumDown", result.Alerts.Select(alert => alert.Name));
        Assert.Equal("", result.Failure);
    }

    [Theory]
    [InlineData("clustermgr_future", true)]
    [InlineData("future(clustermgr_up)", false)]
    [InlineData("sum(clustermgr_up)", false)]
    public void HealthIsUnknownAndTheWatchdogStopsWhenShippedAlertsCannotBeEvaluated(string added, bool works)
    {
        var text = Edit(Anchor, $"{Anchor} or {added}");
        var clock = new ManualClock();
        using var cluster = new SimulatedCluster(new(), clock);
        var config = new ExporterConfig
        {
            Clusters = [StatusCliFixture.Config(cluster)],
            Rules = new("site.yaml", text),
        };
        var alertmanager = new FakeAlertmanager(clock);
        using var exporter = new ExploredExporter(config, cluster, clock, folder: null, alertmanager);
        for (var i = 0; i < 12; i++)
        {
            clock.Advance(TimeSpan.FromSeconds(5));
            exporter.Settle();
        }

        Assert.Equal(works ? VerdictKind.Healthy : VerdictKind.Unknown, exporter.Page.Verdict.Kind);
        Assert.Equal(works, alertmanager.HasWatchdog);
    }

    private static string Edit(string old, string edited)
    {
        var text = AlertFiles.RulesWithWatchdog;
        Assert.Contains(old, text, StringComparison.Ordinal);
        return text.Replace(old, edited, StringComparison.Ordinal);
    }
}
