namespace ClustermgrExporter.EndToEnd;

/// <summary>Smoke tests of the features that every user relies on.</summary>
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class EssentialTests(Chromium chromium)
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact, Trait(Tier.Name, Tier.Ci)]
    public async Task ExporterServesMetricsReloadsOnSighupAndExitsOnSigterm()
    {
        using var folder = new TempFolder();
        await using var clusters = new NamedClusters("one", "two");
        await using var third = new NamedClusters("three");
        var file = folder.Write("exporter.yaml", clusters.Yaml);
        await using var exporter = await ExporterProcess.StartAsync([$"--config.file={file}"], Ct);
        await exporter.ScrapeUntilAsync("all members are up", page => Up(page, "one") == 3 && Up(page, "two") == 3, Ct);

        clusters["one"].Simulated.Kill(2);
        await exporter.ScrapeUntilAsync("one member is down", page => Up(page, "one") == 2, Ct);

        folder.Write("exporter.yaml", clusters.Yaml + third.Yaml.Replace("clusters:\n", "", StringComparison.Ordinal));
        exporter.Child.Signal(PosixSignal.SIGHUP);
        await exporter.ScrapeUntilAsync("the new cluster is up", page => Up(page, "three") == 3, Ct);

        exporter.Child.Signal(PosixSignal.SIGTERM);
        Assert.Equal(0, await exporter.Child.EndAsync(ExporterProcess.Patience, Ct));
    }

    [Fact]
    public async Task StatusPageShowsAnAlertInABrowser()
    {
        await using var demo = await ExporterProcess.StartAsync(["demo", "--scenario=auth-refused"], Ct);
        await using var opened = await chromium.OpenAsync(demo.Root);

        await opened.GoAsync("");

        await Assertions.Expect(opened.Page.Locator("h1")).ToHaveTextAsync("demo");
        await Assertions.Expect(opened.Page.Locator(".verdict.good")).ToHaveTextAsync("healthy");
        // On a slow machine the page misses the scenario's first cycle, and the next starts three minutes later.
        await Assertions
            .Expect(opened.Page.Locator("main"))
            .ToContainTextAsync("MemberAuthRefused", new() { Timeout = (float)AlertChain.Patience.TotalMilliseconds });
        opened.AssertNoBrowserErrors();
    }

    /// <summary>Sample arguments and expected output for each command. FILE stands for a configuration file with one
    /// cluster.</summary>
    private static readonly Dictionary<string, (string Arguments, string Output)> Calls = new()
    {
        ["serve"] = ("--config.check --config.file=FILE", "valid"),
        ["status"] = ("--config.file=FILE", "prod: healthy"),
        ["init"] = ("--help", "--access=ADDRESS"), // QuickStartTests runs it
        ["doctor"] = ("--help", "--prometheus=URL"), // DoctorTests runs it
        ["history"] = ("--exporter=EXPORTER", "no incident was recorded"),
        ["report"] = ("--exporter=EXPORTER --cluster=prod", "Capacity"),
        ["task"] = ("disable balance --config.file=FILE --yes", "done: "),
        ["member"] = ("list --config.file=FILE", "3 voters"),
        ["disk"] = ("list --config.file=FILE", "OFF AVERAGE"),
        ["runbook"] = ("QuorumDown", "The cluster has no quorum"),
        ["leader"] = ("transfer --peer=2 --config.file=FILE --yes", "done: "),
        ["rehearse"] = ("quorum-lost --duration=1s --cluster=rehearsal --alertmanager.url=ALERTMANAGER", "QuorumDown"),
        ["alerting"] = ("test --config.file=FILE", "accepted the alert"),
        ["healthcheck"] = ("--url=EXPORTER", ""),
        ["rules"] = ("--severity=page=p1", "severity: p1"),
        ["dashboards"] = ("cluster", "\"schemaVersion\""),
        ["completion"] = ("bash", "complete "),
        ["man"] = ("", ".TH "),
        ["version"] = ("", "clustermgr-exporter"),
        ["demo"] = ("--help", "--scenario=NAME"), // never exits; the browser test above runs it
        ["simulate"] = ("--help", "--listen=ADDRESS"), // never exits; the demo runs the same simulator
    };

    [Theory, InlineData(true), InlineData(false)]
    public async Task EveryCommandSucceedsWithSampleArguments(bool hasOpenSsl)
    {
        Assert.SkipUnless(hasOpenSsl || Environment.IsPrivilegedProcess, "hiding OpenSSL from a process needs root");
        await using var clusters = new NamedClusters("prod");
        using var alertmanager = new StubServer(body: "[]");
        using var folder = new TempFolder();
        var url = alertmanager.Url.ToString().TrimEnd('/');
        var file = folder.Write(
            "exporter.yaml",
            $"timeout: 20s\npoll_interval: 25s\n{clusters.Yaml}alerting:\n  alertmanagers: [{{ url: {url} }}]\n  when: always\n"
        );
        await using var exporter = await ExporterProcess.StartAsync([$"--config.file={file}"], Ct);
        await exporter.ReadyAsync(Ct);
        var (_, help, _) = await ExporterProcess.RunAsync(["--help"], Ct);
        var verbs = Regex
            .Matches(help, "^  ([a-z]+) {2,}", RegexOptions.Multiline)
            .Select(verb => verb.Groups[1].Value);

        foreach (var verb in verbs)
        {
            Assert.True(Calls.ContainsKey(verb), $"add a call of {verb}");
            var (arguments, expected) = Calls[verb];
            string[] words =
            [
                verb,
                .. arguments
                    .Replace("FILE", file, StringComparison.Ordinal)
                    .Replace("ALERTMANAGER", url, StringComparison.Ordinal)
                    .Replace("EXPORTER", exporter.Root.ToString().TrimEnd('/'), StringComparison.Ordinal)
                    .Split(' ', StringSplitOptions.RemoveEmptyEntries),
            ];
            var (exit, output, error) = await RunAsync(words);
            while (output.Contains("the leader has no contact with node", StringComparison.Ordinal))
            {
                // Retry: the leader occasionally reports a healthy follower as inactive for about a second.
                (exit, output, error) = await RunAsync(words);
            }
            Assert.True(exit == 0, $"{string.Join(' ', words)} ends with {exit}: {output}{error}");
            Assert.Contains(expected, output, StringComparison.Ordinal);
        }

        async Task<(int, string, string)> RunAsync(string[] words)
        {
            await using var child = hasOpenSsl
                ? ProgramUnderTest.Start(words)
                : ProgramUnderTest.StartWithoutOpenSsl(words);
            return (await child.EndAsync(ExporterProcess.Patience, Ct), child.Output, child.Error);
        }
    }

    private static int Up(ScrapedMetrics page, string cluster) =>
        page.All("clustermgr_up", $"cluster={cluster}").Count(up => up.Text == "1");
}
