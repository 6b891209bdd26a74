namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Tests the alert rules when Prometheus starts with empty storage.</summary>
public sealed class RestartedPrometheusTests
{
    /// <summary>Alerts that depend on recording rules about members and voters.</summary>
    private static readonly string[] RecordedAlerts =
    [
        "NoLeader",
        "QuorumLost",
        "NoQuorumMargin",
        "LeaderDisagreement",
        "TwoLeadersInOneTerm",
    ];

    public static TheoryData<string> Paging =>
        [
            .. Incidents
                .All.Where(incident =>
                    incident is { StepSeconds: <= 15, Watching: ExporterPlacement.Central, Also: null }
                    && incident.Raises.Intersect(RecordedAlerts).Any()
                )
                .Select(incident => incident.Name),
        ];

    /// <summary>A Prometheus that starts during an outage must still page, so no paging alert may depend on older
    /// data.</summary>
    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [MemberData(nameof(Paging))]
    public void PrometheusStartedDuringAnOutageStillPages(string name)
    {
        var incident = Incidents.Named(name);
        var whole = Matrix.Timeline(incident);
        foreach (
            var firing in whole
                .Firings.Where(firing => RecordedAlerts.Contains(firing.Alert))
                .DistinctBy(firing => firing.Alert)
        )
        {
            var alert = PromtoolRules.Shipped.All.Single(rule => rule.IsAlert && rule.Name == firing.Alert);
            var limit = alert.For + TimeSpan.FromMinutes(1);
            if (firing.To - firing.From < limit + alert.KeepFiringFor)
            {
                continue;
            }
            var anew = Matrix.Input(incident).From((int)(firing.From / whole.Step)).Evaluate(Matrix.Rules);

            Assert.True(
                anew.Firings.Any(other =>
                    // NoLeader may replace QuorumLost, because the voters are unknown without the leader's peer list.
                    (other.Alert == firing.Alert || (firing.Alert, other.Alert) is ("QuorumLost", "NoLeader"))
                    && other.Labels == firing.Labels
                    && other.From <= limit
                ),
                $"{firing} became\n{anew}"
            );
        }
    }

    /// <summary>Prometheus starts its groups in any order, so the pages can be evaluated before the base URL of their
    /// links is recorded.</summary>
    [Theory]
    [InlineData("ExporterAbsent", """clustermgr_exporter_build_info{job="j",instance="e"}""")]
    [InlineData("DiskBroken", """clustermgr_condition{job="j",instance="e",cluster="prod",condition="disk_broken"}""")]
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
