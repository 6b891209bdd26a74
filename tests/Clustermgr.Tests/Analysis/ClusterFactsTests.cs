using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>The cluster facts that the status page, the API and the command line share.</summary>
public sealed class ClusterFactsTests
{
    [Fact]
    public void AMemberThatWasRemovedAndStillRunsIsNotCounted()
    {
        var snapshot = Of("a", "b", "c").Says(0, Leader(1, 5, [1, 2])).Says(1, Follower(2, 5, 1));
        var analysis = new ClusterAnalysis(snapshot.Says(2, Follower(3, 5, 1)));
        Assert.Equal((2, 2), analysis.Raft.CountMembers());
        Assert.Equal([false, false, true], analysis.Raft.Members.Select(member => member.Raft == RaftStanding.Removed));
        Assert.Equal((2, 3), Count(snapshot.Fails(2, Outcome.Refused)));
        // The leader's member list is stale, so member c may have been added in the meantime.
        Assert.Equal((2, 3), Count(analysis.Snapshot.Fails(0, Outcome.Refused, at: 60, times: 3)));

        static (int, int) Count(ClusterSnapshot snapshot) => new ClusterAnalysis(snapshot).Raft.CountMembers();
    }

    [Fact]
    public void LeaderIsTakenFromTheFollowersWhenItIsDownOrNotConfigured()
    {
        var healthy = new ClusterAnalysis(Healthy());
        Assert.Equal(new LeaderFacts("a", 1, 5, true), healthy.Raft.DescribeLeader());
        Assert.Null(healthy.Raft.FindUnlistedLeader());

        var silent = new ClusterAnalysis(Healthy().Fails(0, Outcome.Timeout, times: 3));
        Assert.Equal(new LeaderFacts("a", 1, 5, false), silent.Raft.DescribeLeader());
        Assert.Null(silent.Raft.FindUnlistedLeader());

        var unlisted = new ClusterAnalysis(Of("b").Says(0, Follower(2, 5, 1)));
        Assert.Equal(new LeaderFacts("a:9998", 1, 5, null), unlisted.Raft.DescribeLeader());
        Assert.Equal("a:9998", unlisted.Raft.FindUnlistedLeader());

        Assert.Null(new ClusterAnalysis(Of("b").Says(0, Follower(2, 5, 0))).Raft.DescribeLeader());
    }

    [Fact]
    public void DiskTotalIsUnknownUnlessEveryIdcReportsItsCount()
    {
        IdcReading z0 = new()
        {
            Idc = "z0",
            Available = 12,
            Expired = 2,
            Broken = 3,
        };
        IdcReading z1 = new()
        {
            Idc = "z1",
            Available = 10,
            Expired = 1,
        };
        var analysis = new ClusterAnalysis(Of("a").Says(0, Leader(1, 5, [1]).WithSpace(z0, z1)));

        Assert.Equal(19, DiskFacts.Sum(analysis.Storage, analysis.Storage.CountUsable));
        Assert.Null(DiskFacts.Sum(analysis.Storage, (_, idc) => idc.Broken));
        Assert.Null(DiskFacts.Sum(new ClusterAnalysis(Healthy()).Storage, analysis.Storage.CountUsable));
        Assert.Null(DiskFacts.Sum(analysis.Storage, (_, _) => long.MaxValue));
        Assert.Equal(["blobnode"], DiskFacts.NodeTypes(analysis.Raft.Leader!.Reading).Select(node => node.Type));
    }

    [Fact]
    public void MemberLagIsTakenFromTheLeadersPeerList()
    {
        var leader = Leader(1, 5, [Peer(1), Peer(2, match: 70), Peer(3)]);
        var analysis = new ClusterAnalysis(Healthy().Says(0, leader));

        Assert.Equal([0UL, 30UL, 0UL], analysis.Snapshot.Members.Select(member => analysis.Raft.GetLag(member)));
        Assert.Equal(3, analysis.Raft.MembersUp);
    }

    [Theory]
    [InlineData(0.5, "less than a minute")]
    [InlineData(1, "about 1m")]
    [InlineData(59.5, "about 60m")]
    [InlineData(80, "about 1h20m")]
    [InlineData(2880, "about 2 days")]
    public void RemainingTimeIsFormattedAsAnApproximation(double minutes, string text) =>
        Assert.Equal(text, ProgressFacts.FormatApproximate(TimeSpan.FromMinutes(minutes)).ToString());
}
