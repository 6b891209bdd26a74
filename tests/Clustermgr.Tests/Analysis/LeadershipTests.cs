using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

public sealed class LeadershipTests
{
    [Fact]
    public void LeaderIsTheMemberThatClaimsLeadershipInTheHighestTerm()
    {
        var analysis = new ClusterAnalysis(Healthy());
        Assert.Equal("a", analysis.Raft.Leader?.Name);
        Assert.Equal(1, analysis.Raft.Leaders);
    }

    [Fact]
    public void DeposedLeaderInAnOldTermIsNotTheLeader()
    {
        var cut = Healthy().Says(1, Leader(2, 6, [1, 2, 3])).Says(2, Follower(3, 6, 2));
        Assert.Equal("b", new ClusterAnalysis(cut).Raft.Leader?.Name);
        Assert.Equal(1, new ClusterAnalysis(cut).Raft.Leaders);
    }

    [Fact]
    public void LeaderIsUnknownUntilTheNewlyElectedLeaderResponds()
    {
        var blocked = Healthy().Says(2, Follower(3, 6, 2));
        var analysis = new ClusterAnalysis(blocked);
        Assert.Null(analysis.Raft.Leader);
        Assert.Empty(analysis.Raft.Peers);
        Assert.Equal(2UL, analysis.Raft.ReportedLeader);
    }

    [Fact]
    public void DeadLeaderIsStillReportedByTheFollowers()
    {
        var dead = Healthy().Fails(0, Outcome.Refused, times: 3);
        var analysis = new ClusterAnalysis(dead);
        Assert.Null(analysis.Raft.Leader);
        Assert.Equal(1UL, analysis.Raft.ReportedLeader);
        Assert.False(analysis.Raft.DescribeLeader()!.Answers);
    }

    [Fact]
    public void DifferentLeadersInTheHighestTermAreBothCounted()
    {
        var split = Healthy().Says(2, Follower(3, 5, 2));
        Assert.Equal(2, new ClusterAnalysis(split).Raft.Leaders);
    }

    [Fact]
    public void LeaderChangeIsCountedOncePerMemberThatObservedIt()
    {
        var after = Healthy()
            .Says(1, Follower(2, 5, 0))
            .Says(1, Leader(2, 6, [1, 2, 3]))
            .Says(2, Follower(3, 5, 0))
            .Says(2, Follower(3, 6, 2))
            .Says(2, Follower(3, 6, 2));
        Assert.Equal([0, 1, 1], after.Members.Select(member => member.LeaderChanges));
    }

    [Fact]
    public void ReelectionOfTheSameLeaderIsNotALeaderChange()
    {
        var after = Healthy().Says(1, Follower(2, 5, 0)).Says(1, Follower(2, 6, 1));
        Assert.Equal(0, after.Members[1].LeaderChanges);
    }

    [Fact]
    public void TermsAboveTwoToThe53AreComparedExactly()
    {
        const ulong term = (1UL << 60) + 1;
        var close = Of("a", "b", "c").Says(0, Leader(1, term - 1, [1, 2, 3])).Says(1, Leader(2, term, [1, 2, 3]));
        Assert.Equal("b", new ClusterAnalysis(close).Raft.Leader?.Name);
    }

    [Fact]
    public void DeadMemberWithTheHighestTermStaysLeaderUntilItsResponseIsStale()
    {
        var died = Healthy().Says(1, Leader(2, 6, [1, 2, 3])).Fails(1, Outcome.Refused);
        Assert.Null(new ClusterAnalysis(died).Raft.ReportedLeader); // the others are in the previous term
        Assert.Equal(2UL, died.LastNamedLeader);
        // The higher term counts until the dead member's last response is stale.
        Assert.Equal("b", new ClusterAnalysis(died).Raft.Leader?.Name);
    }
}
