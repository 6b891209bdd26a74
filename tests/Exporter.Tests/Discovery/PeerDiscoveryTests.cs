using System.Text.Json;
using ClustermgrExporter.Documents;
using ClustermgrExporter.Hosting;
using ClustermgrExporter.Tests.Exposition;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Tests.Discovery;

/// <summary>Exporters that are told of one member of a cluster.</summary>
public sealed class PeerDiscoveryTests : IDisposable
{
    private readonly ManualClock _clock = new();
    private readonly RecordedLog _log = new();
    private readonly SimulatedCluster _cluster;

    public PeerDiscoveryTests()
    {
        _cluster = new(new SimulatorOptions { FirstLeader = 1 }, _clock);
    }

    public void Dispose() => _cluster.Dispose();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task OneWatchesTheWholeCluster(int beside)
    {
        var (config, registry) = await StartAsync(beside);
        await using var _ = config;

        var analysis = await RunUntilAsync(registry, analysis => analysis.QuorumMargin == 1);

        Assert.Equal(
            Enumerable.Range(1, 3).Select(i => i == beside ? $"cm-{i}:9998" : $"10.0.0.{i}:9998").Order(),
            analysis.Snapshot.Members.Where(member => member.Up).Select(member => member.Name).Order()
        );

        _cluster.Kill(3);
        _cluster.Kill(beside == 1 ? 2ul : 1);
        await RunUntilAsync(registry, analysis => analysis.Incidents.Any(one => one.Cause == "quorum_lost"));
        await registry.StopAsync();
    }

    [Fact]
    public async Task AllUseTheNamesThatTheExportersBesideTheMembersGive()
    {
        var (third, besideThird) = await StartAsync(3);
        await using var _ = third;
        var (first, besideFirst) = await StartAsync(1, besideThird);
        await using var __ = first;
        first.Peers.OwnPages = new("http://here:19998/");

        await RunUntilAsync(
            besideFirst,
            analysis => analysis.Snapshot.Members.Select(member => member.Name).Contains("cm-3:9998")
        );

        Assert.Equal(
            ["10.0.0.2:9998", "cm-1:9998", "cm-3:9998"],
            besideFirst.Clusters.Single().Publication.Snapshot.Members.Select(member => member.Name)
        );
        await besideFirst.StopAsync();
        await besideThird.StopAsync();
    }

    [Fact]
    public async Task ARestartWithoutALeaderForgetsNoMember()
    {
        using var folder = new TempFolder();
        var (before, registry) = await StartAsync(1, storage: folder.Path);
        await RunUntilAsync(registry, analysis => analysis.QuorumMargin == 1);
        await before.DisposeAsync();
        await registry.StopAsync();
        _cluster.Kill(2);
        _cluster.Kill(3);
        _clock.Advance(TimeSpan.FromMinutes(1));

        var (after, again) = await StartAsync(1, storage: folder.Path);
        await using var _ = after;

        await RunUntilAsync(again, analysis => analysis.Incidents.Any(one => one.Cause == "quorum_lost"));
        Assert.Equal(3, again.Clusters.Single().Publication.Snapshot.Members.Length);
        await again.StopAsync();
    }

    [Fact]
    public async Task OneThatIsCutOffWithItsMemberTellsNobodyToStartTheOthers()
    {
        var (config, registry) = await StartAsync(3);
        await using var _ = config;
        await RunUntilAsync(registry, analysis => analysis.QuorumMargin == 1);

        _cluster.Isolate(3);
        await RunUntilAsync(registry, analysis => analysis.QuorumMargin < 0 && analysis.NamedLeader == 0);

        var page = Encoding.UTF8.GetString(Samples.Bytes(new MetricsBody(registry.Pages, Samples.NoOwnLines)));
        Assert.Contains("cm-3:9998 answers but knows no leader.", page, StringComparison.Ordinal);
        Assert.DoesNotContain("10.0.0.1:9998", page, StringComparison.Ordinal);
        await registry.StopAsync();
    }

    [Fact]
    public async Task OneThatCannotFindAllSaysWhichAndWatchesItsMember()
    {
        using var strangers = new SimulatedCluster(new SimulatorOptions { FirstLeader = 1, FirstTerm = 9 }, _clock);
        var (config, registry) = await StartAsync(1, stranger: strangers);
        await using var _ = config;

        await RunUntilAsync(registry, _ => _log.Lines.Any(line => line.Contains("not all members", default)));

        Assert.Contains(
            "Warning: not all members of prod are found: node 3 (raft 10.0.0.3:10110) was not polled: at 10.0.0.3:9998 node 3 "
                + "answers, in term 9; name it with --clustermgr.url",
            _log.Lines
        );
        var alone = await RunUntilAsync(registry, analysis => analysis.Holds(ConditionKind.VoterMismatch));
        Assert.Single(alone.Snapshot.Members);
        Assert.Equal(
            "The exporter beside cm-1:9998 watches this member alone: it does not find node 3 (10.0.0.3:10110). Configure "
                + "all members there, or let them answer on the same port.",
            alone.Conditions.Single(one => one.Kind == ConditionKind.VoterMismatch).Text
        );
        await registry.StopAsync();
    }

    /// <param name="neighbour">The exporter at 10.0.0.3.</param>
    /// <param name="stranger">The cluster whose member listens at 10.0.0.3.</param>
    private async Task<(ActiveConfig, ClusterRegistry)> StartAsync(
        int beside,
        ClusterRegistry? neighbour = null,
        SimulatedCluster? stranger = null,
        string? storage = null
    )
    {
        var registry = new ClusterRegistry(
            (_, _) =>
                new Network(
                    new SimulatorHandler([_cluster], _clock, (ulong)beside),
                    new SimulatorHandler([stranger ?? _cluster], _clock, (ulong)beside),
                    neighbour
                ),
            _clock,
            _log.Logger
        );
        var given = new ClusterConfig
        {
            Name = "prod",
            Members = [new($"cm-{beside}:9998", new($"http://10.0.0.{beside}:9998"))],
            Sidecar = true,
        };
        var config = new ActiveConfig(new() { Clusters = [given] }, registry, null, _clock, _log.Logger, storage);
        await config.StartAsync(null);
        return (config, registry);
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
            await Task.Delay(1, TestContext.Current.CancellationToken); // some of the work is done elsewhere
        }
        throw new TimeoutException(string.Join('\n', _log.Lines));
    }

    private sealed class Network(HttpMessageHandler members, HttpMessageHandler third, ClusterRegistry? neighbour)
        : HttpMessageHandler
    {
        private readonly HttpMessageInvoker _members = new(members),
            _third = new(third);

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            var url = request.RequestUri!;
            return url.Port != 19998 ? (url.Host == "10.0.0.3" ? _third : _members).SendAsync(request, ct)
                : neighbour is null || url.Host != "10.0.0.3" ? throw new HttpRequestException("refused")
                : Task.FromResult(Show(neighbour.Find(url.Segments[^1])!.Publication));
        }

        private static HttpResponseMessage Show(ClusterPublication page) =>
            new(HttpStatusCode.OK)
            {
                Content = new ByteArrayContent(
                    JsonSerializer.SerializeToUtf8Bytes(
                        new ClusterPageDocument("", 5, new ClusterWithHistory(page.Page, page.History, ""), null),
                        ApiJsonContext.Default.ClusterPageDocument
                    )
                ),
            };
    }
}
