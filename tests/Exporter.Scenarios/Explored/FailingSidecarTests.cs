using ClustermgrExporter.Commands.Setup;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Scenarios.Explored;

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
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(4, "0 sidecar 3 wrong-secret; 140 kill 1 2", "MonitoringBlind QuorumDown")]
    [InlineData(5, "40 sidecar 3 dark; 169 sidecar 3 heal", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(4, "login; 41 sidecar 3 dark; 128 sidecar 3 heal", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(4, "40 sidecar 3 alone", "QuorumDown", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(4, "40 hang 1; 100 sidecar 3 alone", "MemberFault QuorumDown", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(4, "40 apart 3 1", "MemberFault", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(4, "40 sidecar 1 poweroff; 40 sidecar 2 poweroff", "QuorumDown", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        3,
        "20 sidecar 2 poweroff; 60 sidecar 1 dark; 105 sidecar 1 heal",
        "QuorumDown",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    // The others must not keep resolving the page of a sidecar that they cannot ask.
    [InlineData(
        9,
        "40 kill 2 3; 100 start 2 3; 260 sidecar 3 alone",
        "QuorumDown. QuorumDown",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    // The sidecar returns when the others have forgotten the page.
    [InlineData(
        14,
        "40 io 5 hung; 170 sidecar 3 stop; 180 io 5 none; 720 sidecar 3 start",
        "DiskHung.",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        14,
        "70 sidecar 3 stop; 80 disk 5 broken; 120 disk 5 repaired; 720 sidecar 3 start",
        "DiskBroken.",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    // A sidecar that cannot count requests must not reopen their page.
    [InlineData(
        9,
        "40 failures 100; 120 sidecar 3 alone; 130 failures 0; 330 sidecar 3 heal",
        "AllClientsFail. QuorumDown.",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    // An election must not revive a page that the others have overruled.
    [InlineData(
        4,
        "40 sidecar 3 alone; 130 sidecar 3 heal; 180 kill 1",
        "QuorumDown.",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    // The last sidecar still pages when Alertmanager returns.
    [InlineData(
        4,
        "30 sidecar 1 stop; 30 sidecar 2 stop; 30 sidecar 3 no-alertmanager; 40 io 5 hung; 169 sidecar 3 heal",
        "DiskHung",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    // Without a vote, a sidecar that returns must not reopen what the others have resolved.
    [InlineData(
        7,
        "login; 40 io 5 hung; 170 sidecar 3 stop; 180 io 5 none; 260 sidecar 3 start",
        "DiskHung.",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(5, "40 io 5 hung; 175 sidecar 3 no-alerting", "DiskHung", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        13,
        "40 io 5 hung; 170 sidecar 3 no-blobnodes; 190 io 5 none",
        "DiskHung.",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void OnlyTheRightPagesReachAlertmanager(int minutes, string steps, string pages) =>
        AssertPages(minutes, steps, pages);

    internal static void AssertPages(int minutes, string steps, string pages)
    {
        using var site = new SidecarSite().Play(60 * minutes, steps);

        var sent = site.Alerts.Where(alert => alert.IsPage).Select(page => page.Name + (page.To is null ? "" : "."));
        Assert.True(pages == string.Join(' ', sent), $"{site}");
    }

    /// <param name="pages">As above.</param>
    [Theory]
    [InlineData(3, "20 alertmanager lossy; 40 sidecar 1 poweroff; 40 sidecar 2 poweroff", "QuorumDown")]
    [InlineData(3, "learner; 40 sidecar 3 poweroff; 40 sidecar 4 poweroff; 90 disk 5 broken", "DiskBroken MemberFault")]
    [InlineData(3, "loopback-access; 40 service ACCESS off z0", "SomeClientsFail")]
    // The page of a sidecar with a clock eight hours ahead must expire when its host dies.
    [InlineData(
        13,
        "clock 1 28800; 40 io 5 hung; 170 sidecar 1 stop; 170 sidecar 2 stop; 170 sidecar 3 stop; 180 io 5 none; "
            + "500 sidecar 2 start; 600 io 5 hung",
        "DiskHung. DiskHung",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(3, "clock 3 -300; 40 sidecar 1 poweroff; 40 sidecar 2 poweroff", "QuorumDown")]
    [InlineData(
        7,
        "clock 1 0.2; 0 sidecar 2 absent; 0 sidecar 3 absent; 40 kill 2 3; 100 start 2 3; 300 kill 2 3",
        "QuorumDown. QuorumDown",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    // A page that is held is posted to an Alertmanager that has restarted.
    [InlineData(
        8,
        "40 failures 100; 130 traffic 0; 200 alertmanager down; 330 alertmanager up",
        "AllClientsFail",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        9,
        "login; 40 sidecar 3 alone; 140 sidecar 3 poweroff; 420 kill 2",
        "QuorumDown. QuorumDown",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(3, "70 sidecar 3 replay; 80 kill 1 2", "QuorumDown")]
    [InlineData(
        8,
        "own-access; 40 process ACCESS stranded; 150 process ACCESS none z0; 150 process ACCESS none z1",
        "AllClientsFail",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(3, "40 sidecar 3 wrong-secret", "MonitoringBlind")]
    // The pages of the last sidecar do not expire while it is cut off.
    [InlineData(
        8,
        "40 disk 5 broken; 90 sidecar 1 poweroff; 90 sidecar 2 poweroff",
        "DiskBroken QuorumDown",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    // The quorum returns while the sidecar looks again.
    [InlineData(
        4,
        "20 alertmanager down; 40 sidecar 1 dark; 40 sidecar 2 dark; 130 alertmanager up; 145 sidecar 1 heal; "
            + "145 sidecar 2 heal",
        "QuorumDown."
    )]
    public void NoSafeguardLosesAPage(int minutes, string steps, string pages) => AssertPages(minutes, steps, pages);

    [Theory]
    [InlineData("alone", 40)]
    [InlineData("alone", 60, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("cut", 50, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("dark", 30, Traits = [Tier.Name, Tier.Sweeps])]
    public void RebootsAfterAPartitionOpenNoPage(string partition, int rebootsAfter)
    {
        var down = 130 + rebootsAfter;
        using var site = new SidecarSite().Play(
            down + 180,
            $"40 sidecar 3 {partition}; 130 sidecar 3 heal; {down} kill 3; {down} sidecar 3 stop; "
                + $"{down + 30} sidecar 3 poweron; {down + 60} kill 1; {down + 60} sidecar 1 stop; "
                + $"{down + 90} sidecar 1 poweron"
        );

        Assert.True(site.Alerts.TrueForAll(alert => alert.From < 130), $"{site}");
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void ASidecarThatIsCutOffDoesNotReopenThePageOfAProxyThatItCannotReach()
    {
        using var site = new SidecarSite().Play(
            560,
            "40 service PROXY off z1; 280 sidecar 3 alone; 340 service PROXY on z1; 500 sidecar 3 heal"
        );

        var page = Assert.Single(site.Alerts, alert => alert.Labels.Contains("proxies", StringComparison.Ordinal));
        Assert.InRange(page.To ?? 0, 500, 540);
    }

    [Fact]
    public void ASecondLossOfTheQuorumNotifiesAlthoughASidecarDiedDuringTheFirst()
    {
        using var site = new SidecarSite().Play(
            330,
            "40 kill 2; 40 kill 3; 110 sidecar 3 stop; 120 start 2; 260 kill 2"
        );

        Assert.True(site.Alerts.Count(alert => alert.Name == "QuorumDown") == 2, $"{site}");
    }

    /// <summary>A firewall can block new connections, and let the established ones to the members pass.</summary>
    [Theory]
    [InlineData(169)]
    [InlineData(172, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(176, Traits = [Tier.Name, Tier.Sweeps])]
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
        Assert.InRange(site.Alerts[0].From, 60, 80); // it waits for no vote
        Assert.Contains(site[3].Analysis.Paging.Open, page =>
            page is { Key.Kind: PageKind.MemberFault, HasVote: true }
        );
    }

    [Theory]
    [InlineData(
        "60 sidecar 1 stop; 90 sidecar 2 stop; 95 sidecar 2 start",
        "SidecarDown",
        "failed ok",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData("60 sidecar 1 no-alertmanager", "SidecarDown", "failed ok")]
    [InlineData("60 sidecar 1 replay", "SidecarDown", "failed ok", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0 sidecar 1 stop", "", "warning ok", Traits = [Tier.Name, Tier.Sweeps])]
    public void ASidecarThatHasStoppedWorkingRaisesOneTicketAndFailsDoctor(string steps, string ticket, string checks)
    {
        using var site = new SidecarSite().Play(420, steps);

        Assert.Equal(ticket, string.Join(' ', site.Alerts.Select(alert => alert.Name)));
        var report = ExporterDocument.CreateReport(site[2].Registry, site[2].Alerting)!;
        Assert.Equal(checks, string.Join(' ', ExporterChecks.CheckSidecars(report).Select(check => check.Status)));
    }

    [Theory]
    [InlineData("10 alertmanager misplaced", "failed failed failed")]
    [InlineData("20 sidecar 1 wrong-secret", "failed ok")]
    [InlineData("20 sidecar 2 wrong-secret", "failed ok ok")]
    public void DoctorFailsIfASidecarCannotDeliverOrCannotReadItsMember(string steps, string checks)
    {
        using var site = new SidecarSite().Play(40, steps);

        var report = ExporterDocument.CreateReport(site[2].Registry, site[2].Alerting)!;
        Assert.Equal(checks, string.Join(' ', ExporterChecks.CheckSidecars(report).Select(check => check.Status)));
    }

    [Theory]
    [InlineData("40 sidecar 1 stop", true)]
    [InlineData("40 sidecar 1 no-alertmanager", false)]
    public void OneSidecarReportsTheStorageWhileThatOfTheLeaderIsGone(string steps, bool standsIn)
    {
        using var site = new SidecarSite().Play(70, steps);

        Assert.All(["clustermgr_space_writable_bytes{", "clustermgr_disks{", "clustermgr_volumes{"], metric =>
            Assert.Equal((standsIn, false), (Has(2, metric), Has(3, metric)))
        );

        bool Has(int node, string metric) =>
            site[node].Series.Any(series => series.StartsWith(metric, StringComparison.Ordinal));
    }
}
