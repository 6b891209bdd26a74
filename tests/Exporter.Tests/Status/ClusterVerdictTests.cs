using static ClustermgrExporter.Tests.Support.Cluster;

namespace ClustermgrExporter.Tests.Status;

/// <summary>The overall health verdict that the status page, the API and the command line show for a cluster.</summary>
public sealed class ClusterVerdictTests
{
    private static readonly Alert Page = new("QuorumDown", Severity.Page, "", "No leader."),
        Ticket = new("MemberDown", Severity.Ticket, "c", "It is down.");

    [Fact]
    public void VerdictTextCountsAlertsBySeverity()
    {
        Assert.Equal((VerdictKind.Healthy, "healthy"), Verdict(PageWithAlerts()));
        Assert.Equal((VerdictKind.Findings, "no incident, but 1 page firing"), Verdict(PageWithAlerts(Page)));
        Assert.Equal(
            (VerdictKind.Findings, "no incident, but 2 tickets firing"),
            Verdict(PageWithAlerts(Ticket, Ticket))
        );
        Assert.Equal(
            (VerdictKind.Findings, "no incident, but 1 page and 2 tickets firing"),
            Verdict(PageWithAlerts(Page, Ticket, Ticket))
        );
        var soon = Page with { FiresAt = Start };
        Assert.Equal(
            (VerdictKind.Findings, "no incident, but 1 ticket firing, 2 pages pending"),
            Verdict(PageWithAlerts(Ticket, soon, soon))
        );
        Assert.Equal((VerdictKind.Findings, "no incident, but 1 page pending"), Verdict(PageWithAlerts(soon)));
        var distant = Ticket with { FiresAt = Start.AddHours(72) };
        Assert.Equal((VerdictKind.Findings, "no incident, but 1 ticket pending"), Verdict(PageWithAlerts(distant)));
        var once = PageWithAlerts(distant);
        Assert.Equal(Verdict(once), Verdict(once with { Evaluated = once.Evaluated! with { IsOneOffCheck = true } }));
    }

    [Fact]
    public void ATestPageIsNoEmergency()
    {
        var status = PageWithAlerts(Page with { Name = "TestPage" });

        Assert.Equal((VerdictKind.Findings, "no incident, but a test page is open"), Verdict(status));
        Assert.Equal((false, true), (status.IsCritical, PageWithAlerts(Page).IsCritical));
    }

    /// <summary>An alert keeps firing for some minutes after recovery. A condition that only a PromQL rule decides may
    /// still hold.</summary>
    [Fact]
    public void VerdictIsRecoveredOnlyIfAllFiringAlertsHaveClearedConditions()
    {
        var ended = Page with { Kind = ConditionKind.NoLeader, FiredAt = Start };
        Assert.Equal((VerdictKind.Findings, "recovered, 2 pages still firing"), Verdict(PageWithAlerts(ended, ended)));
        var ofRule = ended with { Kind = ConditionKind.TermChurn };
        Assert.Equal((VerdictKind.Findings, "no incident, but 2 pages firing"), Verdict(PageWithAlerts(ended, ofRule)));
        var unread = ended with { Kind = ConditionKind.ProxiesDown };
        Assert.Equal((VerdictKind.Findings, "no incident, but 1 page firing"), Verdict(PageWithAlerts(unread)));
    }

    [Fact]
    public void VerdictIsUnknownWhenAVoterIsNotPolled()
    {
        var some = Of("a", "b").Says(0, Leader(1, 5, [1, 2, 3])).Says(1, Follower(2, 5, 1));
        Assert.Equal(
            (VerdictKind.Unknown, "cannot tell, not every voter is polled"),
            Verdict(PageOf(some, AlertList.None))
        );
    }

