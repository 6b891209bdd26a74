namespace ClustermgrExporter.EndToEnd;

/// <summary>Runs every command in the README. The only changes are simulated cluster addresses, free ports, temporary
/// directories, and --yes instead of interactive confirmation.</summary>
public sealed class ReadmeCommandTests
{
    private const string Program = "clustermgr-exporter ";

    /// <summary>Prefixes of README commands that are skipped here, because tests/release.sh runs them.</summary>
    private static readonly string[] RunByScripts = ["tests/", "deploy/release.sh", "dotnet publish "];

    private static readonly string Readme = File.ReadAllText(Path.Combine(ProgramUnderTest.Repository, "README.md"));

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>The lines of the README's shell blocks, without comments.</summary>
    public static TheoryData<string> Commands =>
        [
            .. Regex
                .Matches(Readme, "^```sh\n(.*?)^```", RegexOptions.Multiline | RegexOptions.Singleline)
                .SelectMany(block => block.Groups[1].Value.Split('\n'))
                .Select(line => line.Split(" #")[0].Trim())
                .Where(line => line.Length > 0 && !RunByScripts.Any(line.StartsWith)),
        ];

    [Fact]
    public void ReadmeContainsShellCommands() => Assert.InRange(Commands.Count, 6, 30);

    [Theory]
    [MemberData(nameof(Commands))]
    public Task ReadmeCommandRunsSuccessfully(string command) =>
        command switch
        {
            "dotnet run -c Release --project src/Exporter -- demo" => BuildsAndServesAsync(command),
            _ when command.StartsWith("install ", StringComparison.Ordinal)
                    || command.StartsWith("[ -e ", StringComparison.Ordinal) => CopiesAsync(command),
            _ when command.StartsWith(Program, StringComparison.Ordinal) => RunsAsync(command[Program.Length..]),
            _ => throw new InvalidOperationException($"no test runs {command}"),
        };

    private static async Task BuildsAndServesAsync(string command)
    {
        await using var child = ChildProcess.Start(
            "bash",
            ["-c", $"cd '{ProgramUnderTest.Repository}' && exec {command} --web.listen-address=127.0.0.1:0"]
        );
        await Eventually.HoldsAsync(
            TimeSpan.FromMinutes(5), // dotnet run may have to build first
            "the demo says where its page is",
            _ =>
                Task.FromResult(
                    child.Output.Contains("status page  http://127.0.0.1:", StringComparison.Ordinal)
                        || (child.Ended ? throw new InvalidOperationException($"it ended: {child}") : false)
                ),
            () => child,
            Ct
        );
    }

    private static async Task CopiesAsync(string command)
    {
        using var folder = new TempFolder();
        Assert.SkipUnless(
            command.Contains(" cp ", StringComparison.Ordinal) || File.Exists(ProgramUnderTest.Published),
            "the program is not published; run tests/release.sh"
        );
        var words = command.Split(' ');
        words[^1] = words[^1] == "/usr/bin/" ? folder.Path : Path.Combine(folder.Path, words[^1]);
        var here = $"cd '{ProgramUnderTest.Repository}' && {string.Join(' ', words)}";
        await using var child = ChildProcess.Start("bash", ["-c", here]);
        Assert.Equal(0, await child.EndAsync(ExporterProcess.Patience, Ct));
        Assert.NotEmpty(Directory.GetFiles(folder.Path));
    }

    [Fact]
    public async Task PrometheusStartsWithTheConfigurationFromTheReadme()
    {
        var config = Regex.Match(
            Readme,
            "^```yaml\n(global:.*?)^```",
            RegexOptions.Multiline | RegexOptions.Singleline
        );
        const string Rules = "[clustermgr.rules.yaml]";
        Assert.Contains(Rules, config.Groups[1].Value, StringComparison.Ordinal);
        var shipped = Path.Combine(ProgramUnderTest.Repository, "alerts/clustermgr.rules.yaml");
        await using var prometheus = await PrometheusProcess.StartAsync(
            _ => config.Groups[1].Value.Replace(Rules, $"[{shipped}]", StringComparison.Ordinal),
            Ct
        );
    }

    private static async Task RunsAsync(string arguments)
    {
        await using var cluster = LocalCluster.Start(new SimulatorOptions { FirstLeader = 1, FirstTerm = 7 });
        using var folder = new TempFolder();
        var file = folder.Write(
            "exporter.yaml",
            $"clusters:\n- name: prod-z0\n  members: [{string.Join(", ", cluster.Members.Select(member => $"'http://{member}'"))}]\n"
        );
        using var alertmanager = new FakeAlertmanager();
        using var http = new HttpClient { Timeout = ExporterProcess.Patience };
        using var awake = await http.GetAsync(alertmanager.Root, Ct); // warm-up: the first response is slow
        var words = arguments
            .Replace("--config.file=exporter.yaml", $"--config.file={file}", StringComparison.Ordinal)
            .Replace("http://127.0.0.1:9998", $"http://{cluster.Members[0]}", StringComparison.Ordinal)
            .Replace("http://127.0.0.1:9093", alertmanager.Root.ToString().TrimEnd('/'), StringComparison.Ordinal)
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (words[0].StartsWith("--", StringComparison.Ordinal) && !words.Contains("--config.check"))
        {
            await using var exporter = await ExporterProcess.StartAsync(words, Ct);
            await exporter.ScrapeUntilAsync(
                "a member is up",
                page => page.All("clustermgr_up").Any(up => up.Text == "1"),
                Ct
            );
            return;
        }
        var written = Array.Find(words, word => word.StartsWith("--output=", StringComparison.Ordinal));
        if (written is not null)
        {
            words =
            [
                .. words.Select(word => word == written ? $"--output={Path.Combine(folder.Path, "written")}" : word),
            ];
        }
        string[] given = words[0] switch
        {
            "task" or "member" or "leader" => [.. words, "--yes"],
            "rehearse" => [.. words, "--duration=10s"],
            _ => words,
        };
        var (exit, output, error) = await ExporterProcess.RunAsync(given, Ct);
        Assert.True(exit == 0, $"it ends with {exit}: {output}{error}");
        Assert.NotEmpty(
            written is null ? output : await File.ReadAllTextAsync(Path.Combine(folder.Path, "written"), Ct)
        );
    }
}
