namespace ClustermgrExporter.EndToEnd;

/// <summary>Breaks one link of the path to the pager at a time.</summary>
public sealed class TestPageTests
{
    private const string DropInfo =
        "metric_relabel_configs: [{ source_labels: [__name__], regex: '.*_info', action: drop }],";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <param name="hop">The last hop that the test page reports.</param>
    /// <param name="links">The links that doctor then fails.</param>
    [Theory]
    [InlineData("password", "alertmanager failed", "notifications")]
    [InlineData("drop-alerts", "alertmanager failed", "")]
    [InlineData("drop-pages", "store failed", "labels")]
    [InlineData("drop-info", "text warning", "labels")]
    [InlineData("silence", "silences failed", "silences")]
    [InlineData("inhibit", "inhibitions failed", "")]
    [InlineData("label-limit", "notification ok", "label-limit")]
    // The Watchdog uses the same webhook.
    [InlineData("watchdog", "notification warning", "")]
    public async Task TheTestPageOrDoctorNamesTheBrokenLink(string fault, string hop, string links)
    {
        AlertChain.Need();
        await using var site = new Site();
        var cluster = site.Keep(LocalCluster.Start());
        var exporter = site.Keep(
            await ExporterProcess.StartAsync([.. cluster.Flags, $"--storage.path={site.CreateDirectory()}"], Ct)
        );
        var alertmanager = await site.StartAlertmanagerAsync(
            If(
                "inhibit",
                "inhibit_rules: [{ source_matchers: [alertname=Maintenance], target_matchers: [severity=critical] }]"
            ),
            If("password", $"basic_auth_users: {{ oncall: '{BCrypt.Net.BCrypt.HashPassword("sesame", 4)}' }}", "{}")
        );
        string[] added =
            fault == "inhibit"
                ? ["alert", "add", "alertname=Maintenance"]
                : ["silence", "add", "-a", "test", "-c", "test", If("silence", "page=~.+", "team=other")];
        await ExternalTool.RunAsync("amtool", [.. added, $"--alertmanager.url={alertmanager.Url}"], null, Ct);
        var rules =
            fault == "watchdog"
                ? site.Folder.Write("rules.yaml", await ShippedAlerts.PrintRulesAsync("--watchdog"))
                : Site.Rules;
        var prometheus = await site.StartServerAsync(
            $$"""
            rule_files: [{{rules}}]
            alerting:
              alertmanagers: [{ static_configs: [{ targets: ['{{alertmanager.Url.Authority}}'] }] }]
              alert_relabel_configs: [{{If(
                "drop-alerts",
                "{ source_labels: [alertname], regex: 'Clustermgr.*', action: drop }"
            )}}]

            """
                + Site.Scrape(
                    If("drop-info", DropInfo)
                        + If("drop-pages", DropInfo.Replace(".*_info", "clustermgr_page", StringComparison.Ordinal))
                        + If("label-limit", "label_value_length_limit: 256,"),
                    exporter
                )
        );
        string[] flags =
        [
            .. cluster.Flags,
            $"--exporter={exporter.Root}",
            $"--prometheus={prometheus}",
            "--alertmanager.username=oncall",
            $"--alertmanager.password-file={site.Folder.Write("password", "sesame")}",
        ];

        // A hop that is broken takes the whole timeout. On a slow machine, an earlier hop may need another try.
        (int Exit, string Output, string Error) result = default;
        await Eventually.HoldsAsync(
            AlertChain.Patience,
            $"the last hop is {hop}",
            async stop =>
            {
                result = await ExporterProcess.RunAsync(["test-page", "-o", "json", "--timeout=45s", .. flags], stop);
                var last = JsonNode.Parse(result.Output)!["checks"]!.AsArray()[^1]!;
                return $"{last["link"]} {last["status"]}" == hop;
            },
            () => result,
            Ct
        );

        Assert.Equal(hop.EndsWith("failed", StringComparison.Ordinal) ? 1 : 0, result.Exit);
        await DoctorTests.AssertFailsAsync(links, flags);

        string If(string name, string broken, string otherwise = "") => fault == name ? broken : otherwise;
    }
}

public sealed class TestPagePermissionTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("--log.level=info", 1, HttpStatusCode.Forbidden, Traits = [Tier.Name, Tier.Ci])]
    [InlineData("--storage.path=", 0, HttpStatusCode.Forbidden)]
    [InlineData("--web.enable-lifecycle", 0, HttpStatusCode.NoContent)]
    public async Task OnlyWhoMayReloadRaisesATestPage(string flag, int exit, HttpStatusCode visitor)
    {
        await using var cluster = LocalCluster.Start();
        using var folder = new TempFolder();
        await using var exporter = await ExporterProcess.StartAsync(
            [.. cluster.Flags, flag.EndsWith('=') ? flag + folder.Path : flag],
            Ct
        );
        var path = $"/-/test-page?cluster=clustermgr&id={Guid.NewGuid()}";

        using var posted = await exporter.SendAsync(HttpMethod.Post, path, Ct);
        Assert.DoesNotContain("test_page", await exporter.TextAsync("/metrics", Ct), StringComparison.Ordinal);
        using var put = await exporter.SendAsync(HttpMethod.Put, path, Ct);
        var result = await ExporterProcess.RunAsync(["test-page", $"--exporter={exporter.Root}"], Ct);

        Assert.Equal(
            (HttpStatusCode.MethodNotAllowed, visitor, exit),
            (posted.StatusCode, put.StatusCode, result.Exit)
        );
        Assert.Equal(
            exit == 0,
            (await exporter.TextAsync("/metrics", Ct)).Contains("test_page", StringComparison.Ordinal)
        );
        Assert.Contains(
            exit == 0 ? "Delivery is not confirmed" : "--web.enable-lifecycle",
            result.Output,
            StringComparison.Ordinal
        );
        Assert.Empty(Directory.GetFiles(folder.Path, "test-page*"));
    }
}

public sealed class RehearsalGroupingTests
{
    [Fact]
    public async Task RehearseWarnsIfRealPagesWouldJoinItsGroup()
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        await using var site = new Site();
        var alertmanager = await site.StartAlertmanagerAsync();
        await using var rehearsal = ProgramUnderTest.Start([
            "rehearse",
            "quorum-lost",
            "--cluster=rehearsal",
            $"--alertmanager.url={alertmanager.Url}",
            "--duration=70s",
        ]);

        await rehearsal.EndAsync(AlertChain.Patience, TestContext.Current.CancellationToken);

        Assert.Contains(
            "groups this rehearsal with real alerts, by [alertname]",
            rehearsal.Output,
            StringComparison.Ordinal
        );
    }
}
