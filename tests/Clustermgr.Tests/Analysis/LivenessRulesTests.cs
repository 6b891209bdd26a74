using static Clustermgr.Sources.Hosts.ProbeOutcome;

namespace Clustermgr.Tests.Analysis;

public sealed class LivenessRulesTests
{
    private static readonly Dictionary<string, (HostEvidence Host, Liveness Expected)> Rows = new()
    {
        ["not probed yet"] = (Live(null), Liveness.Healthy),
        ["answers"] = (Live(Answers), Liveness.Healthy),
        ["answers slowly"] = (Live(Answers) with { IsSlow = true }, Liveness.Slow),
        ["lost a disk, and is slow"] = (Live(Answers) with { HasLostDisks = true, IsSlow = true }, Liveness.DiskLost),
        ["expired, without disks"] = (Expired(Refused) with { HasNoDisksLeft = true }, Liveness.Retired),
        ["live, without disks"] = (Live(Answers) with { HasNoDisksLeft = true }, Liveness.Healthy),
        ["expired, may not have sent a heartbeat yet"] = (
            Expired(Answers) with
            {
                ProbeAgeAtListing = MemberAnalysis.HeartbeatsWithin - TimeSpan.FromSeconds(1),
            },
            Liveness.Running
        ),
        ["expired, has had time to send one"] = (
            Expired(Answers) with
            {
                ProbeAgeAtListing = MemberAnalysis.HeartbeatsWithin,
            },
            Liveness.Disconnected
        ),
        ["expired for long, and a member is faulty"] = (
            Expired(Answers, 600) with
            {
                IsMemberFaulty = true,
            },
            Liveness.Running
        ),
        ["slow, no response for 19 s"] = (Live(Hung, 19) with { IsSlow = true }, Liveness.Slow),
        ["slow, no response for 20 s"] = (Live(Hung, 20) with { IsSlow = true }, Liveness.Hung),
        ["no response"] = (Live(Hung), Liveness.Hung),
        ["no response, and probes may be blocked"] = (Live(Hung) with { IsVerified = false }, Liveness.Healthy),
        ["no response, and expired"] = (Expired(Hung) with { IsVerified = false }, Liveness.Hung),
        ["refuses for 119 s"] = (Live(Refused, 119), Liveness.Down),
        ["refuses for 120 s, still live"] = (Live(Refused, 120), Liveness.Starting),
        ["refuses, and expired"] = (Expired(Refused, 600), Liveness.Down),
        ["proxy refuses for 239 s"] = (Proxy(Refused, 239), Liveness.Down),
        ["proxy refuses for 240 s, still live"] = (Proxy(Refused, 240), Liveness.NotAccepting),
        ["unreachable for 119 s"] = (Live(Unreachable, 119), Liveness.HostDown),
        ["unreachable for 120 s, still live"] = (Live(Unreachable, 120), Liveness.NotAccepting),
        ["unreachable, and expired"] = (Expired(Unreachable, 600), Liveness.HostDown),
        ["proxy unreachable, still live"] = (Proxy(Unreachable, 0), Liveness.NotAccepting),
        ["unreachable from a partitioned exporter"] = (
            Live(Unreachable) with
            {
                ReachesMajority = false,
            },
            Liveness.Healthy
        ),
        ["expired, and probes may be blocked"] = (Expired(Refused) with { IsVerified = false }, Liveness.Unverified),
        ["expired, and the probe failed here"] = (Expired(LocalFailure), Liveness.Unverified),
        ["live, and the probe failed here"] = (Live(LocalFailure), Liveness.Healthy),
        ["expired during a member's fault"] = (Expired(null) with { IsMemberFaulty = true }, Liveness.Unknown),
        ["expired before a member's fault"] = (
            Expired(null) with
            {
                IsMemberFaulty = true,
                PredatesMemberFault = true,
            },
            Liveness.Unverified
        ),
        ["live, and another process answers"] = (Live(Foreign), Liveness.Foreign),
        ["expired, and another process answers"] = (Expired(Foreign), Liveness.Unverified),
        ["proxy never reached, for 239 s"] = (Proxy(Refused, 239) with { IsVerified = false }, Liveness.Unknown),
        ["proxy never reached, for 240 s"] = (Proxy(Refused, 240) with { IsVerified = false }, Liveness.Healthy),
    };

    public static TheoryData<string> Situations => [.. Rows.Keys];

    [Theory]
    [MemberData(nameof(Situations))]
    public void HeartbeatAndProbesDecideTheStateOfAProcess(string situation) =>
        Assert.Equal(Rows[situation].Expected, LivenessRules.Decide(Rows[situation].Host));

    [Fact]
    public void TestCasesCoverEveryLivenessState() =>
        Assert.Empty(Enum.GetValues<Liveness>().Except(Rows.Values.Select(row => row.Expected)));

    private static HostEvidence Live(ProbeOutcome? probe, int seconds = 0) =>
        new(ServiceRecord.Blobnode, probe, IsExpired: false)
        {
            IsVerified = true,
            ProbeAge = TimeSpan.FromSeconds(seconds),
            ProbeAgeAtListing = TimeSpan.FromSeconds(seconds),
        };

    private static HostEvidence Expired(ProbeOutcome? probe, int seconds = 0) =>
        Live(probe, seconds) with
        {
            IsExpired = true,
        };

    private static HostEvidence Proxy(ProbeOutcome probe, int seconds) =>
        Live(probe, seconds) with
        {
            Service = ServiceRecord.Proxy,
        };
}
