using System.CommandLine;
using ClustermgrExporter.Tests.History;

namespace ClustermgrExporter.Tests.Commands;

public sealed class HistoryCommandTests
{
    [Theory]
    [InlineData("", 0, @"\n  11111111 +2025-12-31 02:10:00 +4m30s +prod +all clients +\S+ +10.0.0.2:9998 hangs\n")]
    [InlineData("--cluster=prod --since=12h", 0, @"^  ID.*\n  33333333 .*\(open\)\n  22222222 .*\n$")]
    [InlineData(
        "11111111",
        0,
        @"^# prod: No client can write.*\n(.*\n)+\| 2025-12-31 02:10:40 \| Alert MemberHangs fired \|"
    )]
    [InlineData("11111111 -o json", 0, "\"impact\": \"all_clients\"")]
    [InlineData("--config.file=FILE", 0, "11111111")]
    [InlineData("111", 0, "^# prod: No client can write")]
    [InlineData("99999999", 2, "there is no incident \"99999999\"")]
    [InlineData("--cluster=prd", 2, "no cluster \"prd\" is configured.*prod")]
    [InlineData("--since=week", 2, "\"week\" is not a duration")]
    public async Task HistoryCommandPrintsTheRecordedIncidents(string arguments, int exit, string printed)
    {
        await using var site = await StartAsync();
        var (exited, output) = await RunAsync(site, "history", arguments);

        Assert.Matches(printed, output);
        Assert.Equal(exit, exited);
    }

    [Fact]
    public async Task ThePageOfTheClusterLinksToItsPastIncidents()
    {
        await using var site = await StartAsync();

        Assert.Contains("href=\"?incident=11111111&amp;cluster=", await site.TextAsync("/"), StringComparison.Ordinal);
        Assert.Contains(
            "Alert MemberHangs fired",
            await site.TextAsync("/?incident=11111111"),
            StringComparison.Ordinal
        );
        await site.TextAsync("/?incident=9", HttpStatusCode.NotFound);
    }

    [Theory]
    [InlineData("history", "", 0, "^This is shard 0 of 2")]
    [InlineData("history", "--changes", 0, "^This is shard 0 of 2")]
    [InlineData("report", "", 0, "\n- This is shard 0 of 2")]
    [InlineData("report", "--cluster=OTHER", 2, "this is shard 0 of 2, and a cluster .* belongs to shard 1")]
    [InlineData("history", "--cluster=OTHER", 2, "belongs to shard 1")]
    public async Task AShardSaysThatItHasOnlyItsOwnClusters(string command, string arguments, int exit, string printed)
    {
        var other = Enumerable.Range(0, 20).Select(i => $"c{i}").First(name => Shard.Owner(name, 2) == 1);
        await using var site = await StatusSite.StartAsync(
            new PollingFixture
            {
                Config = new() { Clusters = [PollingFixture.Cluster("prod", "abc")], Share = new(0, 2, 2) },
            }
        );

        var (exited, output) = await RunAsync(
            site,
            command,
            arguments.Replace("OTHER", other, StringComparison.Ordinal)
        );

        Assert.Matches(printed, output);
        Assert.Equal(exit, exited);
    }

    [Theory]
    [InlineData("report", "-o markdown", 0, "^# Report")]
    [InlineData("report", "-o table", 0, "^# Report")]
    [InlineData("report", "--cluster=prod --cluster=prod", 0, "## prod")]
    [InlineData("report", "--cluster=test --cluster=prod", 2, "--cluster takes one cluster")]
    [InlineData("history", "--cluster=test --cluster=prod", 2, "--cluster takes one cluster")]
    public async Task NoFlagIsIgnored(string command, string arguments, int exit, string printed)
    {
        await using var site = await StartAsync();

        var (exited, output) = await RunAsync(site, command, arguments);

        Assert.Matches(printed, output);
        Assert.Equal(exit, exited);
    }

    private static Task<StatusSite> StartAsync()
    {
        var polled = new PollingFixture();
        HistoryFilesTests.LoadSample(polled.Registry.Incidents);
        return StatusSite.StartAsync(polled);
    }

    private static async Task<(int Exit, string Output)> RunAsync(StatusSite site, string command, string arguments)
    {
        using var output = new StringWriter();
        var session = new AdminSession(output, output, null, new Dictionary<string, string>())
        {
            CreateReadTransport = _ => throw new InvalidOperationException("no member is asked"),
            CreateWriteTransport = _ => throw new InvalidOperationException("no member is asked"),
        };
        using var folder = new TempFolder();
        var file = folder.Write(
            "exporter.yaml",
            $"clusters: [{{ name: prod, beside: http://127.0.0.1:1 }}]\n"
                + $"links: {{ exporter: '{site.Http.BaseAddress}' }}"
        );
        var flags = arguments.Contains("FILE", StringComparison.Ordinal)
            ? arguments.Replace("FILE", file, StringComparison.Ordinal)
            : $"--exporter={site.Http.BaseAddress} {arguments}";
        var line = $"{command} {flags}".TrimEnd().Split(' ');

        var exited = await CommandLine
            .Parse(CommandLine.Create(() => session), line)
            .InvokeAsync(
                new InvocationConfiguration { ProcessTerminationTimeout = null },
                TestContext.Current.CancellationToken
            );
        return (exited, $"{output}");
    }
}
