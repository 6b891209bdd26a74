using Clustermgr.Configuration;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>What a sidecar pages for when it cannot see the other members.</summary>
public sealed class SidecarPagesTests
{
    private const string CutOff = "120 off=1 off=2";

    [Theory]
    [InlineData("", "60 +QuorumDown (Cluster)")]
    [InlineData(" broken=121", "60 +QuorumDown (Cluster)")]
    [InlineData(" full=3", "30 +MemberFault c (Local), 60 +QuorumDown (Cluster)")]
    [InlineData(" hung=121", "30 +DiskHung disk 121, 60 +QuorumDown (Cluster)")]
    [InlineData(" proxy=0", "60 +QuorumDown (Cluster), 60 +SomeClientsFail proxies of z0 (Local)")]
    [InlineData(" dead=0", "60 +QuorumDown (Cluster), 60 +SomeClientsFail access0:9500 (Local)")]
    [InlineData(" writes", "45 +AllClientsFail requests (Cluster), 60 +QuorumDown (Cluster)")]
    public void ASidecarThatIsCutOffPagesForTheQuorumItsMemberAndWhatItMeasures(string faults, string timeline) =>
        Assert.Equal(timeline, Play(CutOff + faults).Timeline);

    [Fact]
    public void ASidecarThatReachesTheHostsOfStoppedMembersDoesNotWaitForAnElection() =>
        Assert.Equal("30 +QuorumDown (Cluster)", Play("60 stopped=1 stopped=2").Timeline);

    [Fact]
    public void ASidecarThatIsCutOffSaysWhatItCannotTellApart() =>
        Assert.Equal(
            [
                "The quorum is lost, or the host of c is cut off | Its sidecar cannot reach a, b. "
                    + "If those members have a leader, restore the network of c. Otherwise bring their hosts back.",
                "c reaches no majority, and rejects clients | If the other members have a leader, stop it until "
                    + "connectivity is restored. Otherwise restore the quorum first.",
            ],
            Play($"{CutOff} full=3").Analysis.Paging.Open.Select(page => $"{page.Title} | {page.Advice}")
        );

    [Theory]
    [InlineData(
        Outcome.Refused,
        "QuorumDown Cluster | The quorum is lost, or only c is down | Its sidecar knows no other member. "
            + "Start the members that are down."
    )]
    [InlineData(
        Outcome.Tls,
        "QuorumDown Cluster | The certificate check fails for c, so the quorum is unknown | as seen."
    )]
    [InlineData(
        Outcome.Auth,
        "MonitoringBlind  | c refuses the secret of its sidecar | Give that sidecar auth.secret of clustermgr."
    )]
    public void ASidecarWithoutPeersAssumesTheWorstOfItsMember(Outcome outcome, string expected)
    {
        var snapshot = Of(Rules with { Role = new LoneSidecar() }, "c").Fails(0, outcome, at: 60, times: 3);

        var page = Assert.Single(new ClusterAnalysis(snapshot, new() { IsOneOffCheck = true }).Paging.Open);

        Assert.Equal(expected, $"{page.Key.Kind} {page.Scope} | {page.Title} | {page.Advice}");
    }

    [Fact]
    public void ASidecarThatIsCutOffDoubtsTheImpactThatItInfers()
    {
        var sidecar = new SidecarPages(Play(CutOff).Analysis.Snapshot);

        var fault = sidecar.DoubtLostQuorum(
            new(PageKey.Parse(PageKind.AllClientsFail, "clients"), PageTrigger.ClientsCannotWrite, null)
        );

        Assert.Equal("No client can write, or the host of c is cut off.", $"{fault.Sentences[0]}");
        Assert.Empty(fault.Holds);
    }

    [Theory]
    [InlineData("10.0.0.3:9998", "http://127.0.0.1:9500", "through 10.0.0.3:9500")]
    [InlineData("c", "http://127.0.0.1:9500", "through c:9500")]
    [InlineData("c", "http://10.4.0.1:9500", "through 10.4.0.1:9500")]
    [InlineData(null, "http://127.0.0.1:9500", "through 127.0.0.1:9500")]
    public void OnlyASidecarNamesALocalAccessServiceAfterItsHost(string? own, string address, string named)
    {
        var access = new AccessRecord(new(address), IsCanary: false);
        var settings = own is null ? Rules : Rules with { Role = new SidecarWithPeers(own) };
        var snapshot = Of(settings, own ?? "a") with { Access = new([access]) };

        Assert.Equal(named, new SidecarPages(snapshot).NameOwnHost($"through {access.Name}"));
    }

