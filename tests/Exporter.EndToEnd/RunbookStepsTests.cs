namespace ClustermgrExporter.EndToEnd;

/// <summary>Runs each command in the runbooks as written, with its placeholders filled in from a simulated
/// cluster.</summary>
public sealed partial class RunbookStepsTests
{
    /// <summary>Commands that are skipped because they need more than the simulated cluster, such as a new member or
    /// local files.</summary>
    private static readonly string[] Skipped =
    [
        "member add",
        "/member/add",
        "--config.check",
        "rules --output",
        "runbook ALERT",
    ];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public static TheoryData<string> Commands =>
        [
            .. ((string[])["runbooks.md", "operations.md"])
                .SelectMany(name => File.ReadLines(Path.Combine(ProgramUnderTest.Repository, "docs", name)))
                .SelectMany(line => Command().Matches(line))
                .Select(found => found.Value.Trim())
                .Where(command => !Skipped.Any(part => command.Contains(part, StringComparison.Ordinal)))
                .Distinct(),
        ];

    [Theory]
    [MemberData(nameof(Commands))]
    public async Task RunbookCommandRunsAgainstASimulatedCluster(string command)
    {
        await using var cluster = LocalCluster.Start(
            new SimulatorOptions
            {
                Version = command.Contains("/cluster/set", StringComparison.Ordinal)
                    ? ServerVersion.MasterJune2026
                    : new SimulatorOptions().Version,
                FirstLeader = 1,
                SchedulersRun = true,
                ShardnodesPerIdc = 1,
                BlobnodesPerIdc = 5,
            }
        );
        using var folder = new TempFolder();
        var config = folder.Write(
            "exporter.yaml",
            $"clusters: [{{ name: prod, members: [{string.Join(", ", cluster.Flags.Select(flag => flag.Split('=')[1]))}] }}]"
        );
        // These commands need a read-only disk, which an earlier step of their runbook provides.
        if (command.Contains("drop ", StringComparison.Ordinal) || command.Contains(" off ", StringComparison.Ordinal))
        {
            cluster.Simulated.SetDiskReadonly(1, value: true);
        }
        var line = Name().Replace(command, name => Fill(cluster, name.Value, command));

        if (line.StartsWith("curl", StringComparison.Ordinal))
        {
            await using var curl = ChildProcess.Start("bash", ["-c", $"{line} --fail-with-body"]);
            Assert.True(await curl.EndAsync(ExporterProcess.Patience, Ct) == 0, $"{line}: {curl.Output}{curl.Error}");
            return;
        }
        string[] more = line.Contains("--clustermgr.url", StringComparison.Ordinal) ? [] : [$"--config.file={config}"];
        string[] confirmation =
            line.Split(' ') is [_, "status", ..] or [_, _, "list" or "show", ..] ? []
            // --force is needed because clustermgr still lists the blobnode as live, as it does just after a failure,
            // and because the simulated disk is healthy.
            : command.Contains("--host=BLOBNODE", StringComparison.Ordinal)
            || command.Contains("broken DISK", StringComparison.Ordinal)
                ? ["--yes", "--force"]
            : ["--yes"];

        var (exit, output, error) = await ExporterProcess.RunAsync(
            [.. line.Split(' ')[1..], .. more, .. confirmation],
            Ct
        );

        Assert.True(exit is 0 or 1 && output.Length > 0, $"{line}: {exit} {output}{error}");
        Assert.True(confirmation.Length == 0 || exit == 0, $"{line}: {output}{error}");
    }

    private static string Fill(LocalCluster cluster, string name, string command)
    {
        var services = cluster.Simulated.GetServices().Values.ToList();
        return name switch
        {
            "NAME" => "prod",
            "MEMBER" or "SILENT" => cluster.Members[1],
            "LEADER" => cluster.Members[0],
            "SCHEDULER" => services[0].Authority,
            "ACCESS" => cluster.Simulated.GetAccessServices()[0].Authority,
            "HOST" when command.Contains("--without-host", StringComparison.Ordinal) => cluster.Simulated.Blobnodes[0],
            "HOST" => $"http://{services[1].Authority}",
            "BLOBNODE" or "BLOBNODE_URL" => cluster.Simulated.Blobnodes[0],
            "SHARDNODE_URL" => "http://10.5.0.1:9100",
            "IDC" => "z1",
            "KEY" => "balance",
            "PEER" => "2",
            "DISK" or "VOLUME" or "VUID" or "EPOCH" => "1",
            _ => name,
        };
    }

    [GeneratedRegex(
        @"(?<![\w/.-])(?:clustermgr-exporter (?:status|disk|task|member|leader) [^`\n|;&>#]*|curl -sS (?:'[^']*'|[^\n|'`])*)"
    )]
    private static partial Regex Command();

    [GeneratedRegex("""(?<!"name":")\b[A-Z][A-Z_]+\b""")]
    private static partial Regex Name();
}
