namespace ClustermgrExporter.EndToEnd;

/// <summary>Runs the README's lines in a shell. Only addresses, Prometheus' directory and its reload are
/// replaced.</summary>
[Trait(Tier.Name, Tier.Ci)]
public sealed class QuickStartTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task TheSidecarOfTheReadmePagesACriticalRoute()
    {
        AlertChain.Need();
        var readme = await File.ReadAllTextAsync($"{ProgramUnderTest.Repository}/README.md", Ct);
        await using var cluster = await LocalCluster.StartOnHostsAsync(new() { FirstLeader = 2 });
        using var folder = new TempFolder();
        using var receiver = new WebhookReceiver();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(
            $$"""
            route:
              receiver: nobody
              group_by: [alertname, cluster]
              routes: [{ matchers: [severity=critical], receiver: pager, group_wait: 5s }]
            receivers: [{ name: nobody }, { name: pager, webhook_configs: [{ url: '{{receiver.Root}}pager' }] }]
            """,
            Ct
        );
        var yaml = new StringBuilder(Regex.Match(readme, "(?s)## Sidecars.*?```yaml\n(.*?)```").Groups[1].Value)
            .Replace("127.0.0.1:9998", cluster.Members[0])
            .Replace("alertmanager:9093", alertmanager.Url.Authority)
            .ToString();
        var file = $"--config.file={folder.Write("exporter.yaml", yaml)}";
        await using var sidecar = await ExporterProcess.StartAsync([file, $"--storage.path={folder.Path}"], Ct);

        await using var test = ProgramUnderTest.Start(["test-page", file, $"--exporter={sidecar.Root}"]);

        Assert.True(await test.EndAsync(TimeSpan.FromMinutes(5), Ct) == 0, $"{test}");
        Assert.Equal("TestPage", Assert.Single(Assert.Single(receiver.All).Alerts).Name);
    }

    [Fact]
    public async Task TheQuickStartEndsWithAPage()
    {
        AlertChain.Need();
        var section = (await File.ReadAllTextAsync($"{ProgramUnderTest.Repository}/README.md", Ct))
            .Split("## Quick start")[1]
            .Split("\n## ")[0];
        var steps = Regex
            .Matches(section, "```(?:sh|yaml)\n(.*?)```", RegexOptions.Singleline)
            .Select(block => block.Groups[1].Value)
            .ToList();
        var (init, start, job, reload, doctor, test) = (steps[1], steps[2], steps[3], steps[4], steps[5], steps[6]);
        await using var cluster = await LocalCluster.StartOnHostsAsync(new() { FirstLeader = 2 });
        using var folder = new TempFolder();
        using var receiver = new WebhookReceiver();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(
            $$"""
            route: { receiver: all, group_by: [alertname, cluster] }
            receivers: [{ name: all, webhook_configs: [{ url: '{{receiver.Root}}all' }] }]
            """,
            Ct
        );
        await using var prometheus = await PrometheusProcess.StartAsync(_ => DoctorTests.Attach(alertmanager), Ct);
        var address = $"127.0.0.1:{await FreePorts.FindAsync(1)}";

        await RunAsync(init);
        Assert.EndsWith(
            job,
            await File.ReadAllTextAsync($"{folder.Path}/clustermgr/scrape-job.yaml", Ct),
            StringComparison.Ordinal
        );
        await using var exporter = Start($"CLUSTERMGR_EXPORTER_WEB_LISTEN_ADDRESS={address} {start}");
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "it serves",
            _ => Task.FromResult(exporter.Error.Contains("serving", StringComparison.Ordinal)),
            () => exporter,
            Ct
        );
        await File.AppendAllTextAsync(
            $"{prometheus.Folder}/prometheus.yml",
            job.Replace("localhost:19998", address, StringComparison.Ordinal),
            Ct
        );
        await RunAsync(reload);
        var named = $"CLUSTERMGR_EXPORTER_EXPORTER=http://{address}";
        Assert.Contains(
            Localize(test).TrimEnd(),
            (await RunAsync($"{named} {doctor}")).Replace(
                $" --exporter=http://{address}",
                "",
                StringComparison.Ordinal
            ),
            StringComparison.Ordinal
        );
        var trace = await RunAsync($"{named} {test}");
        var page = await Eventually.FindAsync(
            TimeSpan.FromMinutes(5),
            "the page arrives",
            _ => Task.FromResult(receiver.All.FirstOrDefault()),
            () => trace,
            Ct
        );
        var alert = Assert.Single(page.Alerts);
        Assert.Equal(("TestPage", "critical"), (alert.Name, alert.Labels["severity"]));
        Assert.EndsWith("#clustermgrtestpage", alert.Annotations["runbook_url"], StringComparison.Ordinal);
        Assert.Contains($"should show \"{alert.Annotations["summary"]}\"", trace, StringComparison.Ordinal);
        using var browser = new HttpClient();
        foreach (var link in (string[])["runbook_url", "dashboard_url"])
        {
            var url = new Uri($"http://{address}{new Uri(alert.Annotations[link]).PathAndQuery}");
            Assert.Contains("TestPage", await browser.GetStringAsync(url, Ct), StringComparison.Ordinal);
        }

        string Localize(string line) =>
            new StringBuilder(line)
                .Replace("10.0.0.1:9998", cluster.Members[0])
                .Replace("localhost:9090", prometheus.Url.Authority)
                .Replace("localhost:9093", alertmanager.Url.Authority)
                .Replace("/etc/prometheus", prometheus.Folder)
                .Replace("systemctl reload prometheus", $"kill -HUP {prometheus.Child.Id}")
                .ToString();

        ChildProcess Start(string line) =>
            ChildProcess.Start(
                "bash",
                [
                    "-ec",
                    $"cd $0; p=(\"$@\"); clustermgr-exporter() {{ \"${{p[@]}}\" \"$@\"; }}; {Localize(line)}",
                    folder.Path,
                    .. ProgramUnderTest.Command,
                ]
            );

        async Task<string> RunAsync(string line)
        {
            await using var shell = Start(line);
            Assert.True(await shell.EndAsync(TimeSpan.FromMinutes(5), Ct) == 0, $"{shell}");
            return shell.Output;
        }
    }

    [Fact]
    public async Task InitFindsMembersOnConsecutivePortsOfOneHost()
    {
        using var folder = new TempFolder();
        var port = await FreePorts.FindAsync(3);
        await using var cluster = ProgramUnderTest.Start(["simulate", $"--listen=127.0.0.1:{port}"]);

        await ExporterProcess.InitAsync($"127.0.0.1:{port + 1}", folder.Path, Ct);

        Assert.Matches(
            $"(?s):{port}.*:{port + 1}.*:{port + 2}",
            await File.ReadAllTextAsync($"{folder.Path}/exporter.yaml", Ct)
        );
    }
}
