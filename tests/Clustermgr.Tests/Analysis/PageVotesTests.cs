using Clustermgr.Configuration;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>A vote of 0 resolves the pages of other exporters, so it needs evidence. <see cref="PagedCluster"/>
/// explains the scripts.</summary>
public sealed class PageVotesTests
{
    private const string OfClients = "AllClientsFail SomeClientsFail MemberFault HostsDown OutOfSpace";

    [Theory]
    [InlineData("15", "")]
    [InlineData("15 proxy=0", "AllClientsFail SomeClientsFail")]
    [InlineData("30 down=1", "DataAtRisk AllClientsFail SomeClientsFail HostsDown")]
    [InlineData("30 broken=121", "DataAtRisk RepairBlocked")]
    [InlineData("300 no-lists", "DataAtRisk DiskBroken RepairBlocked")]
    [InlineData("30 election", $"DataAtRisk QuorumDown {OfClients}")]
    [InlineData("30 stopped", $"DataAtRisk QuorumDown {OfClients} DiskHung DiskBroken RepairBlocked MonitoringBlind")]
    public void AKindOfPageIsRuledOutOnlyIfItsFaultsWouldBeFound(string script, string undecided) =>
        Assert.Equal(undecided, FindUndecided(PagedCluster.Play(script).Analysis.Paging));

    [Theory]
    [InlineData("120", "")]
    [InlineData("120, 30 writes", OfClients)]
    [InlineData("120, 30 dead=0", OfClients)]
    public void FailingRequestsLeaveTheirPossibleCausesUndecided(string script, string undecided) =>
        Assert.Equal(undecided, FindUndecided(PagedCluster.Play(script, accessServices: 2).Analysis.Paging));

    [Fact]
    public void ANewProcessRulesOutOnlyWhatTheMembersShow()
    {
        var clear = new ClusterAnalysis(Healthy().ApplyQuorum(true)).Paging.Clear;

        Assert.Equal([new(PageKind.QuorumDown), new PageKey(PageKind.MonitoringBlind)], clear.AsEnumerable());
    }

    [Theory]
    [InlineData("15", "SomeClientsFail proxies of z0", true)]
    [InlineData("15", "AllClientsFail all proxies", true)]
    [InlineData("15", "AllClientsFail clients", true)]
    [InlineData("15", "SomeClientsFail access0:9500", true)]
    [InlineData("15 proxy=0", "SomeClientsFail proxies of z0", false)]
    [InlineData("15 proxy=0", "SomeClientsFail proxies of z1", true)]
    [InlineData("30 dead=0", "SomeClientsFail access0:9500", false)]
    [InlineData("30 writes", "AllClientsFail clients", false)]
    // A process must stay up for the hold-down, and longer if it has crashed twice.
    [InlineData("30 proxy=0, 60", "SomeClientsFail proxies of z0", false)]
    [InlineData("30 proxy=0, 75", "SomeClientsFail proxies of z0", true)]
    [InlineData("30 dead=0, 60", "SomeClientsFail access0:9500", false)]
    [InlineData("30 dead=0, 75", "SomeClientsFail access0:9500", true)]
    [InlineData("30 proxy=0, 30, 30 proxy=0, 90", "SomeClientsFail proxies of z0", false)]
    // A resolved page overrules other exporters while its end can be seen, and until its fault returns.
    [InlineData("90 down=1, 75", "HostsDown z1", true)]
    [InlineData("90 down=1, 75, 30 election", "HostsDown z1", false)]
    [InlineData("75 proxy=0, 90, 15 proxy=0, 15", "SomeClientsFail proxies of z0", false)]
    public void ASubjectIsClearOnlyWhileItIsSeenToWork(string script, string page, bool isClear)
    {
        var clear = PagedCluster.Play(script, accessServices: 2).Analysis.Paging.Clear;

        Assert.Equal(isClear, clear.Select(PagedCluster.Name).Contains(page));
    }

