using Clustermgr.Sources.Sidecars;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace ClustermgrExporter.Tests.Alerting.Sending;

/// <summary>Each letter of a row is one evaluation, ten seconds after the previous one.</summary>
public sealed class SidecarGateTests
{
    private static readonly SidecarReport Report = new(
        "prod",
        9998,
        [],
        ["alertname=ClustermgrDiskHung", "alertname=ClustermgrQuorumDown"],
        [],
        PolledAt: "now",
        Access: [],
        NodeId: "1"
    );

    /// <param name="network">"." all is well; "a" Alertmanager fails; "l" the same, and the peers need a login; "p" the
    /// peers fail; "x" Alertmanager and the peers fail; "c" the sidecar is cut off, and reaches Alertmanager;
    /// "e" the same, but Alertmanager answers with an error; "d" the sidecar reaches nothing.</param>
    /// <param name="opens">"+" where the page may open.</param>
    [Theory]
    [InlineData(PageState.Firing, "....", "++++")]
    [InlineData(PageState.Held, "....", "++++")]
    [InlineData(PageState.Held, ".aaaaaaaa...", "++++++++++++")]
    [InlineData(PageState.Held, ".llllllll...", "++++++++++++")]
    [InlineData(PageState.Firing, "ppxppxpxxpxx", "++++++++++++")]
    [InlineData(PageState.Firing, ".xxxxx.....", "++++-----++")]
    [InlineData(PageState.Recovering, ".xxxxx..........", "++++----------++")]
    [InlineData(PageState.Firing, "cccc.....", "++++---++")]
    [InlineData(PageState.Firing, ".ddd......", "++-----+++")]
    [InlineData(PageState.Firing, ".ccececcec", "++++++++++")]
    // However often the link fails, the wait does not begin again before a request has carried the page.
    [InlineData(PageState.Firing, "pxxxxpxxxxxxxxxxpxxxxx", "++++-----+++++++++++--")]
    public void APageWaitsOnlyAfterABlackoutAndOnlyOnce(PageState state, string network, string opens) =>
        Assert.Equal(opens, Play(network, gate => gate.MayOpen(CreatePage(state))));

    [Theory]
    [InlineData("cc.........", "++---++++++")]
    [InlineData(".xxxxx.......", "++++-----++++")]
    [InlineData("ccppppppppp", "++--------+")]
    public void AQuorumThatHasReturnedIsLeftToTheVotes(string network, string opens) =>
        Assert.Equal(opens, Play(network, gate => gate.MayOpen(CreatePage(PageState.Recovering, PageKind.QuorumDown))));

    /// <summary>The fault was last seen 120 s ago.</summary>
    [Theory]
    [InlineData("cc...........", 600, PageKind.DiskHung, '-')]
    [InlineData("cc...........", 100, PageKind.DiskHung, '+')] // the peer was cut off too
    [InlineData("cc...........", 140, PageKind.DiskHung, '+')] // or may have been
    [InlineData("cc...........", null, PageKind.DiskHung, '+')] // the peer cannot send
    [InlineData("cc..........l", 600, PageKind.DiskHung, '+')]
    [InlineData("cc..........p", 600, PageKind.DiskHung, '+')]
    [InlineData("cc...........", 600, PageKind.MonitoringBlind, '+')]
    [InlineData("................", 600, PageKind.DiskHung, '+')]
    public void APageThatWasSeenBeforeAnAbsenceIsLeftToAPeerThatStayed(
        string network,
        int? peerSteadySeconds,
        PageKind kind,
        char opens
    )
    {
        var page = CreatePage(PageState.Held, kind) with { LastSeen = Healthy().At.AddSeconds(-120) };

        Assert.Equal(opens, Play(network, gate => gate.MayOpen(page), peerSteadySeconds: peerSteadySeconds)[^1]);
    }

    /// <summary>The sidecar was last cut off 110 s ago.</summary>
    [Theory]
    [InlineData(PageState.Recovering, 90, '-')]
    [InlineData(PageState.Recovering, 70, '+')]
    [InlineData(PageState.Firing, 90, '+')]
    public void AFaultThatWasSeenOnlyJustAfterAnAbsenceIsLeftToAPeerToo(PageState state, int unseen, char opens)
    {
        var page = CreatePage(state) with { LastSeen = Healthy().At.AddSeconds(-unseen) };

        Assert.Equal(opens, Play("cc...........", gate => gate.MayOpen(page), peerSteadySeconds: 600)[^1]);
    }

    [Theory]
    [InlineData(PageState.Recovering, "Late")]
    [InlineData(PageState.Paused, "Late")]
    [InlineData(PageState.Held, "Regular")]
    public void ARestoredPageIsRenewedEveryMinuteOnlyWhileItsFaultMayLast(PageState state, string renewal) =>
        Assert.Equal("++", Play("..", gate => $"{gate.GetRenewal(CreatePage(state))}" == renewal));

