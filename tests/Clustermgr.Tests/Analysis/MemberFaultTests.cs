using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>A faulty member makes healthy hosts expire, so only hosts that expired earlier are blamed.</summary>
public sealed class MemberFaultTests
{
    private const string Dead = "http://10.1.0.1",
        Other = "http://10.1.0.2";

    private static readonly ClusterSnapshot Faulty = Healthy().WithExpiredBlobnodes(Dead, Other) with
    {
        LinearizableReadUp = false,
    };

    [Fact]
    public void HostThatExpiredBeforeTheFaultIsStillBlamed()
    {
        var first = Analyze(Healthy().WithExpiredBlobnodes(Dead) with { LinearizableReadUp = false }, null);

        Assert.Equal([Liveness.Unverified, Liveness.Unknown], GetLiveness(Analyze(Faulty, first.Raft.MemberFault)));
    }

    [Fact]
    public void NoHostIsBlamedIfTheFaultExistedAtTheFirstPoll() =>
        Assert.Equal([Liveness.Unknown, Liveness.Unknown], GetLiveness(new(Faulty, new() { WasPolled = false })));

    [Theory]
    [InlineData(69, Liveness.Unknown)]
    [InlineData(70, Liveness.Unverified)]
    public void FaultThatReturnsAfterAHeartbeatPeriodIsANewOne(int pause, Liveness expected) =>
        Assert.Equal([expected, expected], GetLiveness(Analyze(Faulty, new(Start.AddSeconds(-pause), []))));

    [Fact]
    public void HostThatRecoversDuringTheFaultIsNoLongerBlamed()
    {
        var recovered = Healthy().Reaching("z0") with { LinearizableReadUp = false };

        // The other host is not listed, as after a restart.
        Assert.Equal([Other], Analyze(recovered, new(Start, [Dead, Other])).Raft.MemberFault!.ExpiredBefore!.Value);
    }

    [Theory]
    [InlineData(-1, true)]
    [InlineData(0, false)]
    public void FaultShowsInTheStatisticsUntilTheirNextRefresh(int seconds, bool isShown) =>
        Assert.Equal(
            isShown,
            new MemberFault(Start, []).MayShowInStatistics(
                Start.Add(Thresholds.StatisticsRefreshDelay).AddSeconds(seconds)
            )
        );

    private static ClusterAnalysis Analyze(ClusterSnapshot snapshot, MemberFault? before) =>
        new(snapshot, new() { WasPolled = true, MemberFault = before });

    private static IEnumerable<Liveness> GetLiveness(ClusterAnalysis analysis) =>
        analysis.Services.Hosts.Get(ServiceRecord.Blobnode).Select(host => host.Liveness);
}
