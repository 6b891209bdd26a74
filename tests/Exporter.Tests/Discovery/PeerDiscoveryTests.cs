using ClustermgrExporter.Commands.Setup;
using ClustermgrExporter.Hosting;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Tests.Discovery;

/// <summary>Tests sidecars, which are configured with one member and discover the others.</summary>
public sealed class PeerDiscoveryTests : IAsyncDisposable
{
    private readonly ManualClock _clock = new();
    private readonly RecordedLog _log = new();
    private readonly SimulatedCluster _cluster;
    private readonly List<Uri> _requests = [];
    private readonly List<(ActiveConfig Config, ClusterRegistry Registry)> _sidecars = [];

    /// <summary>Intercepts requests. Returns a response to simulate, or null to pass the request through.</summary>
    private Func<Uri, HttpResponseMessage?> _intercept = _ => null;

    public PeerDiscoveryTests()
    {
        _cluster = new(new SimulatorOptions { FirstLeader = 1, FirstTerm = 7 }, _clock);
    }

    public async ValueTask DisposeAsync()
    {
        await StopSidecarsAsync();
        _cluster.Dispose();
    }

    [Fact]
    public async Task APeerThatIsFoundAgainWhileItsSidecarIsDownKeepsItsName()
    {
        var besideThird = await StartAsync(3);
        var registry = await StartAsync(2, besideThird, serves: true);
        await RunUntilAsync(registry, analysis => analysis.Snapshot.Members.Any(member => member.Name == "cm-3:9998"));
        var refused = new HttpRequestException("refused", new SocketException((int)SocketError.ConnectionRefused));

        _intercept = url => url.Host is "10.0.0.1" or "10.0.0.3" ? throw refused : null;
        await RunUntilAsync(registry, analysis => analysis.Snapshot.Members.Length == 1);
        _intercept = url => url.Port == 19998 ? throw refused : null;
        var found = await RunUntilAsync(registry, analysis => analysis.Snapshot.Members.Length == 3);

        Assert.Contains("cm-3:9998", found.Snapshot.Members.Select(member => member.Name));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task SidecarDiscoversAndMonitorsAllMembers(int beside)
    {
        var registry = await StartAsync(beside);

        var analysis = await RunUntilAsync(registry, analysis => analysis.Raft.QuorumMargin == 1);

        Assert.Equal(
            Enumerable.Range(1, 3).Select(i => i == beside ? $"cm-{i}:9998" : $"10.0.0.{i}:9998").Order(),
            analysis.Snapshot.Members.Where(member => member.Up).Select(member => member.Name).Order()
        );

        _cluster.Kill(3);
        _cluster.Kill(beside == 1 ? 2ul : 1);
        await RunUntilAsync(registry, analysis =>
            analysis.Incidents.Any(incident => incident.Cause.Name == "quorum_lost")
        );
    }

    [Fact]
    public async Task DoctorSaysHowToRenameSidecarsWithTheSameName()
    {
        var besideThird = await StartAsync(3);
        var registry = await StartAsync(1, besideThird, name: "cm-3:9998", serves: true);

        await RunUntilAsync(registry, analysis => registry.Sidecar!.Cluster.NameClashFix is not null);

        var check = Assert.Single(ExporterChecks.CheckSidecars(ExporterDocument.CreateReport(registry, new())!));
        Assert.StartsWith("set beside: { name: \"10.0.0.1:9998\"", check.Fix, StringComparison.Ordinal);
    }

    [Fact]
    public async Task SidecarAdoptsMemberNamesFromOtherSidecars()
    {
        var besideThird = await StartAsync(3);
        var besideFirst = await StartAsync(1, besideThird, serves: true);

        await RunUntilAsync(besideFirst, analysis =>
            analysis.Snapshot.Members.Select(member => member.Name).Contains("cm-3:9998")
        );

        Assert.Equal(
            ["10.0.0.2:9998", "cm-1:9998", "cm-3:9998"],
            besideFirst.Clusters.Single().Publication.Snapshot.Members.Select(member => member.Name)
        );
    }

    [Fact]
    public async Task DiscoveredMembersSurviveARestartWithoutALeader()
    {
        using var folder = new TempFolder();
        var registry = await StartAsync(1, storage: folder.Path);
        await RunUntilAsync(registry, analysis => analysis.Raft.QuorumMargin == 1);
        await StopSidecarsAsync();
        _cluster.Kill(2);
        _cluster.Kill(3);
        _clock.Advance(TimeSpan.FromMinutes(1));

        var again = await StartAsync(1, storage: folder.Path);

        await RunUntilAsync(again, analysis =>
            analysis.Incidents.Any(incident => incident.Cause.Name == "quorum_lost")
        );
        Assert.Equal(3, again.Clusters.Single().Publication.Snapshot.Members.Length);
        await StopSidecarsAsync();
    }

    [Fact]
    public async Task PartitionedSidecarDoesNotBlameTheOtherMembers()
    {
        var registry = await StartAsync(3);
        await RunUntilAsync(registry, analysis => analysis.Raft.QuorumMargin == 1);

        _cluster.Isolate(3);
        await RunUntilAsync(registry, analysis => analysis.Raft.QuorumMargin < 0 && analysis.Raft.ReportedLeader == 0);

        var page = Encoding.UTF8.GetString(Samples.Bytes(new MetricsBody(registry.Statuses, Samples.NoOwnLines)));
        Assert.Contains("cm-3:9998 responds but reports no leader.", page, StringComparison.Ordinal);
        Assert.DoesNotContain("10.0.0.1:9998", page, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(9, 1, "at 10.0.0.3:9998 node 3 answers, in term 9")]
    [InlineData(7, 2, "at 10.0.0.3:9998 a member of cluster 2 answers, and this is cluster 1")]
    public async Task MemberOfAnotherClusterIsLoggedAndNotPolled(ulong term, uint clusterId, string why)
    {
        using var strangers = new SimulatedCluster(
            new()
            {
                FirstLeader = 1,
                FirstTerm = term,
                ClusterId = clusterId,
            },
            _clock
        );
        var registry = await StartAsync(1, stranger: strangers);

        var analysis = await RunUntilAsync(registry, analysis => analysis.Diagnosis.Holds(ConditionKind.VoterMismatch));

        Assert.Contains(
            $"Warning: not all members of prod are found: node 3 (raft 10.0.0.3:10110) was not polled: {why}; list all "
                + "members, or set discover_peers: false",
            _log.Lines
        );
        Assert.Equal(["10.0.0.2:9998", "cm-1:9998"], analysis.Snapshot.Members.Select(member => member.Name));
        await StopSidecarsAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task DiscoveryFollowsAMemberToItsNewAddress(bool whileStopped)
    {
        using var folder = new TempFolder();
        var registry = await StartAsync(1, storage: folder.Path);
        await RunUntilAsync(registry, analysis => analysis.Raft.QuorumMargin == 1);
        if (whileStopped)
        {
            await StopSidecarsAsync();
        }

        _cluster.Move(2, "10.0.0.22");
        registry = whileStopped ? await StartAsync(1, storage: folder.Path) : registry;

        var analysis = await RunUntilAsync(registry, analysis =>
            analysis.Snapshot.Members.Any(member => member is { Name: "10.0.0.22:9998", Up: true })
        );
        Assert.Equal(3, analysis.Snapshot.Members.Length);
        await StopSidecarsAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task PeerThatIsDownAtStartupIsReportedAsMemberDown(bool hasMesh)
    {
        _cluster.Kill(3);
        _clock.Advance(TimeSpan.FromMinutes(1));
        _intercept = url =>
            url.Host != "10.0.0.3" ? null
            : hasMesh ? new(HttpStatusCode.ServiceUnavailable)
            : throw new HttpRequestException(
                HttpRequestError.NameResolutionError,
                "no such host",
                new SocketException((int)SocketError.HostNotFound)
            );
        var registry = await StartAsync(1);

        await RunUntilAsync(registry, analysis =>
            analysis.Diagnosis.Holds(ConditionKind.MemberDown, new(Member: "10.0.0.3:9998"))
        );
        _cluster.Kill(2);

        var lost = await RunUntilAsync(registry, analysis => analysis.Diagnosis.Holds(ConditionKind.QuorumLost));
        Assert.Equal(
            ["10.0.0.2:9998", "10.0.0.3:9998"],
            lost.Incidents[0].Remediation.SelectMany(step => step.Targets).Order()
        );
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, true, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(1, false, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(2, false, Traits = [Tier.Name, Tier.Sweeps])]
    public async Task FirewalledPeersRaiseVoterMismatchButNoIncident(int beside, bool isFromTheStart)
    {
        var isClosed = isFromTheStart;
        _intercept = url =>
            isClosed && url.Port == 9998 && url.Host != $"10.0.0.{beside}"
                ? throw new HttpRequestException("refused", new SocketException((int)SocketError.ConnectionRefused))
                : null;
        var registry = await StartAsync(beside);
        await RunUntilAsync(registry, analysis => isClosed || analysis.Raft.QuorumMargin == 1);
        isClosed = true;
        var closedAt = _clock.GetUtcNow();

        var alone = await RunUntilAsync(registry, analysis => analysis.Diagnosis.Holds(ConditionKind.VoterMismatch));

        // A follower's sidecar must detect the mismatch before a missing leader would page, at 45 s.
        Assert.InRange((_clock.GetUtcNow() - closedAt).TotalSeconds, 0, beside == 1 ? 75 : 45);
        Assert.Empty(alone.Incidents);
        Assert.StartsWith(
            $"The sidecar of cm-{beside}:9998 cannot reach node {3 - beside} (10.0.0.{3 - beside}:",
            alone.Diagnosis.Conditions.Single(condition => condition.Kind == ConditionKind.VoterMismatch).Text,
            StringComparison.Ordinal
        );
        isClosed = false;
        await RunUntilAsync(registry, analysis =>
            analysis is { Raft.QuorumMargin: 1, Snapshot.Members.Length: 3 }
            && !analysis.Diagnosis.Holds(ConditionKind.VoterMismatch)
        );
    }

    [Fact]
    public async Task PeersAreNotContactedWhenDiscoveryIsDisabled()
    {
        var registry = await StartAsync(1, discovers: false);

        var analysis = await RunUntilAsync(registry, _ => _cluster.Age > TimeSpan.FromSeconds(40));

        Assert.DoesNotContain(_requests, url => url is { Port: 9998, Host: not "10.0.0.1" });
        Assert.False(analysis.Diagnosis.Holds(ConditionKind.VoterMismatch));
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public async Task SidecarsThatRequireALoginAreQueriedOnceAndAHintIsLogged()
    {
        _intercept = url => url.Port == 19998 ? new(HttpStatusCode.Unauthorized) : null;
        var registry = await StartAsync(1, serves: true);

        await RunUntilAsync(registry, _ => _cluster.Age > TimeSpan.FromSeconds(80));

        Assert.Equal(2, _requests.Count(url => url.Port == 19998));
        Assert.Single(_log.Lines, line =>
            line.Contains(
                """set beside: { name: "10.0.0.1:9998", url: "http://10.0.0.1:9998" }""",
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public async Task SidecarListsItsOwnMemberFirstAndExportsSafeToRestart()
    {
        var registry = await StartAsync(2);
        await RunUntilAsync(registry, analysis => analysis.Raft.QuorumMargin == 1);

        var cluster = JsonNode.Parse(ApiAnswers.Ask(registry, new(), "/api/v1/clusters/prod"))!["cluster"]!;

        Assert.Equal(
            ("cm-2:9998", "cm-2:9998"),
            ((string?)cluster["beside"], (string?)cluster["memberList"]![0]!["name"])
        );
        Assert.Contains(
            """clustermgr_member_safe_to_restart{cluster="prod",member="cm-2:9998"} 1""",
            Encoding.UTF8.GetString(Samples.Bytes(new MetricsBody(registry.Statuses, Samples.NoOwnLines))),
            StringComparison.Ordinal
        );
    }

    /// <summary>Starts a sidecar for the member with the ID <paramref name="beside"/>.</summary>
    /// <param name="neighbour">An optional second sidecar at 10.0.0.3.</param>
    /// <param name="stranger">An optional other cluster whose member listens at 10.0.0.3.</param>
    /// <param name="serves">Whether the sidecar has a URL of its own, and so looks for other sidecars.</param>
    private async Task<ClusterRegistry> StartAsync(
        int beside,
        ClusterRegistry? neighbour = null,
        SimulatedCluster? stranger = null,
        string? storage = null,
        bool discovers = true,
        string? name = null,
        bool serves = false
    )
    {
        var registry = new TestExporter(_clock, _ => new Network(
            this,
            new SidecarHandler(_cluster, _clock, (ulong)beside),
            new SidecarHandler(stranger ?? _cluster, _clock, (ulong)beside),
            neighbour
        ))
        {
            Log = _log.Logger,
        }.Registry;
        var given = new ClusterConfig
        {
            Name = "prod",
            Members = [new(name ?? $"cm-{beside}:9998", new($"http://10.0.0.{beside}:9998"))],
            Role = new LoneSidecar(),
            DiscoversPeers = discovers,
        };
        var config = new ActiveConfig(
            new() { Clusters = [given] },
            registry,
            null,
            _clock,
            _log.Logger,
            storage is null ? null : new(storage, _log.Logger)
        );
        _sidecars.Add((config, registry));
        await config.StartAsync(null);
        config.Peers.OwnUrl = serves ? new("http://here:19998/") : null;
        return registry;
    }

    /// <summary>Stops discovery before the pollers, as the program does: it replaces them whenever it finds a
    /// member.</summary>
    private async Task StopSidecarsAsync()
    {
        foreach (var (config, registry) in _sidecars)
        {
            await config.DisposeAsync();
            await registry.StopAsync();
        }
        _sidecars.Clear();
    }

    private async Task<ClusterAnalysis> RunUntilAsync(ClusterRegistry registry, Func<ClusterAnalysis, bool> holds)
    {
        for (var i = 0; i < 10_000; i++)
        {
            if (registry.Clusters.Single().Publication.Analysis is var analysis && holds(analysis))
            {
                return analysis;
            }
            _clock.Advance(TimeSpan.FromSeconds(0.1));
            await Task.Delay(1, TestContext.Current.CancellationToken); // let other threads run
        }
        throw new TimeoutException(string.Join('\n', _log.Lines));
    }

    private sealed class Network(
        PeerDiscoveryTests test,
        HttpMessageHandler members,
        HttpMessageHandler third,
        ClusterRegistry? neighbour
    ) : HttpMessageHandler
    {
        private readonly HttpMessageInvoker _members = new(members),
            _third = new(third);

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            var url = request.RequestUri!;
            lock (test._requests)
            {
                test._requests.Add(url);
            }
            return test._intercept(url) is { } answer ? Task.FromResult(answer)
                : url.Port != 19998 ? (url.Host == "10.0.0.3" ? _third : _members).SendAsync(request, ct)
                : neighbour is null || url.Host != "10.0.0.3" ? throw new HttpRequestException("refused")
                : url.AbsolutePath == ExporterDocument.Path
                    ? Task.FromResult(new HttpResponseMessage(HttpStatusCode.NotFound))
                : Task.FromResult(Show(neighbour.Find(url.Segments[^1])!.Publication));
        }

        private static HttpResponseMessage Show(ClusterPublication page) =>
            new(HttpStatusCode.OK)
            {
                Content = new ByteArrayContent(
                    JsonSerializer.SerializeToUtf8Bytes(
                        new ClusterResponseDocument("", 5, new ClusterWithHistory(page.Status, page.History, ""), null),
                        ApiJsonContext.Default.ClusterResponseDocument
                    )
                ),
            };
    }
}
