using ClustermgrExporter.Commands.Setup;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Tests.Explored;

/// <summary>Sidecars that send alerts themselves fail together with their hosts.</summary>
public sealed class FailingSidecarTests
{
    /// <param name="pages">Each page in its order, with "." if it has ended.</param>
    [Theory]
    // A false page must have expired when the quorum is really lost.
    [InlineData(
        9,
        "40 sidecar 3 alone; 140 sidecar 3 poweroff; 420 kill 2",
        "QuorumDown. QuorumDown",
        Traits = ["Run", "release"]
    )]
    [InlineData(4, "0 sidecar 3 wrong-secret; 140 kill 1 2", "MonitoringBlind QuorumDown")]
    [InlineData(5, "40 sidecar 3 dark; 169 sidecar 3 heal", "")]
    [InlineData(4, "40 sidecar 3 alone", "QuorumDown", Traits = ["Run", "release"])]
    [InlineData(4, "40 hang 1; 100 sidecar 3 alone", "MemberFault QuorumDown")]
    [InlineData(4, "40 apart 3 1", "MemberFault", Traits = ["Run", "release"])]
    [InlineData(4, "40 sidecar 1 poweroff; 40 sidecar 2 poweroff", "QuorumDown")]
    // The others must not keep resolving the page of a sidecar that they cannot ask.
    [InlineData(
        9,
        "40 kill 2 3; 100 start 2 3; 260 sidecar 3 alone",
        "QuorumDown. QuorumDown",
        Traits = ["Run", "release"]
    )]
    // The sidecar returns when the others have forgotten the page.
    [InlineData(
        14,
        "40 io 5 hung; 170 sidecar 3 stop; 180 io 5 none; 720 sidecar 3 start",
        "DiskHung.",
        Traits = ["Run", "release"]
    )]
    [InlineData(14, "70 sidecar 3 stop; 80 disk 5 broken; 120 disk 5 repaired; 720 sidecar 3 start", "DiskBroken.")]
    // A sidecar that cannot count requests must not reopen their page.
    [InlineData(
        7,
        "40 failures 100; 120 sidecar 3 alone; 130 failures 0",
        "AllClientsFail. QuorumDown",
        Traits = ["Run", "release"]
    )]
    // An election must not revive a page that the others have overruled.
    [InlineData(4, "40 sidecar 3 alone; 130 sidecar 3 heal; 180 kill 1", "QuorumDown.")]
    // The last sidecar still pages when Alertmanager returns.
    [InlineData(
        4,
        "30 sidecar 1 stop; 30 sidecar 2 stop; 30 sidecar 3 no-alertmanager; 40 io 5 hung; 169 sidecar 3 heal",
        "DiskHung"
    )]
    [InlineData(5, "40 io 5 hung; 175 sidecar 3 no-alerting", "DiskHung")]
    [InlineData(
        13,
        "40 io 5 hung; 170 sidecar 3 no-blobnodes; 190 io 5 none",
        "DiskHung.",
        Traits = ["Run", "release"]
    )]
    public void OnlyTheRightPagesReachAlertmanager(int minutes, string steps, string pages)
    {
        using var site = new SidecarSite().Play(60 * minutes, steps);

        var sent = site.Alerts.Where(alert => alert.IsPage).Select(page => page.Name + (page.To is null ? "" : "."));
        Assert.True(pages == string.Join(' ', sent), $"{site}");
    }

    [Fact, Trait("Run", "release")]
    public void ASidecarThatIsCutOffDoesNotReopenThePageOfAProxyThatItCannotReach()
    {
        using var site = new SidecarSite().Play(
            500,
            "40 service PROXY off z1; 280 sidecar 3 alone; 340 service PROXY on z1"
        );

        var page = Assert.Single(site.Alerts, alert => alert.Labels.Contains("proxies", StringComparison.Ordinal));
        Assert.InRange(page.To ?? 0, 400, 480);
    }

    /// <summary>A firewall can block new connections, and let the established ones to the members pass.</summary>
    [Theory]
    [InlineData(169)]
    [InlineData(172, Traits = ["Run", "release"])]
    [InlineData(176, Traits = ["Run", "release"])]
    public void ASidecarThatReachedOnlyTheMembersPagesNobodyWhenItsNetworkReturns(int healedAt)
    {
        using var site = new SidecarSite().Play(240, $"40 sidecar 3 only-members; {healedAt} sidecar 3 heal");

        Assert.Empty(site.Alerts);
    }

    [Fact]
    public void ASidecarThatIsCutOffNamesBothPossibilitiesAndKeepsItsVoteOnItsMember()
    {
        using var site = new SidecarSite().Play(240, "40 sidecar 3 cut");

        Assert.Equal("prod: The quorum is lost, or the host of 10.0.0.3:9998 is cut off", site.Alerts[0].Summary);
        Assert.InRange(site.Alerts[0].From, 100, 120); // it waits for the election of the others
        Assert.Contains(
            site[3].Analysis.Paging.Open,
            page => page is { Key.Kind: PageKind.MemberFault, HasVote: true }
        );
    }

    [Theory]
    [InlineData(
        "60 sidecar 1 stop; 90 sidecar 2 stop; 95 sidecar 2 start",
        "SidecarDown",
        "failed ok",
        Traits = ["Run", "release"]
    )]
    [InlineData("60 sidecar 1 no-alertmanager", "SidecarDown", "failed ok")]
    [InlineData("0 sidecar 1 stop", "", "warning ok", Traits = ["Run", "release"])]
    public void ASidecarThatHasStoppedWorkingRaisesOneTicketAndFailsDoctor(string steps, string ticket, string checks)
    {
        using var site = new SidecarSite().Play(420, steps);

        Assert.Equal(ticket, string.Join(' ', site.Alerts.Select(alert => alert.Name)));
        var report = ExporterDocument.CreateReport(site[2].Registry, site[2].Alerting)!;
        Assert.Equal(checks, string.Join(' ', ExporterChecks.CheckSidecars(report).Select(check => check.Status)));
    }

    [Theory]
    [InlineData("40 sidecar 1 stop", true)]
    [InlineData("40 sidecar 1 no-alertmanager", false)]
    public void OneSidecarReportsTheStorageWhileThatOfTheLeaderIsGone(string steps, bool standsIn)
    {
        using var site = new SidecarSite().Play(70, steps);

        Assert.All(
            ["clustermgr_space_writable_bytes{", "clustermgr_disks{", "clustermgr_volumes{"],
            metric => Assert.Equal((standsIn, false), (Has(2, metric), Has(3, metric)))
        );

        bool Has(int node, string metric) =>
            site[node].Series.Any(series => series.StartsWith(metric, StringComparison.Ordinal));
    }
}
