namespace ClustermgrExporter.EndToEnd;

public sealed partial class HelpTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task HelpOfEveryCommandFitsAPipeAndGivesNoEmptyExample()
    {
        var toAsk = new Queue<string[]>([
            [],
        ]);
        var flags = 0;
        var verbs = new List<string>();
        while (toAsk.TryDequeue(out var verb))
        {
            var (exit, output, error) = await ExporterProcess.RunAsync([.. verb, "--help"], Ct);

            Assert.Equal((0, ""), (exit, error));
            foreach (var line in output.Split('\n'))
            {
                Assert.True(line.Length <= 100, $"too long: {line}");
                Assert.DoesNotMatch(@"Example: --[\w.-]+$", line);
                if (Subcommand().Match(line) is { Success: true } command)
                {
                    toAsk.Enqueue([.. verb, command.Groups[1].Value]);
                }
                flags += Flag().Count(line);
            }
            var description = output[..output.IndexOf("\nUsage:", StringComparison.Ordinal)].Split('\n');
            Assert.DoesNotContain(description.Zip(description.Skip(1)), lines =>
                lines is ([_, ..] and var line, [_, ..] and var next)
                && !line.Contains("  ", StringComparison.Ordinal)
                && $"{line} {next.Split(' ')[0]}".Length <= 100 // a stray line break
            );
            verbs.Add(string.Join(' ', verb));
        }
        Assert.True(flags > 40, $"only {flags} flags were found: the help was not parsed");
        foreach (
            var verb in (string[])
                [
                    "serve",
                    "demo",
                    "simulate",
                    "status",
                    "rehearse",
                    "alerting test",
                    "task enable",
                    "member add",
                    "leader transfer",
                    "completion bash",
                    "completion powershell",
                    "version",
                    "man",
                ]
        )
        {
            Assert.Contains(verb, verbs);
        }
    }

    [Fact]
    public async Task VersionFlagPrintsTheVersionOfTheBuildInfoMetric()
    {
        var (exit, output, error) = await ExporterProcess.RunAsync(["--version"], Ct);

        Assert.Equal((0, ""), (exit, error));
        Assert.Matches(@"^\d+\.\d+\.\d+(-[\w.]+)?(\+[0-9a-f]+)?\n$", output);
        var version = output.Trim().Split('+')[0];
        await using var exporter = await ExporterProcess.StartAsync(["--clustermgr.url=http://127.0.0.1:1"], Ct);
        var page = await exporter.ScrapeAsync(Ct);
        Assert.Equal(version, page.One("clustermgr_exporter_build_info").Label("version"));
    }

    [Theory]
    [InlineData("serv --web.telemetry-path=/m", "there is no command \"serv\" here; did you mean \"serve\"?\n")]
    [InlineData(
        "dmo",
        "there is no command \"dmo\" here; did you mean \"demo\"?\nclustermgr-exporter --help lists all commands and flags\n"
    )]
    [InlineData(
        "frobnicate",
        "there is no command \"frobnicate\" here\nclustermgr-exporter --help lists all commands and flags\n"
    )]
    [InlineData(
        "demo --scenaro=leader-lost",
        "there is no flag \"--scenaro\"; did you mean \"--scenario\"?\nclustermgr-exporter demo --help lists all commands and flags\n"
    )]
    [InlineData(
        "--clustermgr.ulr=http://127.0.0.1:1",
        "there is no flag \"--clustermgr.ulr\"; did you mean \"--clustermgr.url\"?\n"
    )]
    [InlineData(
        "--web.listen-adress=:0",
        "there is no flag \"--web.listen-adress\"; did you mean \"--web.listen-address\"?\n"
    )]
    [InlineData("--clustermgr.auth.secert=s3cr3t", "there is no flag \"--clustermgr.auth.secert\"")]
    [InlineData("history --clustermgr.auth.secert=s3cr3t", "there is no flag \"--clustermgr.auth.secert\"")]
    [InlineData("disk show --wacth 5", "there is no flag \"--wacth\"; did you mean \"--watch\"?\n")]
    [InlineData("--clustermgr.auth.secert s3cr3t", "there is no flag \"--clustermgr.auth.secert\"")]
    [InlineData(
        "task",
        "specify a subcommand: clustermgr-exporter task list | enable | disable\nclustermgr-exporter task list"
    )]
    [InlineData(
        "alerting",
        "specify a subcommand: clustermgr-exporter alerting test | template\nclustermgr-exporter alerting --help lists"
    )]
    [InlineData("disk show --cluster=x", "name either a disk, such as 5, or a blobnode with ")]
    [InlineData("leader --config.file=x", "specify a subcommand: clustermgr-exporter leader show | transfer\n")]
    [InlineData("status prod-z0", "\"prod-z0\" is an unexpected argument; did you mean --cluster=prod-z0?\n")]
    [InlineData("status prod.yaml", "\"prod.yaml\" is an unexpected argument; did you mean --config.file=prod.yaml?\n")]
    [InlineData("leader transfer --to=2", "there is no flag \"--to\"; did you mean \"--peer\"?\n")]
    [InlineData("task off balance", "there is no command \"off\" here; did you mean \"disable\"?\n")]
    [InlineData("simulate --listen=unix:/x.sock", "--listen: members have an address and a port each")]
    [InlineData(
        "task disk_repair enable",
        "the command comes first: clustermgr-exporter task enable disk_repair\nclustermgr-exporter task enable --help"
    )]
    [InlineData(
        "--config.file",
        "nothing follows --config.file; write --config.file=FILE, or leave the flag out\nclustermgr-exporter --help lists "
            + "all commands and flags\n"
    )]
    public async Task InvalidCommandLineIsRejectedWithASuggestion(string arguments, string expected)
    {
        var (exit, output, error) = await ExporterProcess.RunAsync(arguments.Split(' '), Ct);

        Assert.Equal((2, ""), (exit, output));
        Assert.StartsWith(expected, error, StringComparison.Ordinal);
        Assert.DoesNotContain("s3cr3t", error, StringComparison.Ordinal);
    }

    [GeneratedRegex(@"^  ([a-z]+)  +[A-Z]")]
    private static partial Regex Subcommand();

    [GeneratedRegex(@"^  (?:-\w, )*(--[\w.-]+)(?:=\S+)?  ")]
    private static partial Regex Flag();
}
