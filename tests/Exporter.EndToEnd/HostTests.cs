namespace ClustermgrExporter.EndToEnd;

/// <summary>Runs the program under conditions that ordinary hosts impose.</summary>
public sealed class HostTests
{
    private const string AnyPort = "--web.listen-address=127.0.0.1:0";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task SighupReloadsUnderNohup()
    {
        using var folder = new TempFolder();
        var file = folder.Write("exporter.yaml", Configure("before"));
        await using var exporter = await ExporterProcess.ServingAsync(
            ProgramUnderTest.StartAfter("trap '' HUP", [$"--config.file={file}", AnyPort]),
            Ct
        );

        folder.Write("exporter.yaml", Configure("after"));
        exporter.Child.Signal(PosixSignal.SIGHUP);

        await exporter.ScrapeUntilAsync(
            "it has reloaded",
            page => page.All("clustermgr_up", "cluster=after").Any(),
            Ct
        );
    }

    [Fact]
    public async Task SighupDoesNotEndAnotherCommandUnderNohup()
    {
        await using var demo = await ExporterProcess.ServingAsync(
            ProgramUnderTest.StartAfter("trap '' HUP", ["demo", AnyPort]),
            Ct
        );

        demo.Child.Signal(PosixSignal.SIGHUP);

        await demo.ReadyAsync(Ct);
        demo.Child.Signal(PosixSignal.SIGTERM);
        Assert.Equal(0, await demo.Child.EndAsync(ExporterProcess.Patience, Ct));
    }

    /// <summary>By default, the limit's signal ends the process. A shell that ignores it gets an error instead.
    /// </summary>
    [Theory, InlineData("true"), InlineData("trap '' XFSZ")]
    public async Task ALimitOnFileSizeLeavesTheOldRules(string setup)
    {
        using var folder = new TempFolder();
        var file = Path.Combine(folder.Path, "rules.yaml");
        await ExporterProcess.RunAsync(["rules", "--drop=NameClash", $"--output={file}"], Ct);
        var before = await File.ReadAllTextAsync(file, Ct);

        await using var command = ProgramUnderTest.StartAfter(
            $"export DOTNET_EnableWriteXorExecute=0; {setup}; ulimit -c 0 -f {before.Length / 2048}",
            ["rules", "--watchdog", $"--output={file}"]
        );

        Assert.NotEqual(0, await command.EndAsync(ExporterProcess.Patience, Ct));
        Assert.Contains("written with flags", command.Error, StringComparison.Ordinal);
        Assert.Equal(before, await File.ReadAllTextAsync(file, Ct));
    }

    [Fact]
    public async Task DashboardsAreWrittenToSharedMemoryAndThroughALinkWithoutTarget()
    {
        Assert.SkipUnless(Directory.Exists("/dev/shm"), "there is no /dev/shm");
        using var folder = new TempFolder();
        var output = Directory.CreateDirectory($"/dev/shm/{Path.GetFileName(folder.Path)}");
        try
        {
            var target = Path.Combine(folder.Path, "cluster.json");
            File.CreateSymbolicLink(Path.Combine(output.FullName, "cluster.json"), target);

            var (exit, _, error) = await ExporterProcess.RunAsync(["dashboards", $"--output={output.FullName}"], Ct);

            Assert.True(exit == 0, error);
            Assert.NotEmpty(await File.ReadAllTextAsync(target, Ct));
            Assert.NotEmpty(await File.ReadAllTextAsync(Path.Combine(output.FullName, "fleet.json"), Ct));
        }
        finally
        {
            output.Delete(recursive: true);
        }
    }

    [Theory, InlineData("version -o json"), InlineData("rules"), InlineData("dashboards cluster")]
    public async Task OutputForProgramsHasNoEscapeSequenceOnATerminal(string arguments)
    {
        ExternalTool.Require("script");

        await using var command = ProgramUnderTest.StartOnTerminal(80, arguments.Split(' '), [new("TERM", "xterm")]);

        Assert.Equal(0, await command.EndAsync(ExporterProcess.Patience, Ct));
        Assert.NotEmpty(command.Output);
        Assert.DoesNotContain('\u001b', command.Output);
    }

