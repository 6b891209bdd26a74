namespace ClustermgrExporter.EndToEnd;

public sealed class StatusTests
{
    private const string Secret = "s3cr3t-of-the-cluster";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>Nagios treats exit codes 1 and 2 as WARNING and CRITICAL, so a usage error must exit with 3
    /// (UNKNOWN).</summary>
    [Theory, Trait(Tier.Name, Tier.Ci)]
    [InlineData("--clustr=x")]
    [InlineData("--cluster=")]
    [InlineData("--config.file=/none")]
    [InlineData("prod")]
    public async Task UsageErrorExitsWith3WhenNagiosExitCodesAreSelected(string mistake) =>
        Assert.Equal(3, (await ExporterProcess.RunAsync(["status", "--exit-codes=nagios", mistake], Ct)).Exit);

    [Fact]
    public async Task StatusFindsTheLeaderFromAFollowerAndListsMembersItDidNotPoll()
    {
        await using var cluster = Started();

        var (exit, output, error) = await ExporterProcess.RunAsync(
            ["status", $"--clustermgr.url=http://{cluster.Label(2)}", "--clustermgr.timeout=30s"],
            Ct
        );

        Assert.Equal((0, ""), (exit, error));
        Assert.StartsWith(
            $"clustermgr: nothing wrong at the 2 members polled; the others are unknown\n  "
                + "writes     yes\n  requests   client errors are not measured: list the access services under access "
                + $"in the configuration\n  leader     {cluster.Label(1)} (node 1), term 7\n",
            output,
            StringComparison.Ordinal
        );
        Assert.Matches(
            @"  note       node 3 \(raft 127.0.0.1:\d+\) was not polled: the leader's list has only its raft address",
            output
        );
    }

    [Theory]
    [InlineData(Secret, 0, "table")]
    [InlineData(Secret, 0, "json")]
    [InlineData("s3cr3t-of-another-one", 2, "table")]
    [InlineData("s3cr3t-of-another-one", 2, "json")]
    public async Task StatusAuthenticatesWithTheSecretAndNeverPrintsIt(string secret, int expected, string format)
    {
        await using var cluster = Started(Secret);
        await using var watch = ProgramUnderTest.Start(
            [
                "status",
                .. cluster.Flags,
                "--clustermgr.auth.secret-env=CM_SECRET",
                "--clustermgr.timeout=30s",
                "--watch=200ms",
                $"--output={format}",
            ],
            new Dictionary<string, string> { ["CM_SECRET"] = secret }
        );
        await WaitForOutputAsync(watch, expected == 2 ? "MemberAuthRefused" : "healthy");
        var processes = await File.ReadAllTextAsync($"/proc/{watch.Id}/cmdline", Ct);
        watch.Signal(PosixSignal.SIGINT);

        Assert.Equal(expected, await watch.EndAsync(ExporterProcess.Patience, Ct));
        Assert.Equal("", watch.Error);
        Assert.DoesNotContain("s3cr3t", watch.Output + processes, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain(
            Convert.ToBase64String(System.Text.Encoding.UTF8.GetBytes(secret)),
            watch.Output + processes,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task StatusExitsWith2WhenInterruptedBeforeAllMembersRespond()
    {
        using var hangs = new TcpListener(IPAddress.Loopback, 0);
        hangs.Start();
        await using var status = ProgramUnderTest.Start([
            "status",
            $"--clustermgr.url=http://{hangs.LocalEndpoint}",
            "--clustermgr.timeout=1m",
        ]);
        using var asked = await hangs.AcceptTcpClientAsync(Ct).AsTask().WaitAsync(ExporterProcess.Patience, Ct);

        status.Signal(PosixSignal.SIGINT);

        Assert.Equal(2, await status.EndAsync(ExporterProcess.Patience, Ct));
        Assert.Equal(("", "interrupted before every member responded\n"), (status.Output, status.Error));
    }

    /// <summary>A Nagios check may take ten seconds, which is too short for two timeouts in a row.</summary>
    [Fact]
    public async Task StatusPollsMembersWithoutWaitingForAHungExporter()
    {
        using var exporter = new TcpListener(IPAddress.Loopback, 0);
        using var member = new TcpListener(IPAddress.Loopback, 0);
        exporter.Start();
        member.Start();
        await using var status = ProgramUnderTest.Start([
            "status",
            $"--clustermgr.url=http://{member.LocalEndpoint}",
            $"--exporter=http://{exporter.LocalEndpoint}",
        ]);
        using var waiting = await exporter.AcceptSocketAsync(Ct).AsTask().WaitAsync(ExporterProcess.Patience, Ct);
        Assert.True(await waiting.ReceiveAsync(new byte[1 << 16], Ct) > 0);

        using var asked = await member.AcceptSocketAsync(Ct).AsTask().WaitAsync(ExporterProcess.Patience, Ct);

        Assert.False(waiting.Poll(0, SelectMode.SelectRead), "it had given up on the exporter");
    }

    [Fact]
    public async Task StatusTakesFromTheExporterWhichSeveritiesPage()
    {
        await using var cluster = Started();
        using var folder = new TempFolder();
        folder.Write(
            "rules.yaml",
            "groups: [{ name: own, rules: [{ alert: ClustermgrQuorumDown, expr: clustermgr_up, "
                + "labels: { severity: p1 } }] }]"
        );
        var file = folder.Write("exporter.yaml", $"{cluster.Config}rules_file: rules.yaml\npage_severities: [p1]");
        await using var exporter = await ExporterProcess.StartAsync([$"--config.file={file}"], Ct);
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "the page fires",
            async stop => (await exporter.TextAsync("/api/v1/alerts", stop)).Contains("p1", StringComparison.Ordinal),
            () => exporter,
            Ct
        );

        var result = await ExporterProcess.RunAsync(["status", $"--exporter={exporter.Root}", "--fail-on=page"], Ct);

        Assert.Equal(1, result.Exit);
    }

    [Fact]
    public async Task StatusSaysThatTheExporterRequiresALogin()
    {
        await using var cluster = Started();
        using var exporter = new StubServer(401);

        var result = await ExporterProcess.RunAsync(["status", .. cluster.Flags, $"--exporter={exporter.Url}"], Ct);

        Assert.Contains("requires a valid login", result.Output, StringComparison.Ordinal);
    }

    private static Task WaitForOutputAsync(ChildProcess child, string text) =>
        Eventually.HoldsAsync(
            ExporterProcess.Patience,
            text,
            _ => Task.FromResult(child.Output.Contains(text, StringComparison.Ordinal)),
            () => child,
            Ct
        );

    private static LocalCluster Started(string? secret = null) =>
        LocalCluster.Start(
            new SimulatorOptions
            {
                FirstLeader = 1,
                FirstTerm = 7,
                WritesPerSecond = 0,
                Secret = secret,
            }
        );
}
