namespace ClustermgrExporter.Tests.Commands.Status;

/// <summary>Scripts stop a host when status --without-… exits with 0. ExploredMaintenanceTests does so at random
/// sites.</summary>
public sealed class SafeToStopTests
{
    private const string WithAccess = "--clustermgr.access=http://10.4.0.1:9500";

    private static readonly SimulatorOptions Site = new()
    {
        Version = ServerVersion.V36,
        FirstLeader = 1,
        SchedulersRun = true,
        Timings = new() { ServiceExpiry = TimeSpan.FromSeconds(60) },
    };

    [Theory]
    [InlineData(3, "", "10.0.0.1", "safe$")]
    [InlineData(3, "", "10.0.0.2", "safe$")]
    [InlineData(3, "", "10.0.0.2 --without-host=10.0.0.3", "unsafe: the quorum would be lost")]
    [InlineData(3, "kill 3", "10.0.0.2", "unknown: the quorum may be lost")]
    [InlineData(3, "hang 3", "10.0.0.1", "un(safe|known): the quorum")]
    [InlineData(5, "", "10.0.0.2 --without-host=10.0.0.3", "safe$")]
    [InlineData(5, "kill 5", "10.0.0.2", "safe$")]
    [InlineData(5, "kill 4 5", "10.0.0.2", "unknown: the quorum may be lost")]
    public void OnlyVotersThatAnswerCountForTheQuorum(int members, string fault, string machines, string answer)
    {
        using var cli = new AdminCliFixture(Site with { Members = members });
        var urls = cli.Cluster.Members.Select(member => $"--clustermgr.url=http://{member.HttpHost}");
        cli.Break(fault);

        AssertAnswer(answer, cli, $"--without-host={machines} {string.Join(' ', urls)}");
    }

    [Theory, InlineData("", "safe$"), InlineData("kill 3", "unknown: the quorum may be lost")]
    public void ACommandThatFindsTheOtherMembersItselfDoesNotTrustTheLeader(string fault, string answer)
    {
        using var cli = new AdminCliFixture(Site) { LocalMember = 2 };
        cli.Break(fault);

        AssertAnswer(answer, cli, "--without-host=10.0.0.2");
    }

    [Theory]
    [InlineData("", "safe$", 0)]
    [InlineData("host 1 off", "unsafe: .*would accept no writes", 0)]
    [InlineData("firewall drop", "safe$", 65)]
    [InlineData("firewall drop; disk 1 broken", "unsafe", 0)]
    [InlineData("firewall reject; host 1 off", "unsafe: .*would accept no writes", 65)]
    [InlineData("host z1 off", "unsafe: .*would lack half of their parity", 65)]
    public void SafeWaitsForTheHeartbeatsOfBlobnodesThatNoProbeReaches(string fault, string answer, int waits)
    {
        using var cli = new AdminCliFixture(Site);
        cli.Break(fault);

        AssertAnswer(answer, cli, "--without-host=10.1.0.2");

        Assert.InRange(cli.Cluster.Age.TotalSeconds, waits, waits + 10);
        Assert.Equal(
            waits > 0,
            Regex.IsMatch(cli.Screen, @"^waiting \d+ s to check again: no probe has reached \d+ blobnodes")
        );
    }

    [Theory, InlineData(true, "safe$"), InlineData(false, "unsafe: clients in z0 could neither write nor read")]
    public void SafeWaitsForTheHeartbeatOfTheProxyThatWouldTakeOver(bool runs, string answer)
    {
        using var cli = new AdminCliFixture(Site);
        cli.Cluster.State.Services.Add(
            new("PROXY", "http://10.3.0.2:9600", "z0", runs) { OfflineSince = runs ? null : cli.Clock.GetUtcNow() }
        );
        cli.Break("firewall reject");

        AssertAnswer(answer, cli, "--without-host=10.3.0.1");
    }

    [Theory, InlineData("", "safe$"), InlineData("mount 16 off", "unsafe: .*would accept no writes")]
    public void WithoutProbesAnExpiredDiskCountsAsLostAndACompactedUnitDoesNot(string fault, string answer)
    {
        using var cli = new AdminCliFixture(Site with { RefreshInterval = TimeSpan.FromDays(1) });
        cli.Break($"busy on; firewall reject; {fault}");
        cli.Pass(90);

        AssertAnswer(answer, cli, "--without-host=10.1.0.2");
    }

