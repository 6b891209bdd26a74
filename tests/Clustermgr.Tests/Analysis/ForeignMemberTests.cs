using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>One configured URL belongs to another cluster, whose nodes have the same IDs. Such a member is called
/// foreign.</summary>
public sealed class ForeignMemberTests
{
    [Theory]
    [InlineData(2UL, 0, 1, 2)]
    [InlineData(2UL, 2, 0, 1)]
    [InlineData(2UL, 2, 1, 0)]
    [InlineData(3UL, 2, 1, 0)]
    [InlineData(3UL, 1, 0, 2)]
    public void ForeignFollowerWithAHigherTermDoesNotReplaceTheLeader(ulong id, params int[] order)
    {
        StatReading[] answers = [Leader(1, 5, [1, 2, 3]), Follower(2, 5, 1), Follower(id, 900, 1)];
        var snapshot = order.Aggregate(Of("a", "b", "x"), (before, i) => before.Says(i, answers[i]));
        var analysis = new ClusterAnalysis(snapshot);

        Assert.Equal(
            [Outcome.Ok, Outcome.Ok, Outcome.OtherCluster],
            snapshot.Members.Select(member => member.Outcome!.Value)
        );
        Assert.Equal(
            "these members belong to different clusters: a, b (term 5, commit 100) and x (term 900, commit 100)",
            snapshot.Members[2].Detail
        );
        Assert.Equal(("a", 1, 1UL), (analysis.Raft.Leader?.Name, analysis.Raft.Leaders, analysis.Raft.ReportedLeader));
        Assert.Null(analysis.Raft.QuorumMargin); // node 3 is not polled
    }

    [Theory]
    [InlineData(0UL)] // the other cluster has no quorum
    [InlineData(2UL)]
    public void ForeignMemberStaysForeignUntilItsUrlIsCorrected(ulong leader)
    {
        var snapshot = Healthy();
        for (var at = 5; at <= 60; at += 5)
        {
            snapshot = snapshot
                .Says(2, Follower(3, 900, leader), at)
                .Says(0, Leader(1, 5, [1, 2, 3]), at)
                .Says(1, Follower(2, 5, 1), at);
            // In the first poll, the higher term could still be the result of an election that has just ended.
            Assert.Equal(at == 5 ? null : "a", new ClusterAnalysis(snapshot).Raft.Leader?.Name);
            Assert.Equal(at == 5 ? Outcome.Ok : Outcome.OtherCluster, snapshot.Members[2].Outcome);
        }
        Assert.Equal(Start.AddSeconds(10), snapshot.Members[2].Since);
        Assert.Equal(Outcome.Ok, snapshot.Says(2, Follower(3, 5, 1), 65).Members[2].Outcome); // the URL was corrected
    }

    [Fact]
    public void LeaderWithoutPolledFollowersIsAcceptedAfterTheStepDownTimeout()
    {
        var snapshot = Of("a", "b", "x").Fails(1, Outcome.Refused);
        for (var at = 0; at <= 20; at += 5)
        {
            snapshot = snapshot.Says(2, Follower(3, 900, 1), at).Says(0, Leader(1, 5, [1, 2, 3]), at);
            Assert.Null(new ClusterAnalysis(snapshot).Raft.Leader);
        }
        snapshot = snapshot.Says(0, Leader(1, 5, [1, 2, 3]), 25);
        Assert.Equal("a", new ClusterAnalysis(snapshot).Raft.Leader?.Name);
    }

    /// <summary>A leader whose host was frozen learns of the new term as late as a partitioned leader does.</summary>
    [Fact]
    public void ResumedOldLeaderDoesNotMakeTheNewLeaderForeign()
    {
        var snapshot = Of("a", "b", "c").Says(0, Leader(1, 5, [1, 2, 3])).Fails(1, Outcome.Invalid);
        for (var at = 5; at <= 40; at += 5)
        {
            snapshot = snapshot.Fails(0, Outcome.Timeout, at).Says(2, Leader(3, 6, [1, 2, 3]), at);
        }
        snapshot = snapshot.Says(0, Leader(1, 5, [1, 2, 3]), 45);

        Assert.Equal("c", new ClusterAnalysis(snapshot).Raft.Leader?.Name);
        Assert.Equal(Outcome.Ok, snapshot.Members[2].Outcome);
    }

    [Fact]
    public void VoterThatKeepsReportingALeaderOfALowerTermIsForeign()
    {
        var snapshot = Of("a", "b", "x");
        for (var at = 0; at <= 25; at += 5)
        {
            Assert.NotEqual(Outcome.OtherCluster, snapshot.Members[2].Outcome);
            snapshot = snapshot
                .Says(0, Leader(1, 5, [1, 2, 3]), at)
                .Says(1, Follower(2, 5, 1), at)
                .Says(2, Follower(3, 4, 1), at);
        }
        Assert.Equal(Outcome.OtherCluster, snapshot.Members[2].Outcome);
    }

    [Fact]
    public void LearnerThatKeepsReportingAnOldLeaderIsNotForeign()
    {
        var snapshot = Of("a", "b", "l");
        for (var at = 0; at <= 60; at += 5)
        {
            snapshot = snapshot
                .Says(0, Leader(1, 5, [Peer(1), Peer(2), Peer(3, learner: true)]), at)
                .Says(1, Follower(2, 5, 1), at)
                .Says(2, Follower(3, 4, 1), at);
        }
        Assert.Equal(Outcome.Ok, snapshot.Members[2].Outcome);
    }