    /// <param name="regular">"+" where the alert is renewed every minute.</param>
    [Theory]
    [InlineData(PageState.Firing, ".ddd......", "++-----+++")]
    [InlineData(PageState.Held, "..ll", "++++")]
    [InlineData(PageState.Recovering, "..ll", "++--")]
    public void ARenewalIsPutOffWhileItCouldReopenAPage(PageState state, string network, string regular)
    {
        var page = CreatePage(state) with { LastSeen = Healthy().At };

        Assert.Equal(regular, Play(network, gate => gate.GetRenewal(page) == Renewal.Regular));
    }

    [Fact]
    public void ASecondBlackoutBeginsANewWaitIfNoPageWasWaiting() =>
        Assert.Equal(
            "++++-----+---------++",
            Play(".xxxxx.xxxxxxxxx.....", gate => gate.MayOpen(CreatePage(PageState.Firing)), hasPage: false)
        );

    [Theory]
    [InlineData("....", "++++")]
    [InlineData(".cc..........", "+----------++")]
    public void ATicketWaitsWhileTheSidecarIsCutOffAndLooksAgain(string network, string opens) =>
        Assert.Equal(opens, Play(network, gate => gate.MayOpenWithoutVote));

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public void APageThatIsUnprovenOrOverruledOpensNothing(bool isProven, bool isOverruled)
    {
        var page = CreatePage(PageState.Firing) with { IsProven = isProven, IsOverruled = isOverruled };

        Assert.Equal("--", Play("..", gate => gate.MayOpen(page)));
    }

    /// <summary>"h": the peer's host is unreachable.</summary>
    [Theory]
    [InlineData("ClustermgrDiskHung", "-+--")]
    [InlineData("ClustermgrQuorumDown", "-++-")]
    [InlineData("ClustermgrHostsDown", "+++-")]
    public void AnAlertIsResolvedUnlessAnotherSidecarMayStillSendIt(string name, string resolves)
    {
        var alert = new AlertMessage([new("alertname", name)], [], default, default, Resolved: false);

        Assert.Equal(resolves, Play(".phc", gate => gate.MayResolve(alert)));
    }

    [Fact]
    public void ResolvedIsRepeatedOnlyWhileAllSidecarsVote() =>
        Assert.Equal("+--", Play(".pc", gate => gate.RepeatsResolved));

    [Theory]
    [InlineData(5, 30)]
    [InlineData(60, 120)]
    public void AnUnchangedReportVotesForHalfAMinuteOrTwoPolls(int pollSeconds, int seconds)
    {
        var peer = new SidecarRecord("a", 1, SidecarState.NeverSeen);
        var states = Enumerable
            .Range(0, 100)
            .Select(_ => (peer = peer.AddAnswer(Report, TimeSpan.FromSeconds(pollSeconds))).State);

        Assert.Equal(seconds, 5 * (states.Count(state => state == SidecarState.Voting) - 1));
    }

    [Theory]
    [InlineData("always", true)]
    [InlineData("unscraped", false)]
    public void TheAnalysisKnowsWhetherTheSidecarAlwaysSends(string when, bool sendsAlways)
    {
        var yaml = $$"""
            clusters: [{ name: prod, beside: http://127.0.0.1:9998 }]
            alerting: { alertmanagers: [{ url: http://127.0.0.1:9093 }], when: {{when}} }
            """;

        var loaded = ConfigLoader.Parse(yaml, "exporter.yaml", "/", new Dictionary<string, string>());

        Assert.Equal(sendsAlways, loaded.Config!.Paging.SendsAlways);
    }

    private static Page CreatePage(PageState state, PageKind kind = PageKind.DiskHung) =>
        new(new(kind), Start, default, "", "", []) { State = state, IsProven = true };

    private static string Play(
        string network,
        Func<SidecarGate, bool> decide,
        bool hasPage = true,
        int? peerSteadySeconds = null
    )
    {
        var (gate, answeredAt, result) = (new SidecarGate(), 0, "");
        foreach (var (step, letter) in network.Index())
        {
            var healthy = Healthy();
            var state = letter switch
            {
                '.' or 'a' => SidecarState.Voting,
                'l' => SidecarState.WithoutVote,
                _ => SidecarState.Gone,
            };
            gate.Advance(
                new(
                    healthy with
                    {
                        Settings = healthy.Settings with { Role = new SidecarWithPeers("c") },
                        Sidecars = [new("a", 1, state, Report with { SteadySeconds = peerSteadySeconds })],
                        Members =
                        [
                            .. healthy.Members.Select(member =>
                                (letter, member.Name) is ('c' or 'd' or 'e', not "c") or ('h', "a")
                                    ? member with
                                    {
                                        Outcome = Outcome.Timeout,
                                        Unresponsiveness = Unresponsiveness.Unreachable,
                                    }
                                    : member
                            ),
                        ],
                    }
                ),
                hasPage ? [CreatePage(PageState.Firing)] : [],
                step * 10,
                answeredAt,
                isUnreachable: step > 0 && network[step - 1] is 'd' or 'x'
            );
            result += decide(gate) ? '+' : '-';
            answeredAt = letter is 'a' or 'd' or 'e' or 'l' or 'x' ? answeredAt : (step + 1) * 10;
        }
        return result;
    }
}
