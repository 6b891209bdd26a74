using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Reasons why a voter must not become the leader even though it replicates the log.</summary>
public sealed class LeaderEligibilityTests
{
    [Fact]
    public void MemberWithStalledApplyIsUnfitToLead()
    {
        var snapshot = Healthy();
        var stuck = snapshot.Members[1] with
        {
            NotAppliedSince = snapshot.Members[1].RequestedAt - Thresholds.AppliesWithin,
        };

        Assert.Equal("does not apply entries that are committed", Find(snapshot, stuck));
        Assert.Null(Find(snapshot, stuck with { NotAppliedSince = snapshot.At }));
    }

    [Theory]
    [InlineData(true, true, true)]
    [InlineData(true, false, false)]
    [InlineData(false, true, true)]
    [InlineData(false, false, null)]
    public void ApplyStallIsUnknownUntilTheFirstApplyIsOverdue(bool hasApplied, bool isOverdue, bool? expected)
    {
        var snapshot = Healthy();
        var limit = hasApplied ? Thresholds.AppliesWithin : Thresholds.FirstAppliesWithin;
        var member = snapshot.Members[1] with
        {
            HasApplied = hasApplied,
            NotAppliedSince = snapshot.Members[1].RequestedAt - (isOverdue ? limit : limit / 2),
        };

        Assert.Equal(expected, LeaderEligibility.IsApplyStalled(member));
        Assert.Equal(
            expected is null,
            LeaderEligibility.IsAnyInTransition(
                ClusterAnalysis.FromSnapshot(snapshot with { Members = snapshot.Members.SetItem(1, member) }).Raft
            )
        );
    }

    [Theory]
    [InlineData(0UL, false)]
    [InlineData(2UL, true)]
    public void LeadershipTransferCountsAsAClusterInTransition(ulong transferee, bool expected)
    {
        var leader = Leader(1, 5, [1, 2, 3]);
        var snapshot = Healthy().Says(0, leader with { Raft = leader.Raft with { Transferee = transferee } });

        Assert.Equal(expected, LeaderEligibility.IsAnyInTransition(ClusterAnalysis.FromSnapshot(snapshot).Raft));
    }

    /// <summary>Restarting the leader causes an election, which the stalled follower could win.</summary>
    [Fact]
    public void LeaderIsNotSafeToRestartWhileAFollowersApplyIsStalled()
    {
        var snapshot = Healthy();
        var stuck = snapshot.Members[1] with
        {
            NotAppliedSince = snapshot.Members[1].RequestedAt - Thresholds.AppliesWithin,
        };

        Assert.True(ClusterAnalysis.FromSnapshot(snapshot).Raft.SafeToRestart[0]);
        Assert.False(
            ClusterAnalysis
                .FromSnapshot(snapshot with { Members = snapshot.Members.SetItem(1, stuck) })
                .Raft.SafeToRestart[0]
        );
    }

    [Fact]
    public void PeerNotReplicatingTextPointsOutAWrongNodeId()
    {
        var probed = Peer(4) with { Host = "d:10110", State = PeerState.Probe };
        var snapshot = Of("a", "b", "d")
            .Says(0, Leader(1, 5, [Peer(1), Peer(2), probed]))
            .Says(1, Follower(2, 5, 1))
            .Says(2, Follower(3, 5, 1));

        Assert.Equal(
            "Node 4 (d:10110): node 3 answers at d:9998, the address of node 4. Correct nodeId in its configuration file.",
            ClusterAnalysis
                .FromSnapshot(snapshot)
                .Diagnosis.Conditions.Single(condition => condition.Kind == ConditionKind.PeerNotReplicating)
                .Text
        );
    }

    [Theory]
    [InlineData(9, 0, "has metadata that differs from the leader's")]
    [InlineData(10, 0, null)]
    [InlineData(9, 1_000_000, null)] // the follower lags, and has not applied the newest volumes yet
    public void MemberWithADifferentVolumeCountIsUnfitToLead(long volumes, int behind, string? expected)
    {
        const ulong Commit = 2_000_000;
        var snapshot = Healthy()
            .Says(0, Leader(1, 5, [1, 2, 3], Commit) with { Volumes = new() { Total = 10 } })
            .Says(1, Follower(2, 5, 1, Commit - (ulong)behind) with { Volumes = new() { Total = volumes } });

        Assert.Equal(expected, Find(snapshot, snapshot.Members[1]));
    }

    [Theory]
    [InlineData(100, 1, false)] // the follower answered before the five new volumes
    [InlineData(99, 1, true)]
    [InlineData(104, 0, true)] // the follower has applied the same log
    public void NewVolumesExcuseAtMostTheirOwnNumber(long volumes, int behind, bool differs)
    {
        var snapshot = Healthy()
            .Says(0, Leader(1, 5, [1, 2, 3], 2000) with { Volumes = new() { Total = 100 } })
            .Says(0, Leader(1, 5, [1, 2, 3], 2005) with { Volumes = new() { Total = 105 } })
            .Says(1, Follower(2, 5, 1, 2005 - (ulong)behind) with { Volumes = new() { Total = volumes } });

        Assert.Equal(differs, Find(snapshot, snapshot.Members[1]) is not null);
    }

    private static string? Find(ClusterSnapshot snapshot, MemberRecord member) =>
        LeaderEligibility.FindIneligibleReason(snapshot, snapshot.Members[0], member);
}
