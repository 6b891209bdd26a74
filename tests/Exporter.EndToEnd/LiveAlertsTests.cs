namespace ClustermgrExporter.EndToEnd;

/// <summary>Tests the path from a fault to a page with real programs: the exporter, Prometheus with the shipped rules
/// and intervals, and Alertmanager with the shipped routes. Prints the time from each fault to its
/// notification.</summary>
public sealed class LiveAlertsTests(LiveIncidents incidents) : IClassFixture<LiveIncidents>
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task LostQuorumPagesOnceAndResolves()
    {
        AlertChain.Need();

        var incident = await incidents.QuorumLost.WaitAsync(Ct);

        incidents.AssertPagedOnceFor(incident, "quorum lost, 2 of 3 members are down");
        Assert.EndsWith(
            "/runbooks.md?cluster=demo-2#clustermgrquorumdown",
            await OpenAsync("runbook_url"),
            StringComparison.Ordinal
        );
        Assert.EndsWith("/?cluster=demo-2", await OpenAsync("dashboard_url"), StringComparison.Ordinal);

        async Task<string> OpenAsync(string annotation)
        {
            var url = incident.Page.Alerts[0].Annotations[annotation];
            using var client = new HttpClient();
            using var response = await client.GetAsync(url, Ct);
            Assert.True(response.IsSuccessStatusCode, url);
            return url;
        }
    }

    [Fact]
    public async Task NoLeaderPagesOnceWhenAllMembersArePartitioned()
    {
        AlertChain.Need();

        var incident = await incidents.NoLeader.WaitAsync(Ct);

        incidents.AssertPagedOnceFor(incident, "no leader");
    }

    [Fact]
    public async Task ClusterPagesOnceWhenAllMembersAreDown()
    {
        AlertChain.Need();

        var incident = await incidents.Blind.WaitAsync(Ct);

        incidents.AssertPagedOnceFor(incident, "no member answers");
    }

    [Fact]
    public async Task NormalLeaderFailoverDoesNotPage()
    {
        AlertChain.Need();
        await incidents.AllEndedAsync().WaitAsync(Ct);

        Console.WriteLine(
            $"{LiveIncidents.Failover}: a failover; Prometheus: "
                + $"{await incidents.Chain.GetTimelineAsync(LiveIncidents.Failover, incidents.Fault, Ct)}"
        );
        Assert.NotEqual(
            incidents.Killed,
            await incidents.Chain.Prometheus.ValueAsync(
                $"max(clustermgr_raft_leader_node_id{{cluster=\"{LiveIncidents.Failover}\"}} > 0)",
                Ct
            )
        );
        Assert.Empty(incidents.Chain.Receiver.Of(AlertChain.Pages, LiveIncidents.Failover));
    }

    [Fact]
    public async Task HealthyClusterFiresNoAlerts()
    {
        AlertChain.Need();
        await incidents.AllEndedAsync().WaitAsync(Ct);

        Assert.DoesNotContain(incidents.Chain.Receiver.All, notification =>
            notification.Alerts.Any(alert => alert.Labels["cluster"] == LiveIncidents.Healthy)
        );
        Assert.Empty(
            await incidents.Chain.Prometheus.QueryAsync(
                $"last_over_time(ALERTS{{cluster=\"{LiveIncidents.Healthy}\",alertstate=\"firing\"}}[1h])",
                Ct
            )
        );
    }

    [Fact]
    public async Task WatchdogAlertIsSentRepeatedlyAndOnlyToItsOwnReceiver()
    {
        AlertChain.Need();
        await incidents.AllEndedAsync().WaitAsync(Ct);

        var heard = incidents
            .Chain.Receiver.All.Where(notification => notification.Receiver == AlertChain.Watchdog)
            .ToList();
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"the watchdog was heard at "
                    + $"{string.Join(", ", heard.Select(ping => $"{(ping.At - incidents.Fault).TotalSeconds:0}"))} s"
            )
        );
        Assert.True(heard.Count > 1);
        Assert.All(heard, notification => Assert.Equal(["Watchdog"], notification.FiringAlerts));
        Assert.DoesNotContain(incidents.Chain.Receiver.All, notification =>
            notification.Receiver != AlertChain.Watchdog && notification.Has("Watchdog")
        );
    }

    [Fact]
    public async Task NoRuleOrTemplateFailsDuringTheIncidents()
    {
        AlertChain.Need();
        await incidents.AllEndedAsync().WaitAsync(Ct);

        Assert.NotEmpty(incidents.Chain.Receiver.All);
        await RuleHealth.AssertAsync(incidents.Chain, Ct);
    }
}
