namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>What the exporter says after a power cut, and after a cure.</summary>
public sealed class WordsTests
{
    private const string AllBlobnodesStop = "host z0 off; 120 host z1 off; 120 host z2 off";

    private readonly SortedDictionary<int, ClusterAnalysis> _seen = [];

    [Fact]
    public void BlobnodesThatAllRefuseAfterTheQuorumIsBackAreNamedAtOnce()
    {
        Play(195, $"0 traffic 10; 120 {AllBlobnodesStop}; 120 kill 1 2 3; 150 start 1 2 3");

        var incident = _seen[180].Incidents[0];
        Assert.EndsWith("no blobnode answers", incident.Title, StringComparison.Ordinal);
        Assert.Matches("^Start the blobnodes .* If they run, check the firewall", $"{incident.Remediation[0]}");
    }

    [Fact]
    public void ANewFirewallIsNoIncidentAndPagesNobody()
    {
        Play(420, "0 traffic 10; 120 firewall reject");

        Assert.All(_seen.Values, analysis =>
            Assert.Empty(analysis.Paging.Open.Where(page => page.Key.Kind == PageKind.HostsDown))
        );
        Assert.DoesNotContain(_seen.Values.SelectMany(analysis => analysis.Incidents), incident =>
            incident.Title.Contains("blobnodes", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void ThePageOfDeadAccessServicesAgreesWithItsNameAndWaitsForTheQuorum()
    {
        Play(300, "0 traffic 10; 60 kill 2 3; 60 service ACCESS off");

        var pages = _seen[300]
            .Paging.Open.Where(page => page.Key.Kind == PageKind.AllClientsFail && !page.Key.IsAboutImpact)
            .ToList();
        Assert.Equal(3, pages.Count);
        Assert.All(pages, page =>
            Assert.StartsWith("No client can write or read: ", page.Title, StringComparison.Ordinal)
        );
        Assert.All(pages, page =>
            Assert.StartsWith("Wait: the quorum must be back first.", page.Advice, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void OneDeadAccessServiceIsRestartedAtOnceWhileThereIsAQuorum()
    {
        Play(180, "0 traffic 10; 60 service ACCESS off z1");

        var page = Assert.Single(_seen[180].Paging.Open);
        Assert.Equal(PageKind.SomeClientsFail, page.Key.Kind);
        Assert.StartsWith("Restart the access service", page.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void AfterACureRequestsHaveRecoveredAndThePageKeepsItsLastAction()
    {
        Play(
            330,
            "0 traffic 10; 0+3*110 requests; 60 remove 3; 60 kill 3; 70 voter 4; 70 start 4; 75 exporters watch 1 2 4; 240 kill 4; 243 start 4"
        );

        var analysis = _seen[300];
        Assert.Equal(ClientCan.Sometimes, analysis.Clients.ForViews.Writes!.Answer);
        Assert.StartsWith("recovered for now: ", analysis.Clients.ForViews.Writes.Describe(), StringComparison.Ordinal);
        Assert.StartsWith("Requests have recovered", analysis.Incidents[0].Title, StringComparison.Ordinal);
        Assert.EndsWith(
            "If it returns: Restart clustermgr on 10.0.0.4:9998.",
            PageText.Create(Assert.Single(analysis.Paging.Open), analysis.Snapshot).Advice,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(
        "off",
        "Checked: members, blobnodes, proxies, disk I/O. Not checked: the network of the access services."
    )]
    [InlineData(
        "reject",
        "Checked: members. Not checked: blobnodes, proxies, disk I/O, the network of the access services."
    )]
    public void AnUnknownCauseSaysWhatWasCheckedAndWhatWasNot(string firewall, string advice)
    {
        Play(420, $"0 firewall {firewall}; 0 traffic 10; 330 failures 50");

        var incident = _seen[420].Incidents[0];
        Assert.Equal("cause_unknown", incident.Cause.Name);
        Assert.StartsWith(advice, $"{incident.Remediation[0]}", StringComparison.Ordinal);
    }

    [Fact]
    public void EveryAnswerWithAnObstacleHasAReason()
    {
        Play(300, "0 traffic 10; 60 service PROXY off z2; 90 failures 50");

        Assert.All(
            _seen.Values.SelectMany(analysis =>
                new[] { analysis.Clients.ForViews.Writes, analysis.Clients.ForViews.Reads }
            ),
            answer =>
                Assert.False(answer?.Describe().EndsWith(": ", StringComparison.Ordinal) is true, answer?.Describe())
        );
    }

    [Fact]
    public void FailuresFromBeforeARestartAreNotBlamedOnProxies()
    {
        Play(150, "0 traffic 10; 30 failures 100; 120 exporters resume");

        Assert.DoesNotContain(_seen.Values.Select(analysis => $"{analysis.Clients.ForViews.Writes?.Reason}"), reason =>
            reason.Contains("proxy", StringComparison.Ordinal)
        );
    }

    private void Play(int seconds, string steps) =>
        IncidentRun.Play(
            IncidentTable
                .Create(["words", $"{seconds}", "", steps, "access refresh=300 step=5"])
                .WithDefaultIntervals(),
            watch: (at, analysis) => _seen[(int)at.TotalSeconds] = analysis
        );
}
