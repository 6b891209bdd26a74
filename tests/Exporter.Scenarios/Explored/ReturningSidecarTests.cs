namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>A sidecar that was away pages for nothing that has ended meanwhile, and for all that has not.</summary>
public sealed class ReturningSidecarTests
{
    /// <param name="pages">Each page in its order, with "." if it has ended.</param>
    [Theory]
    // The others have resolved QuorumDown, and the sidecar returns before its own copy has expired.
    [InlineData(6, "40 kill 1 2; 100 sidecar 3 dark; 110 start 1 2; 258 sidecar 3 heal", "QuorumDown.")]
    // The others cannot know that a sidecar with a login still sends the page.
    [InlineData(
        9,
        "login; 40 io 5 hung; 120 sidecar 3 alone; 140 io 5 none; 440 sidecar 3 heal",
        "DiskHung. QuorumDown.",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void APageThatHasEndedStaysEnded(int minutes, string steps, string pages) =>
        FailingSidecarTests.AssertPages(minutes, steps, pages);

    [Theory]
    // The quorum is still lost when the only sidecar returns.
    [InlineData(
        8,
        "0 sidecar 1 absent; 0 sidecar 2 absent; 40 kill 1 2; 100 sidecar 3 dark; 250 sidecar 3 heal",
        "QuorumDown"
    )]
    // Alertmanager returns without the page. The sidecar that was away sees the fault again, and the others stop.
    [InlineData(
        11,
        "40 io 5 hung; 200 alertmanager down; 210 sidecar 3 dark; 260 sidecar 3 heal; 490 sidecar 1 stop; "
            + "490 sidecar 2 stop; 500 alertmanager up",
        "DiskHung"
    )]
    // The only sidecar holds a restored page, and reaches Alertmanager only now and then.
    [InlineData(
        14,
        "0 sidecar 1 absent; 0 sidecar 2 absent; 40 failures 100; 130 traffic 0; 200 sidecar 3 stop; "
            + "210 sidecar 3 start; 240 sidecar 3 no-alertmanager; 310 sidecar 3 heal; 340 sidecar 3 no-alertmanager; "
            + "410 sidecar 3 heal; 440 sidecar 3 no-alertmanager; 510 sidecar 3 heal; 540 sidecar 3 no-alertmanager; "
            + "610 sidecar 3 heal; 640 sidecar 3 no-alertmanager; 710 sidecar 3 heal; 740 sidecar 3 no-alertmanager; "
            + "810 sidecar 3 heal",
        "AllClientsFail"
    )]
    // The proxies return, and their access service keeps failing.
    [InlineData(
        7,
        "40 service PROXY off z1; 150 process ACCESS stranded z1; 200 service PROXY on z1",
        "SomeClientsFail. SomeClientsFail"
    )]
    // With a login, all sidecars restart at once while the fault lasts.
    [InlineData(
        8,
        "login; 40 io 5 hung; 170 sidecar 1 stop; 170 sidecar 2 stop; 170 sidecar 3 stop; 320 sidecar 1 start; "
            + "320 sidecar 2 start; 320 sidecar 3 start",
        "DiskHung"
    )]
    // A host that died long before the page began does not delay its end, so the next fault notifies.
    [InlineData(
        10,
        "login; 20 sidecar 3 poweroff; 240 io 5 hung; 330 io 5 none; 480 io 5 hung",
        "MemberFault DiskHung. DiskHung"
    )]
    [Trait(Tier.Name, Tier.Sweeps)]
    public void NoPageIsLostOrSwallowed(int minutes, string steps, string pages) =>
        FailingSidecarTests.AssertPages(minutes, steps, pages);

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void ASidecarThatWasOverruledStillPagesForClientsByItself()
    {
        const string Partition =
            "65 sidecar 1 alone; 348 sidecar 1 heal; 348 sidecar 1 poweroff; 600 sidecar 1 poweron";
        const string Fault = "620 sidecar 2 stop; 620 sidecar 3 stop; 620 traffic 0; 620 host z1 off; 620 host z2 off";

        using var site = new SidecarSite().Play(1440, $"{Partition}; {Fault}");

        Assert.True(site.Alerts.Exists(alert => alert is { Name: "HostsDown", From: < 800 }), $"{site}");
        Assert.True(site.Alerts.Exists(alert => alert is { Name: "AllClientsFail", To: null }), $"{site}");
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void ARealLossOfTheQuorumCountsTowardThePageAboutClients()
    {
        const string Steps =
            "0 traffic 0; 40 sidecar 1 poweroff; 40 sidecar 2 poweroff; 60 host z1 off; 60 host z2 off; "
            + "500 sidecar 1 poweron; 500 sidecar 2 poweron";

        using var site = new SidecarSite().Play(840, Steps);

        Assert.True(site.Alerts.Exists(alert => alert is { Name: "HostsDown", From: < 600 }), $"{site}");
        Assert.True(site.Alerts.Exists(alert => alert.Name == "AllClientsFail"), $"{site}");
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void RunningBlobnodesPageOnlyIfTheirHeartbeatsStayAwayAfterAMemberHasReturned()
    {
        const string Steps = "40 sidecar 3 cut; 840 sidecar 3 heal; 840 sidecar 3 poweroff; 1200 sidecar 3 poweron";
        using var site = new SidecarSite().Play(1200, Steps);
        var wouldPageLater = false;

        for (var now = 1201; now < 1320; now++)
        {
            var seen = site.Continue(now, Steps)[1].Analysis;
            var later = seen.Memory with { MemberHostLastDownAt = seen.Memory.MemberHostLastDownAt?.AddSeconds(-70) };
            var pages = new ClusterAnalysis(seen.Snapshot, later).Paging.Open;
            wouldPageLater |= pages.Any(page => page.Key.Kind == PageKind.HostsDown);
        }

        Assert.True(site.Alerts.TrueForAll(alert => alert.Name != "HostsDown"), $"{site}");
        Assert.True(wouldPageLater);
    }
}
