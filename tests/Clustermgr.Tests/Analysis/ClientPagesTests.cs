namespace Clustermgr.Tests.Analysis;

/// <summary>The pages about failing clients, and about the causes that page in their place.
/// <see cref="PagedCluster"/> explains the scripts.</summary>
public sealed class ClientPagesTests
{
    [Theory]
    [InlineData("30 writes, 120", "")]
    [InlineData("90 writes, 120", "45 +AllClientsFail requests (Cluster), 195 -AllClientsFail requests")]
    [InlineData("90 some-writes, 120", "60 +SomeClientsFail requests (Cluster), 180 -SomeClientsFail requests")]
    [InlineData("90 reads, 120", "45 +AllClientsFail requests (Cluster), 195 -AllClientsFail requests")]
    [InlineData("120 writes=0", "45 +SomeClientsFail requests through access0:9500 (Local)")]
    [InlineData("120 reads=0", "45 +SomeClientsFail requests through access0:9500 (Local)")]
    public void RequestsThatKeepFailingPageWithoutACause(string script, string timeline) =>
        Assert.Equal(timeline, Play(script));

    [Fact]
    public void AServiceWithASmallShareOfTheRequestsPagesUntilItRecovers() =>
        Assert.Equal(
            "60 +SomeClientsFail requests through access0:9500 (Local), "
                + "180 -SomeClientsFail requests through access0:9500",
            PagedCluster.Play("90 some-writes=0, 120", accessServices: 9).Timeline
        );

    [Theory]
    [InlineData("90 writes, 180 some-writes", "45 +AllClientsFail requests (Cluster)")]
    [InlineData("90 writes, 120 writes=0", "45 +AllClientsFail requests (Cluster)")]
    [InlineData("90 some-writes, 30 writes, 90 some-writes", "60 +SomeClientsFail requests (Cluster)")]
    [InlineData(
        "90 some-writes, 120 writes, 90 some-writes",
        "60 +SomeClientsFail requests (Cluster), 180 +AllClientsFail requests (Cluster), 270 -AllClientsFail requests"
    )]
    public void OnlyAnImpactThatGrowsAndLastsPagesAgain(string script, string timeline) =>
        Assert.Equal(timeline, Play(script));

    [Theory]
    [InlineData("120 down=1 writes, 120", "45 +HostsDown z1 (Cluster), 180 -HostsDown z1")]
    [InlineData("120 full writes", "45 +OutOfSpace disks_full (Cluster)")]
    [InlineData("120 hung=121 some-writes", "30 +DiskHung disk 121")]
    [InlineData("120 frozen=2 writes", "30 +MemberFault b (Cluster)")]
    [InlineData("180 proxy=0 writes=0", "45 +SomeClientsFail proxies of z0 (Local)")]
    public void AKnownCausePagesInPlaceOfItsClients(string script, string timeline) =>
        Assert.Equal(timeline, Play(script));

    [Theory]
    [InlineData("660 down=1 writes", "45 +HostsDown z1 (Cluster), 645 +AllClientsFail requests (Cluster)")]
    [InlineData(
        "90 down=1 writes, 120 writes",
        "45 +HostsDown z1 (Cluster), 150 -HostsDown z1, 180 +AllClientsFail requests (Cluster)"
    )]
    [InlineData(
        "90 hung=121 some-writes, 120 some-writes",
        "30 +DiskHung disk 121, 150 -DiskHung disk 121, 180 +SomeClientsFail requests (Cluster)"
    )]
    public void ClientsPageTooIfTheyOutlastTheirCauseOrTenMinutes(string script, string timeline) =>
        Assert.Equal(timeline, Play(script));

    [Theory]
    [InlineData("90 full reads", "45 +AllClientsFail requests (Cluster)")]
    [InlineData(
        "90 dead=0 writes=1",
        "45 +AllClientsFail requests (Cluster), 60 +SomeClientsFail access0:9500 (Local)"
    )]
    public void AFaultThatCannotExplainTheRequestsDoesNotPostponeTheirPage(string script, string timeline) =>
        Assert.Equal(timeline, Play(script));

    [Theory]
    [InlineData("30 dead=0, 60", "")]
    [InlineData("90 dead=0, 75", "60 +SomeClientsFail access0:9500 (Local), 150 -SomeClientsFail access0:9500")]
    [InlineData(
        "90 dead, 90 dead=0",
        "60 +AllClientsFail access0:9500 (Local), 60 +AllClientsFail access1:9500 (Local), "
            + "150 -AllClientsFail access1:9500"
    )]
    public void ADeadAccessServicePagesUnderItsName(string script, string timeline) =>
        Assert.Equal(timeline, Play(script));

