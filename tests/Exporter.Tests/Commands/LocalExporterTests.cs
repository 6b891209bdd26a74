using WireMock.RequestBuilders;
using WireMock.ResponseBuilders;
using WireMock.Server;

namespace ClustermgrExporter.Tests.Commands;

/// <summary>Commands find the exporter of this host, and believe it only about their own members.</summary>
public sealed class LocalExporterTests : IDisposable
{
    private const string Own = "http://10.0.0.1:9998, http://10.0.0.2:9998, http://10.0.0.3:9998",
        Other = "http://10.9.0.1:9998";

    private readonly TempFolder _folder = new();
    private readonly ManualClock _clock = new();
    private readonly SimulatedCluster _cluster;

    public LocalExporterTests() => _cluster = new(new() { FirstLeader = 1 }, _clock);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _cluster.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("status --fail-on=page", Own, 1, "DiskBroken")]
    [InlineData("status --fail-on=firing", Own, 1, "DiskBroken")]
    [InlineData("status --fail-on=page --exporter=none", Own, 0, "^prod: healthy")]
    [InlineData("status --fail-on=page", Other, 0, "^prod: healthy")]
    [InlineData("status --fail-on=firing", Other, 2, "needs a running exporter")]
    [InlineData(
        "status --fail-on=page",
        "http://10.0.0.1:9998, http://10.0.0.2:9998",
        1,
        "^prod: not healthy, the exporter has a page"
    )]
    [InlineData("status", Own, 1, "AccessNotMeasured", Own + "], access: [http://10.4.9.9:9500")]
    [InlineData("history", "http://localhost:9998", 0, "no incident", "http://127.0.0.1:9998")]
    [InlineData("history", "http://localhost:9998", 2, "watches other members", "http://127.0.0.2:9998")]
    [InlineData("history", Own, 0, "no incident")]
    [InlineData("history", Other, 2, "watches other members as prod")]
    [InlineData("history", Own, 0, "no incident", "dns+http://clustermgr.test:9998")]
    public async Task TheLocalExporterCountsIfItWatchesTheSameMembers(
        string command,
        string watched,
        int exit,
        string printed,
        string configured = Own
    )
    {
        await using var site = await StatusSite.StartAsync(
            new PollingFixture(transport: _ => new SimulatorHandler([_cluster], _clock), clock: _clock)
            {
                Config = ConfigLoader.Load(Write(watched), new Dictionary<string, string>()).Config!,
            },
            alerting: new(
                false,
                _clock.GetUtcNow(),
                [
                    new("DiskBroken", Severity.Page, "", "")
                    {
                        Labels = ImmutableSortedDictionary<string, string>.Empty.Add("cluster", "prod"),
                        Since = _clock.GetUtcNow(),
                    },
                ]
            )
        );

        var (exited, output) = await RunAsync(command, site.Http.BaseAddress, configured);

        Assert.Matches(printed, output);
        Assert.Equal(exit, exited);
    }

    [Theory, InlineData(401), InlineData(429), InlineData(404)]
    public async Task AnExporterThatNobodyNamedAndThatRefusesChangesNothing(int status)
    {
        using var server = WireMockServer.Start();
        server.Given(Request.Create()).RespondWith(Response.Create().WithStatusCode(status));

        var (exit, output) = await RunAsync("status", new(server.Url!));

        Assert.Equal((0, "prod: healthy"), (exit, output.Split('\n')[0]));
        Assert.DoesNotContain("exporter at", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task OneClusterCostsOneReportAndAFailureIsNamed()
    {
        using var server = WireMockServer.Start();
        server.Given(Request.Create()).AtPriority(2).RespondWith(Response.Create().WithStatusCode(500));
        server
            .Given(Request.Create().WithPath("/api/v1/alerts"))
            .AtPriority(1)
            .RespondWith(Response.Create().WithBody("""{"at":"2027-01-01T00:00:00Z","sends":null,"alerts":[]}"""));

        var (exit, output) = await RunAsync($"status --exporter={server.Url}", null);

        Assert.Equal((2, "prod: cannot tell, the exporter answers with HTTP 500"), (exit, output.Split('\n')[0]));
        Assert.Equal(
            ["/api/v1/alerts", "/api/v1/clusters/prod"],
            server.LogEntries.Select(entry => entry.RequestMessage!.Path)
        );
    }

    private string Write(string members) =>
        _folder.Write("exporter.yaml", $"clusters: [{{ name: prod, members: [{members}] }}]");

    /// <summary>Runs a command whose own polls find a healthy cluster.</summary>
    private async Task<(int Exit, string Output)> RunAsync(string command, Uri? local, string members = Own)
    {
        using var output = new StringWriter();
        using var healthy = new SimulatedCluster(new() { FirstLeader = 1 }, TimeProvider.System);
        var session = new AdminSession(output, output, null, new Dictionary<string, string>())
        {
            LocalExporter = local,
            CreateReadTransport = _ => new SimulatorHandler([healthy], TimeProvider.System),
            CreateWriteTransport = _ => throw new InvalidOperationException("nothing is written"),
        };
        var exit = await CommandLine
            .Parse(CommandLine.Create(() => session), [.. command.Split(' '), $"--config.file={Write(members)}"])
            .InvokeAsync(new() { ProcessTerminationTimeout = null }, Ct);
        return (exit, $"{output}");
    }
}
