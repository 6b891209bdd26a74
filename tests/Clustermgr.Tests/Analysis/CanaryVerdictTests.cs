using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>How canary results combine with member statistics to decide whether clients can write.</summary>
public sealed class CanaryVerdictTests
{
    private static readonly IdcReading Live = new()
    {
        Idc = "z0",
        Available = 8,
        Expired = 0,
    };

    /// <summary>In <paramref name="writes"/>, "+" is a successful write and "-" a failed write.</summary>
    [Theory]
    [InlineData("+", null)]
    [InlineData("-", null)]
    [InlineData("++++", false)]
    [InlineData("++++-", false)]
    [InlineData("++++-+-", true)]
    [InlineData("++++--+++", true)]
    [InlineData("++++--++++", false)]
    [InlineData("-+++-", null)]
    public void CanaryIsFailingAfterTwoOfFourWritesFailUntilFourSucceed(string writes, bool? isFailing) =>
        Assert.Equal(isFailing, WithCanaryWrites(Healthy(), "z0", writes).CanaryTries.Single().Put.IsFailing);

    [Theory]
    [InlineData("", 400, "yes")]
    [InlineData("++++", 400, "yes")]
    [InlineData("++++--", 400, "no: requests to z0 fail (broken)")]
    [InlineData("++++--+", 400, "intermittently: requests to z0 fail (broken)")]
    [InlineData("", 0, "no: too few hosts have free chunks")]
    [InlineData("+", 0, "yes")] // a successful write overrides the statistics
    [InlineData("--", 0, "no: too few hosts have free chunks; requests to z0 fail (broken)")]
    public void CanaryWritesOverrideMemberStatistics(string writes, long writable, string text)
    {
        var space = new SpaceReading { Writable = writable, Idcs = [Live] };
        var snapshot = Of("a").Says(0, Leader(1, 5, [1UL]) with { Blobnodes = space });

        Assert.Equal(text, Describe(WithCanaryWrites(snapshot, "z0", writes)));
    }

    /// <summary>A read-only member rejects only some writes, so a few successful writes prove little.</summary>
    [Theory]
    [InlineData("++++", "intermittently: b is read-only")]
    [InlineData("++++++++++++", "yes")]
    public void ReadOnlyMemberIsReportedUntilManyCanaryWritesSucceed(string writes, string text)
    {
        var snapshot = Of("a", "b")
            .Says(0, Leader(1, 5, [1UL, 2UL]).WithSpace(Live))
            .Says(1, Follower(2, 5, 1).WithSpace(Live) with { ReadOnly = true });

        Assert.Equal(text, Describe(WithCanaryWrites(snapshot, "z0", writes)));
    }

    /// <summary>The canary writes only in its own IDC.</summary>
    [Fact]
    public void CanarySuccessDoesNotHideMissingProxiesInAnotherIdc()
    {
        ServiceInstance[] proxies = [new("PROXY", "http://10.3.0.1", "z0"), new("PROXY", "http://10.3.1.1", "z1")];
        var snapshot = Of("a")
            .Says(0, Leader(1, 5, [1UL]).WithSpace(Live))
            .WithProxies(proxies, _ => true)
            .WithProxies(proxies, proxy => proxy.Idc == "z0");

        Assert.Equal(
            "not in z1: an IDC has no working proxy",
            Describe(WithCanaryWrites(snapshot, "z0", "++++++++++++"))
        );
    }

    private static string Describe(ClusterSnapshot snapshot) =>
        new ClusterAnalysis(snapshot).Clients.ForAlerts.Writes!.Describe();

    private static ClusterSnapshot WithCanaryWrites(ClusterSnapshot snapshot, string access, string writes) =>
        writes.Aggregate(snapshot with { Canaries = [new(access)] }, (before, write) =>
            before.ApplyCanary(
                access,
                null,
                CanaryStep.Put,
                new(Start, TimeSpan.FromMilliseconds(18), write == '+' ? "" : "broken"),
                new ClusterAnalysis(before).Diagnosis.IsLeaderlessForClients
            )
        );
}
