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
                new ClusterAnalysis(snapshot with { Members = snapshot.Members.SetItem(1, member) }).Raft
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

        Assert.Equal(expected, LeaderEligibility.IsAnyInTransition(new ClusterAnalysis(snapshot).Raft));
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

        Assert.True(new ClusterAnalysis(snapshot).Raft.SafeToRestart[0]);
        Assert.False(
            new ClusterAnalysis(snapshot with { Members = snapshot.Members.SetItem(1, stuck) }).Raft.SafeToRestart[0]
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
            new ClusterAnalysis(snapshot)
                .Diagnosis.Conditions.Single(condition => condition.Kind == ConditionKind.PeerNotReplicating)
                .Text
        );
    }

    [Theory]
    [InlineData(9, 0, "knows fewer volumes than another member")]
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
    [InlineData(100, 10, false)] // the follower answered before the five new volumes
    [InlineData(99, 10, true)]
    [InlineData(100, 1, true)] // one log entry cannot create five volumes
    [InlineData(95, 20, false)] // the follower is more than one poll behind
    [InlineData(104, 0, true)] // the follower has applied the same log
    public void NewVolumesExcuseAtMostTheirOwnNumber(long volumes, int behind, bool differs)
    {
        var snapshot = Healthy()
            .Says(0, Leader(1, 5, [1, 2, 3], 2000) with { Volumes = new() { Total = 100 } })
            .Says(0, Leader(1, 5, [1, 2, 3], 2010) with { Volumes = new() { Total = 105 } })
            .Says(1, Follower(2, 5, 1, 2010 - (ulong)behind) with { Volumes = new() { Total = volumes } });

        Assert.Equal(differs, Find(snapshot, snapshot.Members[1]) is not null);
    }

    [Theory]
    [InlineData(0.005, 0.5)]
    [InlineData(0.5, 0.005)]
    public void HealthyFollowerNeverDiffersWhileTheClusterGrows(double leaderTakes, double followerTakes) =>
        Assert.All(Grow(leaderTakes, followerTakes, lacking: 0), analysis =>
        {
            Assert.False(analysis.Diagnosis.Holds(ConditionKind.MemberDiffers));
            Assert.All(analysis.Raft.SafeToRestart, isSafe => Assert.True(isSafe));
            Assert.Null(analysis.Raft.Peers[1].IneligibleReason);
        });

    [Theory]
    [InlineData(0.005, 0.5)]
    [InlineData(0.5, 0.005)]
    public void FollowerThatLacksVolumesAlwaysDiffersWhileTheClusterGrows(double leaderTakes, double followerTakes) =>
        Assert.All(Grow(leaderTakes, followerTakes, lacking: 39), analysis =>
        {
            Assert.Matches(
                @"^b knows (\d+10 volumes, and [ac] \d+50|\d+60 volumes, and [ac] \d+00),",
                Assert.Single(analysis.Diagnosis.FindHolding(ConditionKind.MemberDiffers)).Text
            );
            Assert.NotNull(analysis.Raft.Peers[1].IneligibleReason);
        });

    [Theory]
    [InlineData(100, 61, "b")]
    [InlineData(61, 100, "c")]
    [InlineData(0, 100, "c")]
    public void OnlyAFollowerThatKnowsFewerVolumesIsToBeEmptied(long known, long own, string emptied)
    {
        var snapshot = Healthy()
            .Says(0, Leader(1, 5, [1, 2, 3], 2000) with { Volumes = new() { Total = known } })
            .Says(1, Follower(2, 5, 1, 2000) with { Volumes = new() { Total = own } })
            .Says(2, Follower(3, 5, 1, 2000) with { Volumes = new() { Total = known } });

        var found = new ClusterAnalysis(snapshot).Diagnosis.FindHolding(ConditionKind.MemberDiffers).ToList();

        Assert.Equal([emptied], Find("with empty metadata directories"));
        Assert.Equal(known < own ? ["a"] : [], Find("transfer leadership to b"));

        IEnumerable<string> Find(string advice) =>
            found.Where(one => one.Text.Contains(advice, StringComparison.Ordinal)).Select(one => one.Subject.Member);
    }

    /// <summary>The analysis after each response, from the third round on. Ten volumes are created a second, with two
    /// log entries each, and member b applies them 0.1 s late.</summary>
    private static IEnumerable<ClusterAnalysis> Grow(double leaderTakes, double followerTakes, int lacking)
    {
        var snapshot = Healthy();
        double[] takes = [leaderTakes, followerTakes, leaderTakes];
        for (var second = 5; second <= 25; second += 5)
        {
            foreach (var index in Enumerable.Range(0, 3).OrderBy(index => takes[index]))
            {
                var volumes = 1000 + (second * 10) - (index == 1 ? 1 : 0);
                var log = 2 * (ulong)volumes;
                var reading =
                    index == 0
                        ? Leader(1, 5, [Peer(1, match: log), Peer(2, match: log), Peer(3, match: log)], log)
                        : Follower((ulong)index + 1, 5, 1, log);
                reading = reading with { Volumes = new() { Total = volumes - (index == 1 ? lacking : 0) } };
                snapshot = snapshot.Says(index, reading, second + takes[index], takes[index]);
                if (second >= 15)
                {
                    yield return new ClusterAnalysis(snapshot);
                }
            }
        }
    }

    private static string? Find(ClusterSnapshot snapshot, MemberRecord member) =>
        LeaderEligibility.FindIneligibleReason(snapshot, snapshot.Members[0], member);
}
