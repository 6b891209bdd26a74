using Clustermgr.Configuration;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

public sealed class MemberIdentityTests
{
    private static readonly StatReading LeaderBody = Leader(1, 5, [1, 2, 3]);

    /// <summary>A leader's response whose leader_host matches no configured address, as happens with DNS names or
    /// NAT.</summary>
    private static readonly StatReading Elsewhere = LeaderBody with { LeaderHost = "10.0.0.1:9998" };

    [Fact]
    public void FollowerThatReturnsTheLeadersStatIsMarkedAsForwarded()
    {
        var sick = Healthy().Says(2, LeaderBody);
        Assert.Equal(Outcome.Forwarded, sick.Members[2].Outcome);
        Assert.Equal("answered with the body of a (node_id 1)", sick.Members[2].Detail);
        Assert.Equal(3UL, sick.Members[2].Reading!.Raft.NodeId); // kept until it is stale
        Assert.Equal(1, sick.Members[2].Tallies[(int)Endpoint.Stat].Polls[(int)Outcome.Forwarded]);
    }

    [Fact]
    public void MemberDataIsDroppedAfterThreeForwardedResponses() =>
        Assert.Null(Healthy().Says(2, LeaderBody).Says(2, LeaderBody).Says(2, LeaderBody).Members[2].Reading);

    [Fact]
    public void ForwardedResponseIsDetectedByLeaderHostInTheFirstPoll()
    {
        var first = Of("a", "b", "c").Says(2, LeaderBody);
        Assert.Equal(Outcome.Forwarded, first.Members[2].Outcome);
        Assert.Null(first.Members[2].NodeId);
    }

    [Fact]
    public void FormerFollowerIsAcceptedAsLeaderWhenLeaderHostIsItsAddress()
    {
        var elected = Healthy().Says(1, Leader(2, 6, [1, 2, 3]));
        Assert.Equal(Outcome.Ok, elected.Members[1].Outcome);
    }

    [Fact]
    public void ForwardedResponseIsDetectedByKnownNodeIdWhenLeaderHostDoesNotMatch()
    {
        var body = Leader(1, 5, [1, 2, 3]) with { LeaderHost = "10.0.0.1:9998" };
        var known = Of("a", "b").Says(0, body).Says(1, Follower(2, 5, 1)).Says(1, body);
        Assert.Equal(Outcome.Forwarded, known.Members[1].Outcome);
    }

    [Fact]
    public void SidecarDetectsAForwardedResponseByTheChangedNodeId()
    {
        var body = Leader(1, 5, [1, 2, 3]) with { LeaderHost = "10.0.0.1:9998" };
        var sidecar = Of(Rules with { Role = new LoneSidecar() }, "b").Says(0, Follower(2, 5, 1)).Says(0, body);
        Assert.Equal(Outcome.Forwarded, sidecar.Members[0].Outcome);
        Assert.Equal("answered with the body of 10.0.0.1:9998 (node_id 1)", sidecar.Members[0].Detail);
    }

    [Theory]
    [InlineData(0, 1)] // the leader answers first
    [InlineData(1, 0)] // the forwarding member answers first
    public void TwoMembersReturningOneLeadersStatAreAcceptedUntilOneReportsItsOwnId(int first, int second)
    {
        var body = Leader(1, 5, [Peer(1), Peer(2, state: PeerState.Snapshot), Peer(3)]) with
        {
            LeaderHost = Elsewhere.LeaderHost,
        };
        var mistaken = Of("a", "b", "c").Says(first, body).Says(second, body).Says(2, Follower(3, 5, 1));
        Assert.Equal([Outcome.Ok, Outcome.Ok, Outcome.Ok], mistaken.Members.Select(member => member.Outcome!.Value));
        var analysis = new ClusterAnalysis(mistaken);
        Assert.Equal(1UL, analysis.Raft.Leader?.NodeId);
        // One voter cannot be identified, so the quorum margin is unknown.
        Assert.Equal((1, 3, null), (analysis.Raft.Leaders, analysis.Raft.Voters, analysis.Raft.QuorumMargin));
        Assert.Equal([null, null, false], analysis.Raft.SafeToRestart);

        var healed = mistaken.Says(1, Follower(2, 5, 1)).Says(0, Elsewhere);
        Assert.Equal([Outcome.Ok, Outcome.Ok, Outcome.Ok], healed.Members.Select(member => member.Outcome!.Value));
        Assert.Equal([1UL, 2UL, 3UL], healed.Members.Select(member => member.NodeId!.Value));
        Assert.Equal(1, new ClusterAnalysis(healed).Raft.QuorumMargin);
        Assert.Equal([0, 0, 0], healed.Members.Select(member => member.LeaderChanges));
        Assert.Equal(Outcome.Forwarded, healed.Says(1, Elsewhere).Members[1].Outcome); // b's ID is known now
    }

