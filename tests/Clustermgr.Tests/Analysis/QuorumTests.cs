using Clustermgr.Configuration;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

public sealed class QuorumTests
{
    [Fact]
    public void HealthyClusterOfThreeHasAQuorumMarginOfOne()
    {
        var analysis = new ClusterAnalysis(Healthy());
        Assert.Equal(
            (3, 3, 2, 1),
            (analysis.Raft.MemberCount, analysis.Raft.Voters, analysis.Raft.Quorum, analysis.Raft.QuorumMargin)
        );
        Assert.Equal([true, true, true], analysis.Raft.SafeToRestart);
    }

    [Fact]
    public void OnlyTheDeadMemberIsSafeToRestartWhenOneOfThreeIsDown()
    {
        var analysis = new ClusterAnalysis(Healthy().Fails(2, Outcome.Refused, times: 3));
        Assert.Equal(0, analysis.Raft.QuorumMargin);
        Assert.Equal([false, false, true], analysis.Raft.SafeToRestart);
    }

    /// <summary>The leader reports a dead member as active for up to 20 s, and the node ID of member c is still
    /// unknown.</summary>
    [Theory]
    [InlineData(Outcome.Refused, null)]
    [InlineData(Outcome.Auth, true)] // the member runs, so it votes
    public void RestartSafetyIsUnknownWhileAMemberHasNeverResponded(Outcome outcome, bool? isSafe)
    {
        var snapshot = Of("a", "b", "c").Says(0, Leader(1, 5, [1, 2, 3])).Says(1, Follower(2, 5, 1)).Fails(2, outcome);

        Assert.Equal([isSafe, isSafe], new ClusterAnalysis(snapshot).Raft.SafeToRestart[..2]);
    }

    /// <summary>Node 3 is configured twice: its first address is down, and its second address responds.</summary>
    [Fact]
    public void MemberConfiguredTwiceIsHealthyIfOneAddressResponds()
    {
        var snapshot = Of("a", "b", "c", "d")
            .Says(0, Leader(1, 5, [1, 2, 3]))
            .Says(1, Follower(2, 5, 1))
            .Says(2, Follower(3, 5, 1))
            .Fails(2, Outcome.Refused, times: 3)
            .Says(3, Follower(3, 5, 1));

        Assert.Equal([true, true], new ClusterAnalysis(snapshot).Raft.SafeToRestart[..2]);
    }

    [Fact]
    public void QuorumMarginIsNegativeAndNoRestartIsSafeWithoutAMajority()
    {
        var lost = Healthy()
            .Fails(1, Outcome.Refused, times: 3)
            .Fails(2, Outcome.Refused, times: 3)
            .Says(0, Follower(1, 5, 0));
        var analysis = new ClusterAnalysis(lost);
        Assert.Equal((3, 2, -1), (analysis.Raft.Voters, analysis.Raft.Quorum, analysis.Raft.QuorumMargin));
        Assert.Equal([false, false, false], analysis.Raft.SafeToRestart);
    }

    /// <summary>A working voter may reject the exporter's secret, or be behind a firewall.</summary>
    [Fact]
    public void VoterThatOnlyTheLeaderReachesCountsWhenQuorumReadsSucceed()
    {
        PeerReading[] peers = [Peer(1), Peer(2), Peer(3, active: false)];
        var snapshot = Healthy().Fails(1, Outcome.Auth).Fails(2, Outcome.Refused);
        foreach (var at in (double[])[60, 70, 80])
        {
            snapshot = snapshot.Says(0, Leader(1, 5, peers), at);
        }

        var analysis = new ClusterAnalysis(snapshot.ApplyQuorum(true));

        Assert.Equal(0, analysis.Raft.QuorumMargin);
        Assert.Contains(analysis.Diagnosis.Conditions, condition =>
            condition is { Kind.Name: "no_quorum_margin", State: ConditionState.Yes }
        );
    }

    [Fact]
    public void LearnersDoNotVote()
    {
        var reading = Leader(1, 5, [Peer(1), Peer(2), Peer(3), Peer(4, learner: true)]);
        var analysis = new ClusterAnalysis(
            Of("a", "b", "c", "d")
                .Says(0, reading)
                .Says(1, Follower(2, 5, 1))
                .Says(2, Follower(3, 5, 1))
                .Says(3, Follower(4, 5, 1))
        );
        Assert.Equal(
            (4, 3, 2, 1),
            (analysis.Raft.MemberCount, analysis.Raft.Voters, analysis.Raft.Quorum, analysis.Raft.QuorumMargin)
        );
        Assert.Equal(true, analysis.Raft.SafeToRestart[3]);
    }

