using Clustermgr.Configuration;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>The conditions about members and the quorum, and the texts that operators read for them.</summary>
public sealed class ConditionsTests
{
    private const string Lost =
        "Reads work while the blobnodes keep running; writes stop within six minutes of the loss.";

    [Fact]
    public void HealthyClusterHasNoConditions() => AssertHolds(Healthy());

    [Fact]
    public void OneOfThreeMembersDownLeavesNoQuorumMargin() =>
        AssertHolds(
            Down(2),
            "no_quorum_margin: 2 of 3 voters are in the quorum: no fault tolerance. c is not responding.",
            "member_down: c does not answer: as seen."
        );

    /// <summary>The text must not name the removed member c: starting it again would make client writes fail.</summary>
    [Fact]
    public void QuorumMarginTextDoesNotNameARemovedMember()
    {
        var replaced = Down(2);
        foreach (var at in (double[])[90, 100, 110])
        {
            PeerReading[] peers = [Peer(1), Peer(2), Peer(4, active: false)];
            replaced = replaced.Says(0, Leader(1, 5, peers), at).Says(1, Follower(2, 5, 1), at);
        }

        Assert.Equal(
            "2 of 3 voters are in the quorum: no fault tolerance. Node 4 (d:10110) is not responding.",
            Find(replaced).Single(condition => condition.Kind == ConditionKind.NoQuorumMargin).Text
        );
    }

    [Fact]
    public void QuorumIsLostWhenTwoOfThreeMembersAreDown() =>
        AssertHolds(
            Down(1, 2),
            $"quorum_lost: Only 1 of 3 voters answers; 2 are needed. b is not responding. c is not responding. {Lost}",
            "member_down: b does not answer: as seen.",
            "member_down: c does not answer: as seen."
        );

    [Fact]
    public void ClusterIsBlindAndQuorumConditionsAreUnknownWhenNoMemberResponds()
    {
        var blind = Down(0, 1, 2);

        AssertHolds(
            blind,
            "cluster_blind: No member responds: all are down, or the exporter cannot reach them.",
            "member_down: a does not answer: as seen.",
            "member_down: b does not answer: as seen.",
            "member_down: c does not answer: as seen."
        );
        Assert.Equal(
            ["quorum_lost", "no_leader", "no_quorum_margin", "two_leaders_in_one_term", "voter_mismatch", "risk_high"],
            Find(blind)
                .Where(condition => condition.State == ConditionState.Unknown)
                .Select(condition => condition.Kind.Name)
                .Intersect(
                    ConditionKind
                        .All.Where(kind => kind.IsAlwaysExported)
                        .Select(kind => kind.Name)
                        .Except(["clients_cannot_write", "leader_disagreement"])
                )
        );
    }

    [Fact]
    public void ClusterBlindTextMentionsTheSecretWhenEveryMemberRejectsIt()
    {
        var refused = Of("a", "b").Fails(0, Outcome.Auth);

        Assert.Equal("Every member refuses the exporter's secret.", GetText(refused.Fails(1, Outcome.Auth)));
        Assert.Equal(
            "No member responds: all are down, or the exporter cannot reach them.",
            GetText(refused.Fails(1, Outcome.Refused))
        );

        static string GetText(ClusterSnapshot snapshot) =>
            Find(snapshot).Single(condition => condition.Kind == ConditionKind.ClusterBlind).Text;
    }

    [Theory]
    [InlineData("cut short after 512 bytes", "invalid")] // the byte count differs on each attempt
    [InlineData(null, null)]
    public void MemberDownTextMentionsAnHtmlResponseButNoVaryingDetails(string? detail, string? told)
    {
        var page = ErrorResponse.DescribeMarkupPage(200);
        var answer = new Answer<StatReading>(Outcome.Invalid, null, detail ?? page, Start, TimeSpan.Zero)
        {
            AddressHint = detail is null ? AddressHint.OtherService : null,
        };

        Assert.Equal(
            $"b does not answer: {told ?? page}.",
            Find(Healthy().Apply(1, answer))
                .Single(condition => condition.Kind == ConditionKind.MemberDown && condition.Subject.Member == "b")
                .Text
        );
    }