    [Theory]
    [InlineData("30 stopped=1 election, 120", true)]
    [InlineData("30 stopped=1 election, 45, 30 stopped=1 election, 45, 30 stopped=1 election, 45", false)]
    public void ALeaderThatKeepsGettingLostIsNoAllClearForTheQuorum(string script, bool isClear) =>
        Assert.Equal(isClear, PagedCluster.Play(script).Analysis.Paging.Clear.Contains(new(PageKind.QuorumDown)));

    /// <summary>The proxy's heartbeat stays live, so it may be blocked only for this exporter.</summary>
    [Fact]
    public void ABlockedProxyLeavesThePagesAboutSomeClientsUndecided() =>
        Assert.Contains(
            "SomeClientsFail",
            FindUndecided(PagedCluster.Play("600 blocked=0").Analysis.Paging),
            StringComparison.Ordinal
        );

    [Fact]
    public void AFaultWhoseDelayIsRunningLeavesItsKindUndecided() =>
        Assert.Contains(
            "OutOfSpace",
            FindUndecided(PagedCluster.Play("30 full").Analysis.Paging),
            StringComparison.Ordinal
        );

    /// <summary>A sidecar that was away takes a disk in repair for a new failure.</summary>
    [Theory]
    [InlineData(true, "30 broken=121, 180 repaired=121", true)]
    [InlineData(true, "30 broken=121, 180 repaired=121 broken=131", true)]
    [InlineData(true, "30 broken=121, 180 repaired=121 broken=122", false)]
    [InlineData(true, "30 broken=121", false)]
    [InlineData(false, "30 broken=121, 180 repaired=121", false)]
    public void ASidecarClearsTheHostOfADiskThatItHasHandled(bool isSidecar, string script, bool isClear)
    {
        var paging = PagedCluster.Play(script, role: isSidecar ? new SidecarWithPeers("c") : null).Analysis.Paging;

        Assert.Equal(isClear, paging.Clear.Select(PagedCluster.Name).Contains("DiskBroken disks of 10.1.1.2:8889"));
    }

    [Theory]
    [InlineData("90 down=1, 120 election", PageKind.HostsDown)]
    [InlineData("90 full, 120 election", PageKind.OutOfSpace)]
    [InlineData("60 hung=121, 120 stopped", PageKind.DiskHung)]
    [InlineData("30 broken=121, 300 no-lists", PageKind.DiskBroken)]
    public void APageIsHeldWithoutAVoteWhileItsFaultCannotBeSeen(string script, PageKind kind)
    {
        var page = PagedCluster.Play(script).Analysis.Paging.Open.First(open => open.Key.Kind == kind);

        Assert.Equal((PageState.Held, false), (page.State, page.HasVote));
    }

    [Theory]
    [InlineData("1200, 90 writes, 300", "AllClientsFail requests", "0 False, 1395 True, 1470 False")]
    // A replica may hold the page for longer: it saw waves before this process began, or the same waves.
    [InlineData("90 writes, 300", "AllClientsFail requests", "0 False, 195 True")]
    [InlineData(
        "1200, 90 writes, 240, 90 writes, 600",
        "AllClientsFail requests",
        "0 False, 1395 True, 1470 False, 1980 True"
    )]
    [InlineData("1200, 90 down=1 writes, 300", "HostsDown z1", "0 False, 1350 True")]
    public void AResolvedPageAboutRequestsOverrulesOthersOnlyBriefly(string script, string page, string votes) =>
        Assert.Equal(
            votes,
            PagedCluster
                .Play(script, accessServices: 2)
                .Trace(paging => paging.Clear.Select(PagedCluster.Name).Contains(page))
        );

    private static string FindUndecided(PageList paging) =>
        string.Join(' ', Enum.GetValues<PageKind>().Where(kind => !paging.Clear.Contains(new PageKey(kind))));
}