    [Theory]
    [InlineData(1, 1, 0)]
    [InlineData(2, 2, 0)]
    [InlineData(5, 3, 2)]
    public void QuorumAndMarginFollowTheClusterSize(int members, int quorum, int margin)
    {
        var ids = Enumerable.Range(1, members).Select(id => (ulong)id).ToArray();
        var snapshot = Of([.. ids.Select(id => ((char)('a' + (int)id - 1)).ToString())]).Says(0, Leader(1, 5, ids));
        foreach (var id in ids.Skip(1))
        {
            snapshot = snapshot.Says((int)id - 1, Follower(id, 5, 1));
        }
        var analysis = new ClusterAnalysis(snapshot);
        Assert.Equal((quorum, margin), (analysis.Raft.Quorum, analysis.Raft.QuorumMargin));
    }

    [Fact]
    public void LaggingFollowerMakesRestartingTheOthersUnsafe()
    {
        var reading = Leader(1, 5, [Peer(1, match: 5000), Peer(2, match: 5000), Peer(3, match: 100)], commit: 5000);
        var analysis = new ClusterAnalysis(Healthy().Says(0, reading));
        Assert.Equal([false, false, true], analysis.Raft.SafeToRestart);
        Assert.Equal(4900UL, analysis.Raft.Peers[2].LagEntries);
    }

    /// <summary>A new leader starts with match index 0 for each peer, and it stays 0 for a dead peer.</summary>
    [Fact]
    public void LagIsUnknownForAPeerThatTheNewLeaderNeverReached()
    {
        var reading = Leader(
            1,
            5,
            [Peer(1, match: 5000), Peer(2, match: 5000), Peer(3, active: false, match: 0, state: PeerState.Probe)],
            commit: 5000
        );
        var analysis = new ClusterAnalysis(Healthy().Says(0, reading));
        Assert.Equal([0UL, 0UL, null], analysis.Raft.Peers.Select(peer => peer.LagEntries));
    }

    [Fact]
    public void PartitionedFollowerMakesRestartingTheOthersUnsafe() =>
        Assert.Equal(
            [false, false, true],
            new ClusterAnalysis(Healthy().Says(2, Follower(3, 5, 0))).Raft.SafeToRestart
        );

    [Fact]
    public void VotersAreUnknownUntilALeaderHasResponded()
    {
        var analysis = new ClusterAnalysis(
            Of("a", "b", "c").Says(0, Follower(1, 5, 0)).Fails(1, Outcome.Refused).Fails(2, Outcome.Refused)
        );
        Assert.Equal((null, null, null), (analysis.Raft.MemberCount, analysis.Raft.Voters, analysis.Raft.QuorumMargin));
        Assert.Equal([null, null, null], analysis.Raft.SafeToRestart);
    }

    [Fact]
    public void QuorumMarginIsUnknownUntilEveryMemberWasPolled()
    {
        var first = new ClusterAnalysis(Of("a", "b", "c").Says(0, Leader(1, 5, [1, 2, 3])));
        Assert.Null(first.Raft.QuorumMargin);
        Assert.All(first.Raft.SafeToRestart, safe => Assert.Null(safe));
    }

    [Fact]
    public void PartitionedVoterDoesNotCountForTheQuorumMargin()
    {
        var cut = Healthy().Says(2, Follower(3, 5, 0));
        Assert.Equal(0, new ClusterAnalysis(cut).Raft.QuorumMargin);
        Assert.Equal(-1, new ClusterAnalysis(cut.Fails(1, Outcome.Refused)).Raft.QuorumMargin);
    }

    [Fact]
    public void MemberWaitingForAnElectionIsNotPartitioned()
    {
        var leaderGone = Healthy().Fails(0, Outcome.Refused).Says(2, Follower(3, 5, 0)); // b still reports a as leader
        Assert.Equal(0, new ClusterAnalysis(leaderGone).Raft.QuorumMargin);
    }

    [Fact]
    public void MemberPolledBeforeTheElectionIsNotPartitioned()
    {
        var elected = Healthy().Says(2, Leader(3, 6, [1, 2, 3]), at: 5);
        Assert.Equal(1, new ClusterAnalysis(elected).Raft.QuorumMargin);
        Assert.Equal([true, true, true], new ClusterAnalysis(elected).Raft.SafeToRestart);
        // A member that was polled in the same tick or earlier may not know of the election yet.
        Assert.Equal(1, new ClusterAnalysis(elected.Says(0, Leader(1, 5, [1, 2, 3]), at: 5.004)).Raft.QuorumMargin);
        Assert.Equal(1, new ClusterAnalysis(elected.Says(1, Follower(2, 5, 0), at: 7, took: 3)).Raft.QuorumMargin);
    }

    [Fact]
    public void MemberStillInTheOldTermAfterTheElectionIsPartitioned()
    {
        var elected = Healthy().Says(1, Leader(2, 6, [1, 2, 3]), at: 5).Says(2, Follower(3, 6, 2), at: 5);
        var deposed = new ClusterAnalysis(elected.Says(0, Leader(1, 5, [1, 2, 3]), at: 10));
        Assert.Equal(0, deposed.Raft.QuorumMargin);
        Assert.Equal([true, false, false], deposed.Raft.SafeToRestart);
    }