    /// <summary>A sidecar polls one member, which stands for the whole cluster only if it is the only voter.</summary>
    [Fact]
    public void SidecarReportsClusterBlindOnlyIfItsMemberIsTheOnlyVoter()
    {
        var beside = Of(Rules with { Role = new LoneSidecar() }, "a");

        Assert.Equal(ConditionState.Unknown, GetState(beside.Fails(0, Outcome.Refused), "cluster_blind"));
        Assert.Equal(
            ConditionState.Yes,
            GetState(beside.Says(0, Leader(1, 5, [1])).Fails(0, Outcome.Refused, times: 3), "cluster_blind")
        );
    }

    [Fact]
    public void FollowerSidecarNeedsAQuorumReadToConfirmALeader()
    {
        var beside = Of(Rules with { Role = new LoneSidecar() }, "b").Says(0, Follower(2, 5, 1));

        Assert.Equal(ConditionState.Unknown, GetState(beside, "no_leader"));
        Assert.Equal(ConditionState.No, GetState(beside.ApplyQuorum(true), "no_leader"));
        Assert.Equal(ConditionState.Unknown, GetState(beside, "two_leaders_in_one_term"));
    }

    [Fact]
    public void NoLeaderIsNotRaisedWhenAnUnpolledVoterLeads()
    {
        var watched = After(1, 2);

        Assert.Equal(ConditionState.No, GetState(After(1, 2, 3), "no_leader"));
        Assert.Equal(ConditionState.Yes, GetState(watched, "no_leader"));
        Assert.Equal(ConditionState.No, GetState(watched.ApplyQuorum(true), "no_leader"));

        // Leadership has moved from node 1 to node 3, which is not polled.
        static ClusterSnapshot After(params ulong[] voters) =>
            Of("a", "b")
                .Says(0, Leader(1, 4, voters))
                .Says(1, Follower(2, 4, 1))
                .Says(0, Follower(1, 5, 3), at: 5)
                .Says(1, Follower(2, 5, 3), at: 5);
    }

    [Fact]
    public void QuorumLostIsUnknownUntilALeaderHasListedTheVoters() =>
        Assert.Equal(
            ConditionState.Unknown,
            GetState(
                Of("a", "b", "c").Says(0, Follower(1, 5, 0)).Says(1, Follower(2, 5, 0)).Says(2, Follower(3, 5, 0)),
                "quorum_lost"
            )
        );

