namespace ClustermgrExporter.Tests.Commands.Admin;

public sealed class LeaderLocatorTests
{
    private readonly StatusCliFixture _fixture = new();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void StatusDiscoversAllMembersFromOneUrl(int named)
    {
        using var cluster = _fixture.Simulated();
        var report = RunStatus(cluster, named);
        Assert.Equal(
            ["10.0.0.1:9998", "10.0.0.2:9998", "10.0.0.3:9998"],
            report.Analysis.Snapshot.Members.Where(member => member.Up).Select(member => member.Name).Order()
        );
        Assert.Empty(report.Notes);
        Assert.Equal("healthy", report.Verdict.Text);
    }

    [Fact]
    public void StatusReportsADiscoveredMemberAsDown()
    {
        using var cluster = _fixture.Simulated();
        cluster.Kill(3);
        _fixture.Clock.Advance(TimeSpan.FromMinutes(1));
        var findings = RunStatus(cluster, 1).Status.Evaluated!.Alerts;
        Assert.Equal(["MemberFault", "MemberDown"], findings.Select(finding => finding.Name));
        Assert.StartsWith("Degraded: 10.0.0.3:9998 is down. ", findings[1].Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void ServerInAnotherTermIsNotAMemberAndGetsOnlyTheStatToken()
    {
        using var cluster = _fixture.Simulated();
        using var other = new SimulatedCluster(new SimulatorOptions { FirstLeader = 1, FirstTerm = 3 }, _fixture.Clock);
        var tokens = new List<string>();
        var config = StatusCliFixture.Config(cluster, "prod-z0", 1) with { Secret = new Secret("testsecret") };
        var report = Assert.Single(
            _fixture.Judge(
                _ => new Tapped(
                    new SimulatorHandler([cluster], _fixture.Clock),
                    new SimulatorHandler([other], _fixture.Clock),
                    tokens
                ),
                config
            )
        );
        Assert.Equal(
            ["10.0.0.1:9998", "10.0.0.2:9998"],
            report.Analysis.Snapshot.Members.Select(member => member.Name)
        );
        Assert.Equal(
            [
                "node 3 (raft 10.0.0.3:10110) was not polled: at 10.0.0.3:9998 node 3 answers, in term 3; name it with "
                    + "--clustermgr.url",
            ],
            report.Notes
        );
        Assert.Contains(tokens, token => !token.EndsWith("/stat", StringComparison.Ordinal));
        Assert.Equal(["10.0.0.3/stat"], tokens.Where(token => token.StartsWith("10.0.0.3", StringComparison.Ordinal)));
    }

    /// <summary>Routes requests for 10.0.0.3 to another cluster.</summary>
    /// <param name="tokens">Receives the host and path of each request that carries an auth token.</param>
    private sealed class Tapped(HttpMessageHandler own, HttpMessageHandler other, List<string> tokens)
        : HttpMessageHandler
    {
        private readonly HttpMessageInvoker _own = new(own),
            _other = new(other);

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            var host = request.RequestUri!.Host;
            if (request.Headers.Contains("BLOB-STORE-AUTH-TOKEN"))
            {
                tokens.Add(host + request.RequestUri.AbsolutePath);
            }
            return (host == "10.0.0.3" ? _other : _own).SendAsync(request, ct);
        }
    }

    [Theory]
    [InlineData(false, "connection refused")]
    [InlineData(true, "no answer within 3 s")]
    public void StatusIsUnknownWhenTheReportedLeaderIsUnreachable(bool hangs, string seen)
    {
        using var cluster = _fixture.Simulated();
        if (hangs)
        {
            cluster.Hang(1);
        }
        else
        {
            cluster.Kill(1);
        }
        var report = RunStatus(cluster, 2);
        Assert.Equal("10.0.0.2:9998", Assert.Single(report.Analysis.Snapshot.Members).Name);
        Assert.Equal(
            [
                $"the leader, named as 10.0.0.1:9998, was also queried and is not responding to this host ({seen}): data that only the leader has is missing",
            ],
            report.Notes
        );
        Assert.Equal(ExitCodes.Undetermined, new ExitRule(Severity.Ticket).GetCode(report));
    }

    [Theory]
    [InlineData(
        "127.0.0.1:9998",
        "the leader (node 1) is not asked: 127.0.0.1:9998 is a loopback address of its own machine"
    )]
    [InlineData(
        "localhost:9998",
        "the leader (node 1) is not asked: localhost:9998 is a loopback address of its own machine"
    )]
    [InlineData("0.0.0.0:9998", "the leader (node 1) is not asked: its address \"0.0.0.0:9998\" is none")]
    [InlineData("10.0.0.1", "the leader (node 1) is not asked: its address \"10.0.0.1\" is none")]
    [InlineData("", "the leader (node 1) is not asked: its address \"\" is none")]
    [InlineData(
        "x@evil:1/\\u001b[2J",
        "the leader (node 1) is not asked: its address \"x@evil:1/\\\\u001b[2J\" is none"
    )]
    [InlineData("b:9998", "the leader (node 1) is not asked: its address is that of the member that was queried")]
    public void InvalidLeaderAddressIsNotContactedAndTheReasonIsShown(string named, string note)
    {
        var members = _fixture.Scripted(
            (_, _, path, _) =>
                path == "/stat"
                    ? Task.FromResult<(int, string)?>(
                        (200, ScriptedMembers.Stat(2).Replace("a:9998", named, StringComparison.Ordinal))
                    )
                    : null
        );
        var report = Assert.Single(_fixture.Judge(_ => members, PollingFixture.Cluster("prod", "b", sidecar: true)));
        Assert.Equal(
            [$"{note}; query the leader at its own address: --clustermgr.url=http://HOST:9998, or list it in the file"],
            report.Notes
        );
        Assert.All(members.Asked, asked => Assert.Equal("b", asked.Member));
    }

    /// <summary>A configuration with one member that is not marked as a sidecar describes the whole cluster, so a
    /// leader outside it is reported as not listed.</summary>
    [Fact]
    public void StatusDoesNotDiscoverMembersOfANonSidecarCluster()
    {
        using var cluster = _fixture.Simulated();
        var config = StatusCliFixture.Config(cluster, "prod-z0", 2) with { Role = new CentralExporter() };
        var report = Assert.Single(_fixture.Judge(_ => new SimulatorHandler([cluster], _fixture.Clock), config));
        Assert.Single(report.Analysis.Snapshot.Members);
        Assert.Equal(
            ["MonitoringBlind", "VoterMismatch"],
            report.Status.Evaluated!.Alerts.Select(finding => finding.Name)
        );
        Assert.Empty(report.Notes);
    }

    private StatusReport RunStatus(SimulatedCluster cluster, int member) =>
        Assert.Single(
            _fixture.Judge(
                _ => new SimulatorHandler([cluster], _fixture.Clock),
                StatusCliFixture.Config(cluster, "prod-z0", member)
            )
        );
}
