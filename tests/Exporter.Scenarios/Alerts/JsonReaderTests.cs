using System.Diagnostics;
using ClustermgrExporter.Terminal;
using ClustermgrExporter.Web.Api;
using WireMock.RequestBuilders;
using WireMock.ResponseBuilders;
using WireMock.Server;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Checks that clients can parse the API's JSON at the worst moment of each incident. A healthy cluster is not
/// enough, because its empty lists hide parsing errors.</summary>
public sealed class JsonReaderTests(JsonReaderTests.Exporters exporters) : IClassFixture<JsonReaderTests.Exporters>
{
    private const int MaxTries = 20;

    private static readonly OpenApi Document = new();
    private static readonly ExitRule Exit = new(Severity.Ticket);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>Reversed, so that these tests and MatrixTests do not wait for the same simulation.</summary>
    public static TheoryData<string> Names => [.. Incidents.Names.Select(row => row.Data).Reverse()];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task ApiResponsesMatchTheOpenApiDocumentAndStatusParsesThem(string name)
    {
        var answers = Matrix.Api(Incidents.Named(name));
        Assert.Empty(
            answers.Bodies.SelectMany(body =>
                Document.Judge(body.Key, 200, JsonSerializer.Deserialize<JsonElement>(body.Value))
            )
        );

        var fetched = await ExporterAlerts.FetchAsync(
            ExporterAddress.Parse(exporters.Serve(answers)).Result!,
            ["prod"],
            Ct
        );

        Assert.Null(fetched.Note);
        Assert.Equal(answers.Page.Alerts.Length, fetched.List.Of("prod").Count());
        var listed = JsonNode.Parse(answers.Bodies[ApiEndpoints.Clusters])!["clusters"]![0]!;
        Assert.Equal((bool)listed["sidecar"]!, fetched.FindReport("prod") is null);
        if (fetched.FindReport("prod") is { } report)
        {
            Assert.StartsWith("prod: ", StatusText.Format([report], TerminalFormat.Pipe), StringComparison.Ordinal);
            var json = JsonNode.Parse(StatusJson.Format([report], Exit, indented: false))!["clusters"]![0]!;
            Assert.Equal(answers.Page.Alerts.Length, json["alerts"]!.AsArray().Count);
        }
    }

    /// <summary>Users may upgrade the exporter first and keep using an older version of the status command.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Sweeps)]
    public async Task OlderReleasesOfStatusParseTheCurrentApi()
    {
        var programs = Environment.GetEnvironmentVariable("RELEASED")?.Split(':') ?? [];
        Assert.SkipWhen(programs.Length == 0, "RELEASED=PROGRAM:PROGRAM names none of an older version");
        using var folder = new TempFolder();
        var file = folder.Write("exporter.yaml", "clusters: [{ name: prod, members: ['http://127.0.0.1:1'] }]");
        var distinct = Incidents
            .All.Where(incident => Names.Any(row => row.Data == incident.Name))
            .Select(Matrix.Api)
            .DistinctBy(answers => string.Join(' ', answers.Page.Alerts.Select(alert => alert.Name).Distinct()));
        foreach (var answers in distinct)
        {
            foreach (var program in programs)
            {
                var output = await RunStatusAsync(
                    program,
                    $"--config.file={file}",
                    $"--exporter={exporters.Serve(answers)}"
                );
                Assert.True(
                    JsonNode.Parse(output)!["clusters"]![0]!["alerts"]?.AsArray().Count == answers.Page.Alerts.Length,
                    $"{program}: {output}"
                );
            }
        }
    }

    /// <summary>Runs the status command, and retries if it times out because the machine is busy.</summary>
    private static async Task<string> RunStatusAsync(string program, params string[] flags)
    {
        for (var tries = 1; ; tries++)
        {
            using var status = Process.Start(
                new ProcessStartInfo(program, ["status", "--output=json", .. flags]) { RedirectStandardOutput = true }
            )!;
            var output = await status.StandardOutput.ReadToEndAsync(Ct);
            if (tries == MaxTries || !output.Contains("none within 5 s", StringComparison.Ordinal))
            {
                return output;
            }
        }
    }

    /// <summary>A mock exporter that serves one set of recorded API responses at a time.</summary>
    public sealed class Exporters : IAsyncLifetime
    {
        private readonly WireMockServer _server = WireMockServer.Start("http://127.0.0.1:0");

        /// <summary>Warms up the server, because on a busy machine its first response exceeds the status command's
        /// timeout.</summary>
        public async ValueTask InitializeAsync()
        {
            _server.Given(Request.Create().WithPath("/")).RespondWith(Response.Create().WithBody("{}"));
            using var http = new HttpClient { Timeout = Timeout.InfiniteTimeSpan };
            await http.GetStringAsync(new Uri(_server.Url!), Ct);
        }

        public ValueTask DisposeAsync()
        {
            _server.Dispose();
            return ValueTask.CompletedTask;
        }

        /// <summary>Replaces the served responses and returns the server's URL.</summary>
        internal string Serve(ApiAnswers answers)
        {
            _server.Reset();
            foreach (var (path, body) in answers.Bodies)
            {
                _server
                    .Given(Request.Create().WithPath(path.Replace("{name}", "prod", StringComparison.Ordinal)))
                    .RespondWith(Response.Create().WithBody(body));
            }
            return _server.Url!;
        }
    }
}