    [Fact]
    public void QuorumIsLostWhenThreeOfFiveMembersAreDown()
    {
        var five = Of("a", "b", "c", "d", "e").Says(0, Leader(1, 5, [1, 2, 3, 4, 5]));
        for (var i = 1; i < 5; i++)
        {
            five = five.Says(i, Follower((ulong)i + 1, 5, 1));
        }
        for (var i = 2; i < 5; i++)
        {
            five = five.Fails(i, Outcome.Refused, at: 60, times: 3);
        }
        five = five.Says(1, Follower(2, 5, 1), at: 80);

        Assert.StartsWith(
            "Only 2 of 5 voters answer; 3 are needed. c is not responding.",
            Find(five).Single(condition => condition.Kind == ConditionKind.QuorumLost).Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void NoLeaderHoldsWhenTheReportedLeaderIsDown() =>
        AssertHolds(
            Down(0),
            $"no_leader: a is not responding. b reports a leader that is not responding. "
                + $"c reports a leader that is not responding. {Lost}",
            "member_down: a does not answer: as seen."
        );

    /// <summary>The leader may be unreachable only from the exporter.</summary>
    [Fact]
    public void NoLeaderTextMentionsWorkingQuorumReadsWhenTheLeaderIsUnreachable() =>
        AssertHolds(
            Down(0).ApplyQuorum(true),
            "no_leader: a is not responding. b reports a leader that is not responding. "
                + "c reports a leader that is not responding. "
                + "Quorum reads still succeed: the leader works, but does not respond to this exporter.",
            "member_down: a does not answer: as seen."
        );

    [Fact]
    public void NoLeaderHoldsWhenNoMemberReportsALeader() =>
        AssertHolds(
            Healthy().Says(0, Follower(1, 6, 0)).Says(1, Follower(2, 6, 0)).Says(2, Follower(3, 6, 0)),
            $"no_leader: a knows no leader. b knows no leader. c knows no leader. {Lost}"
        );

    /// <summary>The leader is down and an election is due. Member b still votes, although it rejects the exporter's
    /// secret.</summary>
    [Fact]
    public void MemberThatRejectsTheSecretStillCountsForTheQuorum() =>
        Assert.Equal(
            ConditionState.No,
            new ClusterAnalysis(
                Healthy()
                    .Fails(1, Outcome.Auth, at: 10)
                    .Fails(0, Outcome.Refused, at: 60)
                    .Says(2, Follower(3, 5, 1), at: 80)
            )
                .Diagnosis.Conditions.Single(condition => condition.Kind == ConditionKind.QuorumLost)
                .State
        );

    [Fact]
    public void QuorumIsLostWhenTheLeadersQuorumReadsFail() =>
        AssertHolds(
            Healthy().Says(0, Leader(1, 5, [1, 2, 3]), at: 60).ApplyQuorum(false),
            $"quorum_lost: a leads, and reads that need a quorum fail. {Lost}"
        );

    /// <summary>A leader without followers keeps leading for some seconds. The alert text must not depend on that
    /// timing.</summary>
    [Fact]
    public void QuorumLostTextNamesTheDeadFollowersWhileTheLeaderStillLeads() =>
        Assert.Equal(
            $"Only 1 of 3 voters answers; 2 are needed. b is not responding. c is not responding. {Lost}",
            new ClusterAnalysis(
                Healthy()
                    .Fails(1, Outcome.Refused, at: 40)
                    .Fails(2, Outcome.Refused, at: 40)
                    .Says(0, Leader(1, 5, [1, 2, 3]), at: 60)
                    .ApplyQuorum(false)
            )
                .Diagnosis.Conditions.Single(condition => condition.Kind == ConditionKind.QuorumLost)
                .Text
        );

    [Fact]
    public void QuorumLostTextDoesNotClaimThatReadsWorkWhenTheyFail()
    {
        ServiceInstance[] proxies = [new("PROXY", "http://10.3.0.1", "z0")];
        var before = Healthy().WithProxies(proxies, _ => true).WithProxies(proxies, _ => false);
        var analysis = Track(
            before,
            before
                .Fails(1, Outcome.Refused, at: 40)
                .Fails(2, Outcome.Refused, at: 40)
                .Says(0, Leader(1, 5, [1, 2, 3]), at: 60)
        );

        Assert.Equal(ClientCan.Sometimes, analysis.Clients.ForAlerts.Reads?.Answer);
        Assert.Equal(
            "Only 1 of 3 voters answers; 2 are needed. b is not responding. c is not responding.",
            analysis.Diagnosis.Conditions.Single(condition => condition.Kind == ConditionKind.QuorumLost).Text
        );
    }

    /// <summary>A member that returns errors still receives heartbeats, so they block once its host is unreachable. A
    /// member that has exited receives none.</summary>
    [Theory]
    [InlineData(Outcome.Invalid, true)]
    [InlineData(Outcome.Auth, true)]
    [InlineData(Outcome.Refused, false)]
    public void UnreachableMemberBlocksHeartbeatsUnlessItHadExitedEarlier(Outcome before, bool doWait)
    {
        var vanished = new Answer<StatReading>(Outcome.Timeout, null, "", Start.AddSeconds(1205), TimeSpan.Zero)
        {
            Unresponsiveness = Unresponsiveness.Unreachable,
        };
        var snapshot = Healthy()
            .Fails(2, before, at: 10)
            .Fails(2, before, at: 1200)
            .Apply(2, vanished)
            .Says(0, Leader(1, 5, [1, 2]), at: 1210);

        Assert.Equal(
            doWait,
            new ClusterAnalysis(snapshot).Diagnosis.Conditions.Any(condition =>
                condition.Kind == ConditionKind.HeartbeatsWait
            )
        );
    }

    /// <summary>The third voter is not among the configured members.</summary>
    [Fact]
    public void QuorumMarginComesFromTheLeaderWhenAVoterIsNotPolled()
    {
        PeerReading[] peers = [Peer(1), Peer(2), Peer(3, active: false)];
        var snapshot = Of("a", "b").Says(0, Leader(1, 5, [1, 2, 3])).Says(1, Follower(2, 5, 1));
        foreach (var at in (double[])[60, 70, 80])
        {
            snapshot = snapshot.Says(0, Leader(1, 5, peers), at).Says(1, Follower(2, 5, 1), at);
        }

        AssertHolds(
            snapshot,
            "no_quorum_margin: 2 of 3 voters are in the quorum: no fault tolerance. Node 3 (c:10110) is not responding.",
            "voter_mismatch: The leader lists 3 voters, and 2 members are polled. Without all voters the quorum cannot be "
                + "evaluated.",
            "peer_not_replicating: Node 3 (c:10110): the leader gets no response from it."
        );
    }

    /// <summary>The alert rules combine the views of all sidecars.</summary>
    [Theory]
    [InlineData(0, $"no_leader: b knows no leader. {Lost}", "member_isolated: b responds but reports no leader.")]
    [InlineData(1)]
    public void FollowerSidecarReportsOnlyTheViewOfItsOwnMember(int leader, params string[] expected) =>
        AssertHolds(Of(Rules with { Role = new LoneSidecar() }, "b").Says(0, Follower(2, 5, (ulong)leader)), expected);

    [Fact]
    public void FollowerWithoutALeaderIsIsolatedWhileAnotherMemberLeads() =>
        AssertHolds(
            Healthy().Says(2, Follower(3, 5, 0)),
            "member_isolated: c is partitioned from a, which leads. Clients that query it cannot write."
        );

    [Fact]
    public void TwoLeadersInOneTermAlsoRaiseLeaderDisagreement() =>
        AssertHolds(
            Healthy().Says(1, Leader(2, 5, [1, 2, 3])),
            "two_leaders_in_one_term: a and b lead in term 5. Raft allows one leader a term: their metadata may diverge.",
            "leader_disagreement: Members disagree on the leader in term 5. a names node 1, b names node 2, c names node 1."
        );

    [Fact]
    public void MemberMissingFromTheLeadersListIsAVoterMismatch() =>
        AssertHolds(
            Healthy().Says(0, Leader(1, 5, [1, 2])),
            "no_quorum_margin: Only two of 3 members vote, and both are needed. Add a voter.",
            "voter_mismatch: c is polled, but is no longer a member of this cluster."
        );

    [Fact]
    public void PeersInProbeOrSnapshotStateRaiseConditions() =>
        AssertHolds(
            Healthy()
                .Says(0, Leader(1, 5, [Peer(1), Peer(2, state: PeerState.Probe), Peer(3, state: PeerState.Snapshot)])),
            "peer_not_replicating: Node 2 (b:10110): the leader only probes it.",
            "peer_snapshot: Node 3 (c:10110): the leader sends it a snapshot, which should take seconds. The member may be crash-looping while it installs the snapshot."
        );

    [Fact]
    public void BrokenAndExpiredDisksAreCountedByIdc() =>
        AssertHolds(
            Healthy()
                .Says(
                    0,
                    Leader(1, 5, [1, 2, 3])
                        .WithSpace(
                            new IdcReading
                            {
                                Idc = "z0",
                                Available = 6,
                                Expired = 1,
                                Broken = 2,
                            }
                        )
                ),
            "disk_broken: Waiting for repair: 2 blobnode disks in z0.",
            "disks_silent: 1 blobnode disk in z0 sends no heartbeat."
        );

    /// <summary>If a disk does not report its free chunks, the condition must not hold: it could page
    /// falsely.</summary>
    [Theory]
    [InlineData(2L, true)]
    [InlineData(5L, false)]
    [InlineData(null, false)]
    public void RepairHasNoTargetOnlyIfFreeChunksAreKnownToBeTooFew(long? free, bool lacks)
    {
        DiskReading broken = new(7, "http://a:8889", "/data", "z0", "", Readonly: false),
            other = new DiskReading(8, "http://b:8889", "/data", "z0", "", Readonly: false)
            {
                FreeChunks = free,
                UsedChunks = 1,
            };
        var snapshot = Healthy().Fold(DiskState.Broken, new DiskList(Start, [broken], false));
        snapshot = snapshot with
        {
            HostChunks = new HostChunks(Start, Start).Add(new DiskBatch([other], 8), Start).Complete(Start),
            Disks = snapshot.Disks with
            {
                Progress = snapshot.Disks.Progress.Add(7, new(7, "disk_repair", 5, 5, Start, Start)),
            },
        };

        Assert.Equal(
            lacks,
            Find(snapshot)
                .Any(condition => condition is { Kind.Name: "repair_has_no_target", State: ConditionState.Yes })
        );
    }

    /// <summary>Each distinct text creates a series, and a member's error message may differ for every
    /// request.</summary>
    [Theory]
    [InlineData("HTTP 500: request 17 failed", "HTTP 500", "HTTP 500")]
    [InlineData("HTTP 502, an HTML page: a proxy answers", "", "HTTP 502, an HTML page: a proxy answers")]
    public void ConditionTextOmitsTheMembersErrorMessage(string detail, string reason, string told)
    {
        var down = Down(2);
        var member = down.Members[2] with { Outcome = Outcome.HttpError, Detail = detail, Reason = reason };
        Assert.Contains(Find(down with { Members = down.Members.SetItem(2, member) }), condition =>
            condition is { Kind.Name: "member_down", Text: var text } && text == $"c does not answer: {told}."
        );
    }

    /// <summary>Fails the given members for long enough that the leader, if it is up, reports them as
    /// inactive.</summary>
    private static ClusterSnapshot Down(params int[] members) => Without(members, Healthy());

    private static ClusterSnapshot Without(int[] members, ClusterSnapshot before)
    {
        PeerReading[] peers =
        [
            .. Enumerable.Range(0, 3).Select(index => Peer((ulong)index + 1, !members.Contains(index))),
        ];
        foreach (var at in (double[])[60, 70, 80])
        {
            before = members.Aggregate(
                members.Contains(0) ? before : before.Says(0, Leader(1, 5, peers), at),
                (snapshot, member) => snapshot.Fails(member, Outcome.Refused, at, times: 3)
            );
        }
        return before;
    }

    internal static ImmutableArray<Condition> Find(ClusterSnapshot snapshot) =>
        new ClusterAnalysis(snapshot).Diagnosis.Conditions;

    internal static ConditionState GetState(ClusterSnapshot snapshot, string condition) =>
        new ClusterAnalysis(snapshot).Diagnosis.Conditions.First(candidate => candidate.Kind.Name == condition).State;

    internal static void AssertHolds(ClusterSnapshot snapshot, params string[] expected) =>
        Assert.Equal(
            string.Join('\n', expected),
            string.Join(
                '\n',
                Find(snapshot)
                    .Where(condition => condition is { State: ConditionState.Yes, Text.Length: > 0 })
                    .Select(condition => $"{condition.Kind.Name}: {condition.Text.Trim()}")
            )
        );
}