    [Fact]
    public void FormerFollowerKeepsItsNodeIdAsLeaderWhenAnotherMemberForwardsToIt()
    {
        var away = Of("a", "b", "c").Says(0, Follower(1, 4, 0)).Fails(0, Outcome.Refused, times: 3);
        var elected = away.Says(1, Elsewhere).Says(0, Elsewhere);
        Assert.Equal(Outcome.Ok, elected.Members[0].Outcome);
        Assert.Equal(Outcome.Forwarded, elected.Says(1, Elsewhere).Members[1].Outcome);
    }

    [Fact]
    public void FollowerResponseWinsANodeIdOverAMemberSeenOnlyAsLeader()
    {
        var changed = Of("a", "b", "c").Says(1, Elsewhere).Says(0, Elsewhere).Says(0, Follower(1, 6, 3));
        Assert.Equal(Outcome.Ok, changed.Members[0].Outcome);
        Assert.Equal(
            Outcome.Forwarded,
            changed.Says(1, Leader(3, 6, [1, 2, 3]) with { LeaderHost = "10.0.0.3:9998" }).Members[1].Outcome
        );
    }

    [Fact]
    public void FollowerWithAnotherMembersNodeIdIsNotCountedTwice()
    {
        var twice = Healthy().Says(2, Follower(2, 5, 1));
        Assert.Equal(Outcome.Forwarded, twice.Members[2].Outcome);
    }

    [Theory]
    [InlineData(RaftState.Leader, 0, 1)]
    [InlineData(RaftState.Leader, 1, 0)]
    [InlineData(RaftState.Follower, 0, 1)]
    [InlineData(RaftState.Follower, 1, 0)]
    public void TwoAddressesOfOneMemberAreRecognized(RaftState state, int first, int second)
    {
        var body = state == RaftState.Leader ? Leader(1, 5, [1, 2]) : Follower(1, 5, 2);
        var cluster = Of("a", "alias", "b").Says(2, Follower(2, 5, 1)).Says(first, body).Says(second, body);
        var duplicate = Assert.Single(cluster.Members, member => member.Outcome == Outcome.Forwarded);
        Assert.Equal(
            duplicate.Name == "a" ? "alias" : "a",
            MemberIdentity.FindSameMember(cluster, duplicate, duplicate.Forwarded)?.Name
        );
    }

    /// <summary>Node 3 is not configured. If it is installing a snapshot, "alias" could be node 3 forwarding /stat to
    /// the leader.</summary>
    [Theory]
    [InlineData(PeerState.Replicate, true)]
    [InlineData(PeerState.Snapshot, false)]
    public void SecondAddressOfTheLeaderIsDistinguishedFromAForwardingMember(PeerState third, bool isListedTwice)
    {
        var body = Leader(1, 5, [Peer(1), Peer(2), Peer(3, state: third)]);
        var cluster = Of("a", "b", "alias").Says(0, body).Says(1, Follower(2, 5, 1)).Says(2, body);
        Assert.Equal(Outcome.Forwarded, cluster.Members[2].Outcome);
        Assert.Equal(
            isListedTwice ? "a" : null,
            MemberIdentity.FindSameMember(cluster, cluster.Members[2], cluster.Members[2].Forwarded)?.Name
        );
    }

    [Fact]
    public void DuplicateAddressIsNotCountedAsAVoterThatIsDown()
    {
        var body = Follower(2, 5, 1);
        var cluster = Of("a", "b", "alias").Says(0, LeaderBody).Says(1, body).Says(2, body);
        Assert.Null(new ClusterAnalysis(cluster).Raft.QuorumMargin); // node 3 is not polled
    }

    [Fact]
    public void ForwardingMemberIsNotReportedAsADuplicate()
    {
        var body = Leader(1, 5, [1, 2, 3]);
        var cluster = Of("a", "b", "c").Says(0, body).Says(1, Follower(2, 5, 1)).Says(2, body);
        Assert.Equal(Outcome.Forwarded, cluster.Members[2].Outcome);
        Assert.Null(MemberIdentity.FindSameMember(cluster, cluster.Members[2], cluster.Members[2].Forwarded));
    }

    [Fact]
    public void FollowerRebuiltWithANewNodeIdIsAccepted()
    {
        var rebuilt = Healthy().Fails(2, Outcome.Refused, times: 3).Says(2, Follower(4, 5, 1));
        Assert.Equal((Outcome.Ok, 4UL), (rebuilt.Members[2].Outcome!.Value, rebuilt.Members[2].NodeId!.Value));
    }
}
