namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Tests the alert rules when Prometheus starts with empty storage.</summary>
public sealed class RestartedPrometheusTests
{
    public static TheoryData<string> Paging =>
        [
            .. from incident in Incidents.All
            where incident is { StepSeconds: <= 15, Watching: ExporterPlacement.Central, Also: null }
            where incident.Pages.Intersect(["QuorumDown", "MemberFault", "DataAtRisk"]).Any()
            select incident.Name,
        ];

    /// <summary>A Prometheus that starts during an outage must still page, so no page that the exporter decides may
    /// depend on older data.</summary>
    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [MemberData(nameof(Paging))]
    public void PrometheusStartedDuringAnOutageStillPages(string name)
    {
        var incident = Incidents.Named(name);
        var whole = Matrix.Timeline(incident);
        foreach (var page in whole.Pages.Where(page => Enum.TryParse<PageKind>(page.Alert, out _)))
        {
            var anew = Matrix.Alone(incident).From((int)(page.From / whole.Step)).Evaluate(Matrix.Rules);

            Assert.Contains(page with { From = default, To = page.To - page.From }, anew.Pages);
        }
    }

    /// <summary>Prometheus starts its groups in any order, so the pages can be evaluated before the base URL of their
    /// links is recorded.</summary>
    [Theory]
    [InlineData("ExporterAbsent", """clustermgr_other{job="j",instance="e"}""")]
    [InlineData("DiskBroken", """clustermgr_page{job="j",instance="e",cluster="prod",page="disk_broken"}""")]
    public async Task PageRendersWithoutTheBaseUrl(string alert, string series)
    {
        var input = new InputSeries(TimeSpan.FromMinutes(1));
        for (var i = 0; i <= 6; i++)
        {
            input.Add(new Dictionary<string, string> { [series] = "1" });
        }

        var (_, output) = await new PromtoolRules(
            PromtoolRules.Shipped.All.RemoveAll(rule => rule.Name == "clustermgr:url")
        ).TestAsync(
            input,
            TestContext.Current.CancellationToken,
            "  alert_rule_test:",
            $"  - {{eval_time: 6m, alertname: {AlertTimeline.Prefix}{alert}}}"
        );

        Assert.Contains("runbook_url=\"/runbooks.md", output, StringComparison.Ordinal);
    }
}