    [Fact]
    public void VerdictIsUnknownWhenPollsOrRuleEvaluationAreIncomplete()
    {
        var healthy = AlertList.None;
        var none = Of("a", "b").Fails(0, Outcome.Refused).Fails(1, Outcome.Timeout);
        Assert.Equal((VerdictKind.Unknown, "writes may be at risk: no member answers"), Verdict(PageOf(none, healthy)));
        var some = PageOf(Of("a", "b").Says(0, Leader(1, 5, [1, 2])), null);
        Assert.Equal(
            (VerdictKind.Unknown, "cannot tell, not every member could be polled in time"),
            Verdict(some with { Evaluated = healthy })
        );
        Assert.Equal("not polled yet", (some with { Evaluated = healthy }).VerdictText);
        var whole = PageOf(Healthy(), null);
        Assert.Equal(
            (VerdictKind.Unknown, "cannot tell, the alert rules were not evaluated yet"),
            Verdict(whole with { Evaluated = null })
        );
        Assert.Equal(
            (VerdictKind.Unknown, "cannot tell, a rule failed: QuorumDown"),
            Verdict(whole with { Evaluated = new AlertList([Page], "QuorumDown") })
        );
    }

    [Fact]
    public void SidecarVerdictStatesThatTheOtherMembersAreUnknown()
    {
        var sidecar = Of(ClustermgrExporter.Tests.Support.Cluster.Rules with { Role = new LoneSidecar() }, "a")
            .Says(0, Follower(1, 5, 2));
        Assert.Equal(
            (VerdictKind.Healthy, "nothing wrong at the 1 member polled; the others are unknown"),
            Verdict(PageOf(sidecar, AlertList.None))
        );
        Assert.Equal(
            (VerdictKind.Unknown, "cannot tell, reads reach no quorum, and not every member was polled"),
            Verdict(PageOf(sidecar with { LinearizableReadUp = false }, AlertList.None))
        );
    }

    [Fact]
    public void ClustersAreRankedByUrgency()
    {
        var blind = PageOf(Of("a").Fails(0, Outcome.Refused), AlertList.None);
        var unknown = PageOf(Healthy(), null);
        var unread = PageWithAlerts(Page);
        var leaderless = PageOf(
            Of("a", "b").Says(0, Follower(1, 5, 0)).Says(1, Follower(2, 5, 0)),
            new AlertList([Page with { FiresAt = Start }], "")
        );
        var unreadable = new ClientAnswer(ClientCan.No, WriteObstacle.Proxies, []);
        var atRisk = new ClientAnswer(ClientCan.Yes, WriteObstacle.NoQuorum, []);
        ClusterStatus[] order =
        [
            unread with
            {
                Analysis = Stages.Analyze(unread.Snapshot, clients: stage =>
                    stage with
                    {
                        ForAlerts = (stage.ForAlerts.Writes, unreadable),
                        ForIncidents = (stage.ForAlerts.Writes, unreadable),
                    }
                ),
            },
            // An unreachable cluster ranks high, because its clients may be affected.
            blind,
            unknown,
            PageWithAlerts(Page, Page),
            PageWithAlerts(Page, Ticket),
            PageWithAlerts(Page),
            PageWithAlerts(Page with { FiresAt = Start }, Ticket, Ticket),
            // An election has no client impact, and ends on its own.
            leaderless with
            {
                Analysis = Stages.Analyze(leaderless.Snapshot, clients: stage =>
                    stage with
                    {
                        ForAlerts = (atRisk, stage.ForAlerts.Reads),
                        ForIncidents = (atRisk, null),
                    }
                ),
            },
            PageWithAlerts(Ticket, Ticket),
            PageWithAlerts(Ticket),
            PageWithAlerts(),
        ];

        var urgencies = order.Select(page => page.Urgency).ToList();

        Assert.Equal(urgencies.OrderDescending().Distinct(), urgencies);
        Assert.Equal(0, urgencies[^1]);
    }

    private static ClusterStatus PageWithAlerts(params Alert[] alerts) =>
        PageOf(Healthy(), new AlertList([.. alerts], ""));

    private static ClusterStatus PageOf(ClusterSnapshot snapshot, AlertList? alerts) =>
        new(new ClusterAnalysis(snapshot)) { Evaluated = alerts };

    private static (VerdictKind, string) Verdict(ClusterStatus page) => (page.Verdict.Kind, page.Verdict.Text);
}
