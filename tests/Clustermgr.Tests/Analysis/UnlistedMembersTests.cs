using Clustermgr.Configuration;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>A configuration that lacks members is named as such, and is not taken for a lost quorum.</summary>
public sealed class UnlistedMembersTests
{
    private static readonly StatReading LeaderOfThree = Leader(1, 5, [1, 2, 3]);

    private static readonly Dictionary<string, (ClusterSnapshot Snapshot, string Unlisted, bool MayHaveQuorum)> Rows =
        new()
        {
            ["all are listed"] = (Healthy(), "", false),
            ["only the leader"] = (Of("a").Says(0, LeaderOfThree), "b:9998, c:9998", true),
            ["two of three"] = (Of("a", "b").Says(0, LeaderOfThree).Says(1, Follower(2, 5, 1)), "c:9998", false),
            ["one has never responded"] = (Of("a", "b").Says(0, LeaderOfThree), "", false),
            ["a learner is missing"] = (Of("a").Says(0, Leader(1, 5, [Peer(1), Peer(2, learner: true)])), "", false),
            ["members share a host"] = (
                Of("a", "b")
                    .Says(0, Leader(1, 5, [Peer(1), Peer(2), Peer(3) with { Host = "a:10110" }]))
                    .Says(1, Follower(2, 5, 1)),
                "node 3 (raft a:10110)",
                false
            ),
            ["only a follower"] = (Of("b").Says(0, Follower(2, 5, 1)), "the leader a:9998", true),
            ["only followers"] = (
                Of("b", "c").Says(0, Follower(2, 5, 1)).Says(1, Follower(3, 5, 1)),
                "the leader a:9998",
                false
            ),
            ["a sidecar"] = (Of(Rules with { Role = new LoneSidecar() }, "a").Says(0, LeaderOfThree), "", false),
        };

    public static TheoryData<string> Situations => [.. Rows.Keys];

    [Theory]
    [MemberData(nameof(Situations))]
    public void MissingVotersAreNamedAndMayFormAQuorum(string situation)
    {
        var (snapshot, unlisted, mayHaveQuorum) = Rows[situation];

        Assert.Equal(
            (unlisted, mayHaveQuorum),
            (string.Join(", ", UnlistedMembers.Find(snapshot)), UnlistedMembers.MayHaveQuorum(snapshot))
        );
    }
}