    /// <summary>The URLs are two followers of one cluster and the leader of another. The majority decides which URL is
    /// wrong.</summary>
    [Theory]
    [InlineData(3UL, 5000UL, 5000UL)]
    [InlineData(900UL, 5000UL, 5000UL)]
    [InlineData(5UL, 5000UL, 100UL)]
    [InlineData(5UL, 100UL, 5000UL)]
    public void LeaderBelongsToAnotherClusterWhenMostMembersFollowADifferentLeader(
        ulong term,
        ulong leaders,
        ulong followers
    )
    {
        var snapshot = Of("x", "b", "c");
        for (var at = 0; at <= 150; at += 5)
        {
            PeerReading[] peers = [Peer(1), Peer(2, match: leaders), Peer(3, match: leaders)];
            snapshot = snapshot
                .Says(at % 3, Answer(at % 3), at)
                .Says((at + 1) % 3, Answer((at + 1) % 3), at)
                .Says((at + 2) % 3, Answer((at + 2) % 3), at);
            Assert.Equal([Outcome.Ok, Outcome.Ok], snapshot.Members.Skip(1).Select(member => member.Outcome!.Value));
            Assert.True(at < 80 || snapshot.Members[0].Outcome == Outcome.OtherCluster, $"after {at} s");

            StatReading Answer(int index) =>
                index == 0 ? Leader(1, term, peers, leaders) : Elsewhere(Follower((ulong)index + 1, 5, 1, followers));
        }
        Assert.StartsWith(
            "these members belong to different clusters: x (",
            snapshot.Members[0].Detail,
            StringComparison.Ordinal
        );
        Assert.Equal("y:9998", new ClusterAnalysis(snapshot).Raft.FindUnlistedLeader());
    }

    /// <summary>Otherwise the exporter would suggest adding the foreign member's leader to the configuration.</summary>
    [Fact]
    public void AFollowerOfAHigherTermIsForeignWhenMoreMembersFollowAnotherLeader()
    {
        var snapshot = Of("x", "b", "c");
        for (var at = 0; at <= 30; at += 5)
        {
            snapshot = snapshot
                .Says(0, Follower(3, 900, 1) with { LeaderHost = "z:9998" }, at)
                .Says(1, Elsewhere(Follower(2, 5, 1)), at)
                .Says(2, Elsewhere(Follower(3, 5, 1)), at);
        }
        Assert.Equal(
            [Outcome.OtherCluster, Outcome.Ok, Outcome.Ok],
            snapshot.Members.Select(member => member.Outcome!.Value)
        );
        Assert.Equal("y:9998", new ClusterAnalysis(snapshot).Raft.FindUnlistedLeader());
    }

    [Fact]
    public void FollowerWithALowerCommitIndexIsNotTakenForAnotherClustersMember()
    {
        var snapshot = Healthy();
        for (var at = 5; at <= 300; at += 5)
        {
            snapshot = snapshot.Says(0, Leader(1, 5, [1, 2, 3]), at).Says(1, Follower(2, 5, 1, commit: 50), at);
        }
        Assert.Equal(Outcome.Ok, snapshot.Members[1].Outcome);
    }

    [Fact]
    public void LaggingFollowerIsNotForeign()
    {
        var snapshot = Of("a", "b", "c");
        for (var at = 0; at <= 300; at += 5)
        {
            var commit = 1000 + (ulong)at;
            snapshot = snapshot
                .Says(0, Leader(1, 5, [Peer(1), Peer(2, match: commit), Peer(3, match: 100)], commit), at)
                .Says(1, Elsewhere(Follower(2, 5, 1, commit + 3)), at, took: 0.5) // responds a moment after the leader
                .Says(2, Elsewhere(Follower(3, 5, 1, 100)), at);
            Assert.All(snapshot.Members, member => Assert.Equal(Outcome.Ok, member.Outcome));
        }
    }

    /// <summary>Each member takes the leader's address from its own configuration file, so the spellings may
    /// differ.</summary>
    [Fact]
    public void DifferentLeaderAddressCausesDoubtOnlyInTheFirstPoll()
    {
        var snapshot = Of("x", "b", "c");
        for (var at = 0; at <= 10; at += 5)
        {
            snapshot = snapshot
                .Says(0, Leader(1, 5, [Peer(1), Peer(2), Peer(3)]), at)
                .Says(1, Elsewhere(Follower(2, 5, 1)), at)
                .Says(2, Elsewhere(Follower(3, 5, 1)), at);
            Assert.Equal(
                at == 0 ? "b names another leader than x: y:9998 in term 5" : null,
                ForeignMembers.DescribeDoubt(snapshot)
            );
        }
    }

    private static StatReading Elsewhere(StatReading reading) => reading with { LeaderHost = "y:9998" };

    /// <summary>The other members last responded before the election; the new leader responds three seconds
    /// later.</summary>
    [Fact]
    public void NewLeaderIsNotForeignWhileOtherResponsesPredateTheElection()
    {
        var elected = Healthy()
            .Says(0, Leader(1, 5, [1, 2, 3]), at: 5)
            .Says(1, Follower(2, 5, 1), at: 5)
            .Says(2, Leader(3, 6, [1, 2, 3]), at: 8, took: 3);

        Assert.Equal("c", new ClusterAnalysis(elected).Raft.Leader?.Name);
    }
}
