namespace ClustermgrExporter.EndToEnd;

/// <summary>Runs the example commands of docs/cli.md, with test addresses and a temporary configuration file.</summary>
public sealed class CliDocumentTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private static string Document => File.ReadAllText(Path.Combine(ProgramUnderTest.Repository, "docs/cli.md"));

    public static TheoryData<string> StatusLines => [.. Lines("status")];

    public static TheoryData<string> RehearseLines => [.. Lines("rehearse")];

    public static TheoryData<string> AlertingLines => [.. Lines("alerting")];

    [Theory]
    [MemberData(nameof(StatusLines))]
    public async Task DocumentedStatusExampleReportsAHealthyCluster(string line)
    {
        await using var cluster = LocalCluster.Start(new SimulatorOptions { FirstLeader = 1 });
        using var folder = new TempFolder();
        var file = folder.Write(
            "exporter.yaml",
            $"clusters:\n- name: prod-z0\n  members: "
                + $"[{string.Join(", ", cluster.Members.Select(member => $"http://{member}"))}]\n"
        );
        foreach (var node in (ulong[])[1, 2, 3])
        {
            line = line.Replace($"10.0.0.{node}:9998", cluster.Label(node), StringComparison.Ordinal);
        }
        line = line.Replace("10.1.0.1:8889", cluster.Simulated.Blobnodes[0], StringComparison.Ordinal);
        await using var status = ProgramUnderTest.Start(
            line.Replace("exporter.yaml", file, StringComparison.Ordinal).Split(' ')[1..]
        );

        if (line.Contains("--watch", StringComparison.Ordinal))
        {
            await Eventually.HoldsAsync(
                ExporterProcess.Patience,
                "a state",
                _ => Task.FromResult(status.Output.Contains("prod-z0", StringComparison.Ordinal)),
                () => status,
                Ct
            );
            status.Signal(PosixSignal.SIGINT);
        }

        // With --without-*, exit code 1 is valid: a small cluster may be unwritable without that host, disk or IDC.
        var mostly = line.Contains("--without-", StringComparison.Ordinal) ? 1 : 0;
        Assert.InRange(await status.EndAsync(ExporterProcess.Patience, Ct), 0, mostly);
        Assert.Equal("", status.Error);
        Assert.Matches(
            "(prod-z0|clustermgr): (safe\n|unsafe: .* would |healthy|nothing wrong (at the 2 members|in a one-off))"
                + "|\"verdict\": ?\"healthy\"",
            status.Output
        );
    }

    /// <summary>Each rehearsal is interrupted as soon as it has printed the alerts that it expects.</summary>
    [Theory]
    [MemberData(nameof(RehearseLines))]
    public async Task DocumentedRehearseExampleStartsAndExitsCleanlyOnSigint(string line)
    {
        using var alertmanager = new StubServer(body: "[]");
        line = line.Replace("http://127.0.0.1:9093", alertmanager.Url.ToString(), StringComparison.Ordinal);
        string[] served = line.Contains("--alertmanager.url", StringComparison.Ordinal)
            ? []
            : ["--web.listen-address=127.0.0.1:0"];
        await using var rehearsal = ProgramUnderTest.Start([.. line.Split(' ')[1..], .. served]);
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "it says what will happen",
            _ => Task.FromResult(rehearsal.Output.Contains("Ctrl-C exits", StringComparison.Ordinal)),
            () => rehearsal,
            Ct
        );
        Assert.Matches(@"(?m)^  ALERT +SEVERITY +FIRES ABOUT +REACHES ITS RECEIVER$", rehearsal.Output);

        rehearsal.Signal(PosixSignal.SIGINT);

        var code = await rehearsal.EndAsync(ExporterProcess.Patience, Ct);
        Assert.True(code == 0, $"{code}\n{rehearsal}");
    }

    [Theory]
    [MemberData(nameof(AlertingLines))]
    public async Task DocumentedAlertingExampleDeliversATestAlert(string line)
    {
        using var alertmanager = new StubServer(body: "[]");
        using var folder = new TempFolder();
        var file = folder.Write(
            "exporter.yaml",
            $"clusters: [{{ name: a, members: ['http://127.0.0.1:1'] }}]\n"
                + $"alerting: {{ alertmanagers: [{{ url: '{alertmanager.Url}' }}] }}\n"
        );
        var (exit, output, error) = await ExporterProcess.RunAsync(
            line.Replace("exporter.yaml", file, StringComparison.Ordinal).Split(' ')[1..],
            Ct
        );
        Assert.Equal((0, ""), (exit, error));
        Assert.Contains("accepted the alert\nClustermgrTest fires with severity=", output, StringComparison.Ordinal);
    }

    /// <summary>The example lines of one command in docs/cli.md, without trailing comments and pipes.</summary>
    private static IEnumerable<string> Lines(string verb) =>
        Document
            .Split('\n')
            .Where(line => line.StartsWith($"clustermgr-exporter {verb} ", StringComparison.Ordinal))
            .Select(line => line.Split(" | ")[0].Split(" # ")[0].TrimEnd())
            .Distinct();
}
