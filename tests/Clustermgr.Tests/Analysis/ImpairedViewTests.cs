using Clustermgr.Configuration;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>A sidecar that cannot reach the other members must distinguish a firewall from a lost quorum.</summary>
public sealed class ImpairedViewTests
{
    [Theory]
    [InlineData("b", 26, Outcome.Timeout, true)]
    [InlineData("b", 22, Outcome.Timeout, false)] // a new leader serves reads while its /stat still pauses
    [InlineData("b", 11, Outcome.Timeout, false)] // the read may predate the failures
    [InlineData("b", 26, Outcome.Auth, false)]
    [InlineData("b", 26, Outcome.Ok, false)]
    [InlineData("a", 40, Outcome.Timeout, false)] // a leader briefly serves reads without a majority
    [InlineData("a", 41, Outcome.Timeout, true)]
    public void OnlyAQuorumReadAfterThePeerFailuresProvesThatTheClusterWorks(
        string own,
        double readAt,
        Outcome third,
        bool expected
    )
    {
        var snapshot = Healthy().Fails(own == "a" ? 1 : 0, Outcome.Timeout, at: 10);
        snapshot = (third == Outcome.Ok ? snapshot : snapshot.Fails(2, third, at: 10)) with
        {
            Settings = Rules with { Role = new SidecarWithPeers(own) },
            LinearizableReadUp = true,
            LinearizableReadAt = Start.AddSeconds(readAt),
        };

        Assert.Equal(expected, IsImpaired(snapshot));
        Assert.False(IsImpaired(snapshot with { LinearizableReadUp = false }));
        Assert.False(IsImpaired(snapshot with { Settings = Rules }));
    }

    private static bool IsImpaired(ClusterSnapshot snapshot) =>
        QuorumRules.IsOnlySidecarBlocked(new ClusterAnalysis(snapshot).Raft);
}