    [Theory]
    [InlineData("45 proxy=0, 60", "")]
    [InlineData("90 proxy=0, 75", "60 +SomeClientsFail proxies of z0 (Local), 150 -SomeClientsFail proxies of z0")]
    [InlineData("90 proxy, 90 proxy=0, 75", "60 +AllClientsFail all proxies (Local), 240 -AllClientsFail all proxies")]
    [InlineData("30 proxy=0, 30, 30 proxy=0, 30, 30 proxy=0", "120 +SomeClientsFail proxies of z0 (Local)")]
    [InlineData("120 full, 75", "75 +OutOfSpace disks_full (Cluster), 180 -OutOfSpace disks_full")]
    [InlineData("60 stopped=2 stopped=3, 75", "30 +QuorumDown (Cluster), 120 -QuorumDown")]
    [InlineData("90 stopped, 75", "60 +QuorumDown (Cluster), 150 -QuorumDown")]
    [InlineData("60 frozen=2, 75", "30 +MemberFault b (Cluster), 120 -MemberFault b")]
    [InlineData("60 frozen=2 frozen=3", "30 +QuorumDown (Cluster)")]
    public void ACausePagesAlsoIfNoRequestsAreMeasured(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData(
        "90 proxy=0, 90 proxy=0 down=1",
        "60 +SomeClientsFail proxies of z0 (Local), 165 +HostsDown z1 (Cluster)"
    )]
    [InlineData(
        "90 proxy=0, 60 proxy=0 stopped=2 stopped=3, 75 proxy=0",
        "60 +SomeClientsFail proxies of z0 (Local), 120 +QuorumDown (Cluster), 210 -QuorumDown"
    )]
    [InlineData("90 full, 60 full hung=121", "75 +OutOfSpace disks_full (Cluster), 120 +DiskHung disk 121")]
    public void ASecondFaultDuringAnOutagePagesToo(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData("15 canary=put, 120", "")]
    [InlineData("60 canary=put, 180", "15 +AllClientsFail requests (Cluster), 165 -AllClientsFail requests")]
    [InlineData("60 canary=get, 180", "15 +AllClientsFail requests (Cluster), 165 -AllClientsFail requests")]
    [InlineData(
        "15 canary=put, 15, 15 canary=put, 180",
        "30 +AllClientsFail requests (Cluster), 150 -AllClientsFail requests"
    )]
    [InlineData("90 down=1 canary=put", "15 +HostsDown z1 (Cluster)")]
    [InlineData("90 full canary=put", "15 +OutOfSpace disks_full (Cluster)")]
    [InlineData("90 full canary=get", "15 +AllClientsFail requests (Cluster)")]
    public void ACanaryPagesAfterTwoFailuresUnlessACauseExplainsThem(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData("90 canary=put dead=0", "15 +SomeClientsFail access0:9500 (Local)")]
    [InlineData("75 dead=0 dns, 60", "")]
    [InlineData("150 dead=0 dns", "120 +SomeClientsFail access0:9500 (Local)")]
    public void ADeadAccessServicePagesSoonerWithACanaryAndLaterFromDns(string script, string timeline) =>
        Assert.Equal(timeline, Play(script));

    [Theory]
    [InlineData(
        "30 dead=0, 30, 30 dead=0, 30, 30 dead=0, 30, 30 dead=0, 240",
        "195 +SomeClientsFail access0:9500 (Local), 270 -SomeClientsFail access0:9500"
    )]
    [InlineData("30 stuck=0, 30, 30 stuck=0, 30, 30 stuck=0", "135 +SomeClientsFail access0:9500 (Local)")]
    [InlineData("30 stuck=0, 150, 30 stuck=0, 150, 30 stuck=0", "375 +SomeClientsFail access0:9500 (Local)")]
    [InlineData(
        "30 proxy=0, 150, 30 proxy=0, 150, 30 proxy=0, 240",
        "375 +SomeClientsFail proxies of z0 (Local), 585 -SomeClientsFail proxies of z0"
    )]
    public void ShortOutagesOfOneProcessAddUp(string script, string timeline) => Assert.Equal(timeline, Play(script));