    [Theory]
    [InlineData("", "prod-z0: healthy")]
    [InlineData("process BLOBNODE blocked", "prod-z0: healthy (120 blobnodes known only by their heartbeats)")]
    public void PlainStatusSaysAtOnceHowManyBlobnodesNoProbeHasReached(string fault, string line)
    {
        using var cli = new AdminCliFixture(Site with { BlobnodesPerIdc = 40, DisksPerBlobnode = 1 });
        cli.Break(fault);

        var (exit, output, _) = cli.Run("status");

        Assert.Equal((ExitCodes.Done, line), (exit, output.Split('\n')[0]));
        Assert.InRange(cli.Cluster.Age.TotalSeconds, 0, 10);
    }

    [Theory]
    [InlineData(null, "", "safe$")]
    [InlineData(12, "", "unsafe: .*would accept no writes")]
    [InlineData(12, "largemode on", "unsafe: .*would accept no writes")]
    [InlineData(12, "host 6 off", "unsafe: .*would accept no writes")]
    [InlineData(8, "", "safe$")]
    [InlineData(8, "host 6 off", "unsafe: .*would accept no writes")]
    public void TheHighestPutQuorumOfTheCodeModeAndTheAccessServicesCounts(int? quorum, string fault, string answer)
    {
        using var cli = new AdminCliFixture(Site with { Volumes = 10_000 });
        cli.Cluster.State.Access.PutQuorum = quorum;
        cli.Break(fault);

        AssertAnswer(answer, cli, $"--without-host=10.1.0.2 {WithAccess}");
    }

    [Theory]
    [InlineData("disk 8 repaired", "safe$", 0)]
    [InlineData("disk 8 dropped", "safe$", 0)]
    [InlineData("", "safe$", 1)]
    public void ABadShardCountsOnlyWhileItsDiskIsInService(string change, string answer, int lookups)
    {
        using var cli = new AdminCliFixture(Site);
        List<string> requests = [];
        cli.Network = cluster => new RequestRecorder(cluster) { Requests = requests };
        cli.Break($"inspect 8 bad 1; {change}");

        AssertAnswer(answer, cli, "--without-host=10.1.2.1");

        Assert.Equal(lookups, requests.Count(path => path.StartsWith("/shard/stat", StringComparison.Ordinal)));
        Assert.Equal(lookups > 0, cli.Run("status").Output.Contains("DiskCorrupt", StringComparison.Ordinal));
    }

    [Fact]
    public void TheStatus611MeansThatAShardIsGoneEvenIfItsDiskIsStillListed()
    {
        using var cli = new AdminCliFixture(Site);
        cli.Network = cluster => new EditedMembers(cluster, [new(null, "/shard/stat", _ => { }, (HttpStatusCode)611)]);
        cli.Break("inspect 8 bad 1");

        Assert.True(cli.Run("status").Exit == ExitCodes.Done, cli.Screen);
    }

    [Theory]
    [InlineData("", "/access/status", "safe$")]
    [InlineData("failures 100", "/access/status", "unsafe")]
    [InlineData("process 6 lossy", "/access/status", "unsafe: writes already miss a unit")]
    [InlineData("", "/disk/droppinglist", "unknown")]
    public void OnlyTheUnreadListOfAnAccessServiceIsIgnored(string fault, string path, string answer)
    {
        using var cli = new AdminCliFixture(Site);
        cli.Network = cluster => new EditedMembers(cluster, [new(null, path, _ => { }, HttpStatusCode.BadGateway)]);
        cli.Break($"traffic 10; {fault}");

        AssertAnswer(answer, cli, $"--without-host=10.1.0.2 {WithAccess}");

        Assert.Contains($"{path} cannot be read", cli.Screen, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "", "safe$")]
    [InlineData("", "--fail-on=firing", "safe$")]
    [InlineData("service PROXY off z1", "", @"unsafe: a page is firing \(SomeClientsFail\)")]
    public void ATestPageDoesNotCount(string fault, string flag, string answer)
    {
        using var cli = new AdminCliFixture(Site);
        cli.StartExporter();
        cli.Pass(20);
        cli.Break(fault);
        cli.Exporter!.Registry.Clusters.Single().RaiseTestPage("0a1b");
        cli.Pass(100);
        Assert.Contains(cli.Exporter.Firing!.Keys, alert => alert.StartsWith("TestPage", StringComparison.Ordinal));

        AssertAnswer(answer, cli, $"--without-host=10.1.0.2 {flag}");
    }