    [Fact]
    public async Task AClientCertificateIsExposedAndCheckedByDoctor()
    {
        using var folder = new TempFolder();
        using var authority = new Certificates();
        using var own = authority.Sign("CN=exporter");
        Certificates.Write(folder.Path, "own", own);
        var file = folder.Write(
            "exporter.yaml",
            Configure("prod")
                + "alerting: { alertmanagers: [{ url: 'https://127.0.0.1:1', "
                + "tls: { cert_file: own.crt, key_file: own.key } }] }"
        );
        await using var exporter = await ExporterProcess.StartAsync([$"--config.file={file}"], Ct);

        var page = await exporter.TextAsync("/metrics", Ct);
        var (_, output, _) = await ExporterProcess.RunAsync(
            ["doctor", $"--config.file={file}", $"--exporter={exporter.Root}"],
            Ct
        );

        Assert.Contains(
            $$"""client_certificate_expiry_timestamp_seconds{file="{{folder.Path}}/own.crt"} """
                + new DateTimeOffset(own.NotAfter).ToUnixTimeSeconds(),
            page,
            StringComparison.Ordinal
        );
        Assert.Contains(
            $$"""client_certificate_lifetime_seconds{file="{{folder.Path}}/own.crt"} 172800""",
            page,
            StringComparison.Ordinal
        );
        Assert.Matches("ok +certificate +.*own.crt is valid until", output);
    }

    [Fact]
    public async Task TheDemoRunsWithoutOpenSsl()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "hiding the library from a process needs root");

        await using var demo = await ExporterProcess.ServingAsync(
            ProgramUnderTest.StartWithoutOpenSsl(["demo", AnyPort]),
            Ct
        );

        await demo.ScrapeUntilAsync(
            "the canary has written",
            page => page.All("clustermgr_canary_success").Any(up => up.Text == "1"),
            Ct
        );
    }

    [Theory]
    [InlineData("rules --output=DIR/rules.yaml --drop=NameClash")]
    [InlineData("init ADDRESS --output=DIR/new --secret-file=DIR/file")]
    [InlineData("doctor --clustermgr.url=http://ADDRESS --prometheus=https://ADDRESS")]
    [InlineData("doctor --clustermgr.url=http://ADDRESS --prometheus=http://ADDRESS --prometheus.ca-file=DIR/file")]
    [InlineData("healthcheck --url=https://ADDRESS")]
    [InlineData("rehearse quorum-lost --duration=1s --cluster=rehearsal --alertmanager.url=https://ADDRESS")]
    public async Task ACommandThatNeedsOpenSslNamesItsPackage(string arguments)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "hiding the library from a process needs root");
        using var folder = new TempFolder();
        folder.Write("file", "sesame");
        await using var cluster = LocalCluster.Start();
        var address = $"{cluster.Members.First()}";

        await using var command = ProgramUnderTest.StartWithoutOpenSsl(
            arguments
                .Replace("DIR", folder.Path, StringComparison.Ordinal)
                .Replace("ADDRESS", address, StringComparison.Ordinal)
                .Split(' ')
        );

        Assert.InRange(await command.EndAsync(ExporterProcess.Patience, Ct), 1, 2);
        Assert.Contains("install the package libssl3", command.Output + command.Error, StringComparison.Ordinal);
        Assert.Single(Directory.GetFiles(folder.Path, "*", SearchOption.AllDirectories));
    }

    private static string Configure(params string[] clusters) =>
        "clusters:\n"
        + string.Concat(clusters.Select(name => $"  - {{ name: {name}, members: ['http://127.0.0.1:1/{name}'] }}\n"));
}
