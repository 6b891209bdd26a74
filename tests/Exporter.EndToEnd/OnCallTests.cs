namespace ClustermgrExporter.EndToEnd;

/// <summary>What the person on call reads, from a running program.</summary>
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class OnCallTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task APageIsSaidOnceAndItsCommandAsksTheExporterThatPaged()
    {
        await using var cluster = LocalCluster.Start();
        var address = $"127.0.0.1:{await FreePorts.FindAsync(1)}";
        await using var exporter = ProgramUnderTest.Start([.. cluster.Flags, $"--web.listen-address={address}"]);
        using var http = new HttpClient { BaseAddress = new($"http://{address}") };
        SimulatorCommands.Execute(cluster.Simulated, "disk 5 broken");

        var page = await Eventually.FindAsync(
            AlertChain.Patience,
            "the page is shown within its incident, and its advice is not repeated",
            async stop =>
                await http.GetStringAsync("/", stop) is var html
                && Regex.IsMatch(html, "(?s)<details data-key=\"explained\">(?:(?!</details>).)*<b>DiskBroken</b>")
                && !html.Split("data-key=\"essentials\"")[0].Contains("Do not pull a disk", StringComparison.Ordinal)
                    ? html
                    : null,
            () => exporter,
            Ct
        );

        Assert.Matches($"disk show 5 --watch [^<]* --exporter=http://{address}<", page);
        Assert.Matches(
            $"clustermgr_command_info.* --exporter=http://{address}\"",
            await http.GetStringAsync("/metrics", Ct)
        );
    }

    [Fact]
    public async Task InitTakesAListWithCommasAndGivesItsFilesTheGroupOfTheDirectory()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "changing a group needs root");
        await using var cluster = LocalCluster.Start();
        using var folder = new TempFolder();
        await ExternalTool.RunAsync("chgrp", ["12345", folder.Path], null, Ct);

        await ExporterProcess.InitAsync(string.Join(',', cluster.Members), folder.Path, Ct);

        Assert.Equal(
            "",
            (await ExternalTool.RunAsync("find", [folder.Path, "-not", "-gid", "12345"], null, Ct)).Output
        );
    }

    [Theory]
    [InlineData(
        "paging: { failing_percent: 2.5, delays: { no_leader: 2m } }",
        "(?s)2.5% of requests fail.*no_leader waits 2m.*access 127.0.0.1:9500"
    )]
    [InlineData("paging: { delays: { no_leader: } }", "not valid: 1 error")]
    public async Task TheCheckOfAConfigurationShowsPagingAndAccess(string paging, string shown)
    {
        using var folder = new TempFolder();
        var file = folder.Write(
            "exporter.yaml",
            $"clusters: [{{ name: a, members: [http://127.0.0.1:9998], access: [http://127.0.0.1:9500] }}]\n{paging}"
        );

        var (_, output, error) = await ExporterProcess.RunAsync([$"--config.file={file}", "--config.check"], Ct);

        Assert.Matches(shown, output + error);
    }
}