    [Theory]
    [InlineData("10.1.0.1:9998", @"safe \(about the process of member 10.1.0.1:9998, .* runs blobnode 10.1.0.1:8889")]
    [InlineData("http://10.0.0.3:9998", @"safe \(about the process of member 10.0.0.3:9998, .* nothing else")]
    [InlineData("10.1.0.1:9998 --without-host=10.0.0.3:9998", "unsafe: the quorum would be lost")]
    [InlineData("10.1.0.1:9998 --without-host=10.1.0.2:8889", "safe")]
    [InlineData("10.1.0.1 --without-host=10.1.0.2:8889", "unsafe: .*would accept no writes$")]
    [InlineData("10.2.1.1:9800", @"safe \(about the process of scheduler 10.2.1.1:9800")]
    [InlineData("10.2.0.1:9800", "unsafe: repairs would stop")]
    [InlineData("10.3.0.1:9600", @"unsafe: clients in z0 .* \(about the process of proxy 10.3.0.1:9600")]
    [InlineData("10.0.0.3:9999", "unknown: .*misspelled")]
    public void TheAddressOfAProcessNamesOnlyThatProcess(string names, string answer)
    {
        using var cli = new AdminCliFixture(Site);
        cli.Cluster.Move(2, "10.1.0.1");

        AssertAnswer(answer, cli, $"--without-host={names}");
    }

    [Theory]
    [InlineData("firewall reject", "10.2.0.1", "unknown: repairs may stop")]
    [InlineData("", "10.2.1.1", "safe$")]
    [InlineData("", "10.4.0.1", "unsafe: the listed access service 10.4.0.1:9500 would page")]
    public void AMachineIsNotSafeIfItMayRunTheLeadingSchedulerOrRunsAListedAccessService(
        string fault,
        string machine,
        string answer
    )
    {
        using var cli = new AdminCliFixture(Site);
        cli.Break(fault);

        AssertAnswer(answer, cli, $"--without-host={machine} {WithAccess}");
    }

    [Theory, InlineData("10.0.0.2", true), InlineData("10.1.0.2", false)]
    public void TheAnswerForAMembersMachineSaysThatPoweringItOffCanPage(string machine, bool warns)
    {
        using var cli = new AdminCliFixture(Site);

        AssertAnswer("safe$", cli, $"--without-host={machine}");

        Assert.Equal(warns, cli.Screen.Contains("powering off a member's machine can page", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(2, 33, @"unknown: \d of \d+ writes failed in the sample")]
    [InlineData(10, 33, "unsafe")]
    [InlineData(2, 2, "safe$")]
    [InlineData(10, 2, "safe$")]
    public void AFewFailingWritesAreNoAllClearAndBackgroundErrorsAre(int perSecond, int percent, string answer)
    {
        using var cli = new AdminCliFixture(Site);
        cli.Break($"traffic {perSecond}; failures {percent}");

        AssertAnswer(answer, cli, $"--without-host=10.1.0.2 {WithAccess}");
    }

    [Theory, InlineData(4, "unsafe: .*would accept no writes"), InlineData(5, "safe$")]
    public void ABlobnodeThatOnlySendsHeartbeatsMayBeStoppedOnlyIfItsIdcHasASpareHost(int hosts, string answer)
    {
        using var cli = new AdminCliFixture(Site with { BlobnodesPerIdc = hosts });
        cli.Break("process 1 blocked");

        AssertAnswer(answer, cli, "--without-host=10.1.0.1");
    }

    [Theory]
    [InlineData("", "safe$")]
    [InlineData("service SCHEDULER off z1", "safe$")]
    [InlineData("service SCHEDULER off z0", "unsafe: no repair would begin while the leading scheduler is down")]
    [InlineData("switch disk_repair false", "unsafe: no repair would begin while disk_repair is off")]
    public void ADiskMayBeTakenOutOnlyIfItsRepairCanBegin(string fault, string answer)
    {
        using var cli = new AdminCliFixture(Site);
        cli.Break(fault);

        AssertAnswer(answer, cli, "--without-disk=5");
    }

    /// <param name="answer">A pattern for the first line, after the cluster's name.</param>
    private static void AssertAnswer(string answer, AdminCliFixture cli, string flags)
    {
        var (exit, output, _) = cli.Run($"status {flags}");

        var first = output.Split('\n')[0].Split(": ", 2)[^1];
        Assert.True(Regex.IsMatch(first, $"^{answer}"), cli.Screen);
        Assert.Equal(((string[])["safe", "unsafe", "unknown"]).IndexOf(first.Split(' ', ':')[0]), exit);
    }
}
