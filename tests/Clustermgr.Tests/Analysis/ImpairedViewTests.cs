using static Clustermgr.Tests.Analysis.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>A sidecar whose peers stop answering it: a firewall, or a lost quorum?</summary>
public sealed class ImpairedViewTests
{
    [Theory]
    [InlineData("b", 12, Outcome.Timeout, true)]
    [InlineData("b", 11, Outcome.Timeout, false)] // the read may have begun before
    [InlineData("b", 12, Outcome.Auth, false)]
    [InlineData("b", 12, Outcome.Ok, false)]
    [InlineData("a", 40, Outcome.Timeout, false)] // a leader answers reads for a while without a majority
    [InlineData("a", 41, Outcome.Timeout, true)]
    public void OnlyALaterQuorumReadProvesThatTheClusterWorks(string own, double readAt, Outcome third, bool expected)
    {
        var snapshot = Healthy().Fails(own == "a" ? 1 : 0, Outcome.Timeout, at: 10);
        snapshot = (third == Outcome.Ok ? snapshot : snapshot.Fails(2, third, at: 10)) with
        {
            Settings = Rules with { Beside = own },
            LinearizableReadUp = true,
            LinearizableReadAt = Start.AddSeconds(readAt),
        };

        Assert.Equal(expected, IsImpaired(snapshot));
        Assert.False(IsImpaired(snapshot with { LinearizableReadUp = false }));
        Assert.False(IsImpaired(snapshot with { Settings = Rules }));
    }

    private static bool IsImpaired(ClusterSnapshot snapshot) =>
        QuorumRules.IsOnlyViewImpaired(ClusterAnalysis.FromSnapshot(snapshot));
}
