namespace ClustermgrExporter.Tests.Commands.Admin;

/// <summary>Tests the safety checks of membership changes. The result is "fine", "forcible" (refused without --force)
/// or "refused". <see cref="ClusterDiagram"/> explains the cluster notation.</summary>
public sealed class GuardTests
{
    [Theory]
    [InlineData("1L 2 3", 3, "fine")]
    [InlineData("1L 2 3 4 5", 3, "fine")]
    [InlineData("1L 2 3d", 3, "fine")] // the removed member is the dead one
    [InlineData("1L 2 3x", 3, "forcible")] // node 3 is active in raft, so its HTTP address may be wrong
    [InlineData("1L 2 3dx", 3, "fine")]
    [InlineData("1L 2 3d", 2, "refused")]
    [InlineData("1L 2 3x", 2, "forcible")] // the leader still reports node 3 as active
    [InlineData("1L 2 3dx", 2, "refused")]
    [InlineData("1L 2 3z", 2, "forcible")]
    [InlineData("1L 2 3p", 2, "forcible")]
    [InlineData("1L 2 3u", 2, "fine")] // node 3 is not polled, but the leader reports it as active
    [InlineData("1L 2 3ud", 2, "refused")]
    [InlineData("1L 2u 3x", 2, "forcible")] // the unreachable URL may belong to node 2 or 3
    [InlineData("1L 2u 3x", 3, "forcible")]
    [InlineData("1L 2u 3u 4x", 2, "forcible")] // the unreachable URL may belong to node 2
    [InlineData("1L 2 3 4d 5", 2, "fine")] // three of the remaining four are healthy: a majority
    [InlineData("1L 2 3 4d 5d", 2, "refused")]
    [InlineData("1L 2 3 4d 5d", 5, "fine")]
    [InlineData("1L 2 3l", 2, "forcible")] // one voter remains: the leader
    [InlineData("1L 2d 3l", 2, "forcible")]
    [InlineData("1L 2d 3 4l", 4, "fine")] // learners do not count toward the quorum
    [InlineData("1L 2 3", 1, "refused")]
    [InlineData("1L 2 3", 9, "refused")]
    public void MemberRemoveGuardDependsOnTheHealthOfTheRemainingVoters(string cluster, ulong peer, string expected) =>
        Assert.Equal(expected, Classify(MemberGuards.Remove(ClusterDiagram.Cluster(cluster), peer)));

    [Theory]
    [InlineData("1L 2 3", false, "fine")]
    [InlineData("1L 2", false, "fine")]
    [InlineData("1L", false, "forcible")] // the quorum would be two of two, and the new voter is not running yet
    [InlineData("1L", true, "fine")]
    [InlineData("1L 2 3d", false, "forcible")]
    [InlineData("1L 2 3x", false, "forcible")]
    [InlineData("1L 2 3z", false, "forcible")]
    [InlineData("1L 2 3d", true, "fine")]
    [InlineData("1L 2 3 4d 5", false, "fine")]
    public void MemberAddGuardRequiresForceWhenTheNewVoterWouldBreakTheQuorum(
        string cluster,
        bool learner,
        string expected
    ) =>
        Assert.Equal(
            expected,
            Classify(MemberGuards.Add(ClusterDiagram.Cluster(cluster), new NewMember(9, "9:10110", "9:9998", learner)))
        );

    [Theory]
    [InlineData("1L 2 3", 2, "fine")]
    [InlineData("1L 2 3z", 2, "fine")]
    [InlineData("1L 2z 3", 2, "forcible")]
    [InlineData("1L 2p 3", 2, "forcible")]
    [InlineData("1L 2x 3", 2, "forcible")]
    [InlineData("1L 2u 3", 2, "fine")]
    [InlineData("1L 2d 3", 2, "refused")]
    [InlineData("1L 2l 3", 2, "refused")]
    [InlineData("1L 2 3", 1, "refused")]
    [InlineData("1L 2 3", 9, "refused")]
    public void LeaderTransferGuardDependsOnTheHealthOfTheTarget(string cluster, ulong peer, string expected) =>
        Assert.Equal(expected, Classify(LeaderGuards.Transfer(ClusterDiagram.Cluster(cluster), peer)));

    [Theory, InlineData(0, false), InlineData(39, true)]
    public void LeaderTransferInAGrowingClusterIsRefusedOnlyIfTheTargetLacksVolumes(int lacking, bool isRefused)
    {
        var snapshot = Cluster.Healthy();
        foreach (var (at, log, volumes) in new[] { (5, 100UL, 100), (10, 200UL, 150) })
        {
            snapshot = snapshot
                .Says(0, Cluster.Leader(1, 5, [1, 2, 3], log) with { Volumes = new() { Total = volumes } }, at)
                .Says(
                    1,
                    Cluster.Follower(2, 5, 1, log - 2) with
                    {
                        Volumes = new() { Total = volumes - 1 - lacking },
                    },
                    at
                );
        }

        var objections = LeaderGuards.Transfer(new ClusterAnalysis(snapshot), 2).Objections;

        Assert.Equal(isRefused, objections.Any(objection => !objection.Forcible));
    }

    [Fact]
    public void LeaderTransferGuardObjectsWhenTheLagOfTheTargetIsUnknown()
    {
        var analysis = ClusterDiagram.Cluster("1L 2 3");
        analysis = Stages.Analyze(analysis.Snapshot, raft: stage =>
            stage with
            {
                Peers = [.. analysis.Raft.Peers.Select(peer => peer with { LagEntries = null })],
            }
        );
        Assert.Contains(
            "the leader does not report how far node 2 (2:9998) lags behind: until it has caught up the leader takes no "
                + "writes",
            $"{string.Join('|', LeaderGuards.Transfer(analysis, 2).Objections)}",
            StringComparison.Ordinal
        );
    }

    /// <summary>Covers all clusters of two to five voters, with or without --force.</summary>
    [Fact]
    public void AllowedRemovalAlwaysLeavesAMajorityOfActiveVoters()
    {
        var asked = 0;
        var allowed = 0;
        foreach (
            var others in Enumerable
                .Range(1, 4)
                .SelectMany(count => States(count, ["", "z", "d", "x", "dx", "p", "u", "ud"]))
        )
        {
            var active = 1 + others.Count(state => !state.Contains('d'));
            var cluster = ClusterDiagram.Cluster(
                string.Join(' ', ["1L", .. others.Select((state, i) => $"{i + 2}{state}")])
            );
            for (var i = 0; i < others.Length; i++)
            {
                asked++;
                var left = active - (others[i].Contains('d') ? 0 : 1);
                if (Classify(MemberGuards.Remove(cluster, (ulong)i + 2)) == "refused")
                {
                    continue;
                }
                allowed++;
                Assert.True(left >= (others.Length / 2) + 1, $"removing {i + 2} of {string.Join(' ', others)}");
            }
        }
        Assert.InRange(allowed, 1, asked - 1);
    }

    private static IEnumerable<string[]> States(int count, string[] states) =>
        count == 0
            ?
            [
                [],
            ]
            : States(count - 1, states).SelectMany(before => states.Select(state => (string[])[.. before, state]));

    private static string Classify(GuardResult result) =>
        result.Objections.IsEmpty ? "fine"
        : result.Objections.All(objection => objection.Forcible) ? "forcible"
        : "refused";
}