    [Theory]
    [InlineData(
        "735 proxy=0 some-writes=1",
        "60 +SomeClientsFail proxies of z0 (Local), " + "720 +SomeClientsFail requests through access1:9500 (Local)"
    )]
    [InlineData(
        "735 hung=121 some-writes=1",
        "30 +DiskHung disk 121, 720 +SomeClientsFail requests through access1:9500 (Local)"
    )]
    [InlineData("90 some-writes=1 down=10", "60 +HostsDown 10.1.1.0:8889 (Cluster)")]
    [InlineData(
        "90 proxy=0, 90 proxy=0 stopped=2 stopped=3 some-writes=1, 120 some-writes=1",
        "60 +SomeClientsFail proxies of z0 (Local), 120 +QuorumDown (Cluster), 240 -QuorumDown, "
            + "240 -SomeClientsFail proxies of z0, 270 +SomeClientsFail requests through access1:9500 (Local)"
    )]
    public void ACausePostponesThePageOfOneServiceByElevenMinutesAtMost(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script, accessServices: 9).Timeline);

    [Theory]
    [InlineData(
        "90 writes, 45 stopped=2 stopped=3, 45, 45 stopped=2 stopped=3, 45, 45 stopped=2 stopped=3, 45, "
            + "45 stopped=2 stopped=3, 120",
        "45 +AllClientsFail requests (Cluster), 120 +QuorumDown (Cluster), 465 -QuorumDown, "
            + "480 -AllClientsFail requests"
    )]
    [InlineData(
        "30 proxy=0, 45, 30 proxy=0, 45, 30 proxy=0, 45, 780 proxy=0 writes=0, 45, 30 proxy=0, 45, "
            + "30 proxy=0, 45, 30 proxy=0, 120",
        "150 +SomeClientsFail proxies of z0 (Local), 750 +SomeClientsFail requests (Cluster), "
            + "1290 -SomeClientsFail proxies of z0, 1305 -SomeClientsFail requests"
    )]
    // The proxies of one IDC cannot be why all clients have failed.
    [InlineData(
        "30 proxy=0, 45, 30 proxy=0, 45, 30 proxy=0, 45, 780 proxy=0 writes, 45, 30 proxy=0, 45, "
            + "30 proxy=0, 45, 30 proxy=0, 120",
        "150 +SomeClientsFail proxies of z0 (Local), 750 +AllClientsFail requests (Cluster), "
            + "1110 -AllClientsFail requests, 1290 -SomeClientsFail proxies of z0"
    )]
    public void ThePageAboutRequestsWaitsForACauseThatKeepsReturning(string script, string timeline) =>
        Assert.Equal(timeline, Play(script));

    [Theory]
    [InlineData(
        "90 proxy=0, 90 proxy=0 down=10 down=20",
        "60 +SomeClientsFail proxies of z0 (Local), 165 +HostsDown 10.1.1.0:8889 (Cluster), "
            + "165 +HostsDown 10.1.2.0:8889 (Cluster)"
    )]
    [InlineData("90 down=1, 90 down=1 read-only=2", "75 +HostsDown z1 (Cluster), 165 +MemberFault b (Local)")]
    [InlineData("90 frozen=2, 90 frozen=2 down=1", "30 +MemberFault b (Cluster), 165 +HostsDown z1 (Cluster)")]
    // A cluster that is read-only on all members is so on purpose.
    [InlineData("180 read-only full", "")]
    [InlineData("180 read-only down=1", "75 +HostsDown z1 (Cluster)")]
    public void DuringAnOutageEachFaultPagesThatCouldFailClients(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData(
        "660 stopped=2, 90 stopped=2 stopped=3, 90 stopped=2",
        "630 +MemberFault b, 690 +QuorumDown (Cluster), 810 -QuorumDown"
    )]
    [InlineData(
        "90 frozen=2, 45 frozen=2 election, 30 frozen=2, 45 frozen=2 election, 30 frozen=2, "
            + "45 frozen=2 election, 30 frozen=2",
        "30 +MemberFault b (Cluster)"
    )]
    public void AMemberPagesUnderItsNameAndItsElectionsAddNoPage(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Fact]
    public void ACauseThatKeepsChangingDoesNotDelayThePage() =>
        Assert.StartsWith(
            "60 +",
            Play(
                string.Join(
                    ", ",
                    Enumerable.Repeat("15 some-writes frozen=2, 15 some-writes isolated=2, 15 some-writes", 3)
                )
            ),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("120 isolated=2", "")]
    [InlineData("120 isolated=2 full=2", "30 +MemberFault b (Local)")]
    // Between two refreshes, the member accepts clients again.
    [InlineData("15 isolated=2 full=2, 60 isolated=2", "30 +MemberFault b (Local)")]
    public void APartitionedMemberPagesOnceItHasRejectedClients(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    [Theory]
    [InlineData("90 reads, 60, 45 reads, 60, 45 reads", "45 +AllClientsFail requests (Cluster)")]
    [InlineData("90 writes, 60, 45 writes, 60, 45 writes", "45 +AllClientsFail requests (Cluster)")]
    public void WavesOfFailuresKeepOnePage(string script, string timeline) => Assert.Equal(timeline, Play(script));

    [Theory]
    [InlineData("60 full, 15, 60 full", "90 +OutOfSpace disks_full (Cluster)")]
    [InlineData("60 full, 90, 60 full", "")]
    public void AFaultKeepsItsTimeOverAShortPauseOnly(string script, string timeline) =>
        Assert.Equal(timeline, PagedCluster.Play(script).Timeline);

    /// <summary>A canary that goes through a dead access service measures no requests.</summary>
    [Theory]
    [InlineData("660 canary=put dead=0", "15 +SomeClientsFail access0:9500 (Local)")]
    [InlineData("660 canary=put down=1", "15 +HostsDown z1 (Cluster), 615 +AllClientsFail requests (Cluster)")]
    public void ACanaryPagesTenMinutesAfterItsCauseUnlessItsServiceIsDead(string script, string timeline) =>
        Assert.Equal(timeline, Play(script));

    [Fact]
    public void RequestsThatFailedWithTheirCauseOpenNoPageWhenItEnds() =>
        Assert.DoesNotContain("ClientsFail", Play("120 down=1 writes, 15 writes, 180"), StringComparison.Ordinal);

    private static string Play(string script) => PagedCluster.Play(script, accessServices: 2).Timeline;
}