    [Fact]
    public void PartitionedMemberStaysPartitionedAcrossElectionsUntilItReportsTheLeader()
    {
        var cut = Healthy().Says(2, Follower(3, 5, 0), at: 5);
        var elected = cut.Says(1, Leader(2, 6, [1, 2, 3]), at: 10);
        Assert.Equal(0, Track(cut, elected).Raft.QuorumMargin);
        Assert.Equal(0, Track(cut, elected, elected.Says(1, Leader(2, 7, [1, 2, 3]), at: 15)).Raft.QuorumMargin);
        Assert.Equal(1, Track(cut, elected, elected.Says(2, Follower(3, 6, 2), at: 15)).Raft.QuorumMargin);
    }

    [Fact]
    public void MemberOfALeaderlessClusterIsNotPartitionedWhenALeaderIsElected()
    {
        var leaderless = Healthy()
            .Fails(0, Outcome.Refused)
            .Says(1, Follower(2, 5, 0), at: 5)
            .Says(2, Follower(3, 5, 0), at: 5);
        var elected = new ClusterAnalysis(leaderless.Says(1, Leader(2, 6, [1, 2, 3]), at: 10));
        Assert.Equal(0, elected.Raft.QuorumMargin);
    }

    [Fact]
    public void DifferentTermsInTheFirstPollAreNotMistakenForAnElection()
    {
        var first = Of("a", "b", "c")
            .Says(2, Follower(3, 5, 0))
            .Says(0, Leader(1, 6, [1, 2, 3]))
            .Says(1, Follower(2, 6, 1));
        Assert.Equal(0, new ClusterAnalysis(first).Raft.QuorumMargin);
    }

    [Fact]
    public void QuorumMarginIsUnknownWhenNoMemberResponds()
    {
        var blind = new ClusterAnalysis(
            Healthy().Fails(0, Outcome.Timeout).Fails(1, Outcome.Timeout).Fails(2, Outcome.Timeout)
        );
        Assert.Null(blind.Raft.QuorumMargin);
        Assert.Equal([null, null, null], blind.Raft.SafeToRestart);
    }

    [Fact]
    public void AVoterThatIsNotConfiguredMakesTheMarginUnknown()
    {
        var analysis = new ClusterAnalysis(Of("a", "b").Says(0, Leader(1, 5, [1, 2, 3])).Says(1, Follower(2, 5, 1)));
        Assert.Equal((3, null), (analysis.Raft.Voters, analysis.Raft.QuorumMargin));
    }

    [Fact]
    public void FollowerSidecarWithoutPeersKnowsNeitherVotersNorQuorum()
    {
        var analysis = new ClusterAnalysis(Of(Rules with { Role = new LoneSidecar() }, "b").Says(0, Follower(2, 5, 1)));
        Assert.Equal(
            (null, null, null, null),
            (analysis.Raft.MemberCount, analysis.Raft.Voters, analysis.Raft.Quorum, analysis.Raft.QuorumMargin)
        );
        Assert.Null(analysis.Raft.SafeToRestart[0]);
        Assert.Null(analysis.Raft.Leader);
    }

    [Fact]
    public void LeaderSidecarKnowsVotersAndRestartSafetyButNotTheQuorumMargin()
    {
        var analysis = new ClusterAnalysis(
            Of(Rules with { Role = new LoneSidecar() }, "a").Says(0, Leader(1, 5, [1, 2, 3]))
        );
        Assert.Equal((3, 2, null), (analysis.Raft.Voters, analysis.Raft.Quorum, analysis.Raft.QuorumMargin));
        Assert.Equal(true, analysis.Raft.SafeToRestart[0]);
    }

    [Fact]
    public void RemovedMemberThatStillReportsALeaderIsNotAVoter()
    {
        var analysis = new ClusterAnalysis(Healthy().Says(0, Leader(1, 5, [1, 2])));
        Assert.Equal((2, 2, 0), (analysis.Raft.Voters, analysis.Raft.Quorum, analysis.Raft.QuorumMargin));
    }

    /// <summary>A leader initially reports a new voter as active, and keeps the peer entry of a crashed
    /// voter.</summary>
    [Theory]
    [InlineData(0, false)]
    [InlineData(90, null)]
    public void RestartIsNotSafeIfTheQuorumWouldDependOnAnUnpolledVoter(ulong match, bool? expected)
    {
        var snapshot = Of("a", "b")
            .Says(0, Leader(1, 5, [Peer(1), Peer(2), Peer(4, match: match)]))
            .Says(1, Follower(2, 5, 1));

        Assert.Equal([expected, expected], new ClusterAnalysis(snapshot).Raft.SafeToRestart);
    }
}