    [Theory]
    [InlineData("90 hung=121, 30 hung=121 unread=121", "30 Firing True, 90 Held False")]
    [InlineData("90 hung=12, 30 hung=12 unread=122", "30 Firing True, 90 Held False")]
    [InlineData("90 hung=121, 30 hung=121 unread=122", "30 Firing True")]
    public void AHungDiskIsHeldWithoutAVoteWhileItsCountersCannotBeRead(string script, string states) =>
        Assert.Equal(
            states,
            Play(script).Trace(paging => paging.Open is [var page] ? $"{page.State} {page.HasVote}" : null)
        );

    [Theory]
    [InlineData("90 down=1 writes, 30 down=1 writes clear=hosts_down", false)]
    [InlineData("90 down=1 writes, 30 election", false)]
    [InlineData("90 down=1 writes, 30 election clear=hosts_down", true)]
    public void APeersVoteOnAWholeKindOverrulesOnlyAPageThatThisSidecarCannotSee(string script, bool isOverruled) =>
        Assert.Equal(
            isOverruled,
            Play(script).Analysis.Paging.Open.Single(page => page.Key.Kind == PageKind.HostsDown).IsOverruled
        );

    [Fact]
    public void ASidecarThatIsCutOffOverrulesOnlyWhatItInfersFromTheMembers()
    {
        var sidecar = new SidecarPages(Play(CutOff).Analysis.Snapshot);

        Assert.True(sidecar.IsOverruled(PageKey.Parse(PageKind.MemberFault, "a")));
        Assert.True(sidecar.IsOverruled(PageKey.Parse(PageKind.AllClientsFail, "clients")));
        Assert.False(sidecar.IsOverruled(PageKey.Parse(PageKind.AllClientsFail, "requests")));
        Assert.False(
            new SidecarPages(Play("15").Analysis.Snapshot).IsOverruled(PageKey.Parse(PageKind.MemberFault, "a"))
        );
    }

    [Theory]
    [InlineData(PageState.Firing, "quorum_down", false)]
    [InlineData(PageState.Firing, "hosts_down", true)]
    [InlineData(PageState.Paused, "quorum_down", true)]
    public void AnOverruledQuorumDownTakesTheTimerOfClientsWithIt(PageState state, string cleared, bool isKept)
    {
        var page = new Page(new(PageKind.QuorumDown), Start, default, "", "", []) { State = state };
        var timer = new PageTimer(
            PageKey.Parse(PageKind.AllClientsFail, "clients"),
            PageTrigger.ClientsCannotWrite,
            default,
            default
        );

        var pages = Play($"15 clear={cleared}").Analysis.Sidecar.DropOverruledTimers(new([page], [timer]));

        Assert.Equal(isKept, pages.Timers.Contains(timer));
    }

    [Theory]
    [InlineData(false, 45)]
    [InlineData(true, 0)]
    public void ALostQuorumWaitsForTheOthersElectionUnlessTheSidecarSendsItself(bool sendsAlways, int seconds)
    {
        var snapshot = Play(CutOff).Analysis.Snapshot;
        var paging = snapshot.Settings.Paging with { SendsAlways = sendsAlways };
        var sidecar = new SidecarPages(snapshot with { Settings = snapshot.Settings with { Paging = paging } });

        var fault = sidecar.DoubtLostQuorum(new(new(PageKind.QuorumDown), PageTrigger.QuorumLost, null));

        Assert.Equal(seconds, GetHeldSeconds(fault));
    }

    [Theory]
    [InlineData(CutOff, PageKind.MemberFault, "a", 45)]
    [InlineData(CutOff, PageKind.MemberFault, "c", 0)]
    [InlineData(CutOff, PageKind.AllClientsFail, "requests", 0)]
    [InlineData("30 off=1", PageKind.MemberFault, "a", 0)]
    public void ASidecarWithoutAMajorityWaitsOnlyBeforeItBlamesAnotherMember(
        string script,
        PageKind kind,
        string subject,
        int seconds
    )
    {
        var fault = new PageCandidate(PageKey.Parse(kind, subject), PageTrigger.RequestsFail, null);

        Assert.Equal(seconds, GetHeldSeconds(Play(script).Analysis.Sidecar.DoubtOtherMember(fault)));
    }

    [Fact]
    public void ACentralExporterWithoutAMajorityBlamesAMemberAtOnce()
    {
        var fault = new PageCandidate(PageKey.Parse(PageKind.MemberFault, "a"), PageTrigger.RequestsFail, null);

        Assert.Empty(PagedCluster.Play(CutOff).Analysis.Sidecar.DoubtOtherMember(fault).Holds);
    }

    private static PagedCluster Play(string script) =>
        PagedCluster.Play(script, accessServices: 2, new SidecarWithPeers("c"));

    private static double GetHeldSeconds(PageCandidate fault) =>
        fault.Holds.Select(hold => hold.GetDelay(default, new()).TotalSeconds).DefaultIfEmpty().Max();
}
