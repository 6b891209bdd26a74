using WireMock.RequestBuilders;
using WireMock.ResponseBuilders;
using WireMock.Server;

namespace ClustermgrExporter.EndToEnd;

/// <summary>Breaks links of a real chain. Independent links are broken together, which saves starts.</summary>
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class DoctorTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("no-job no-rules detached pod", "target rules alertmanager links")]
    [InlineData("clash two-sets silence template", "labels rules alertmanager silences")]
    [InlineData("slow old-rules storage", "storage target interval rules")]
    [InlineData("no-exporter no-prometheus", "exporter prometheus")]
    public async Task DoctorNamesEachBrokenLinkWithAFix(string faults, string links)
    {
        AlertChain.Need();
        await using var cluster = LocalCluster.Start();
        using var folder = new TempFolder();
        var storage = Directory.CreateDirectory($"{folder.Path}/data").FullName;
        Directory.CreateDirectory(If("storage", $"{storage}/history-current.jsonl/x", storage));
        await using var exporter = await ExporterProcess.StartAsync(
            [.. cluster.Flags, $"--storage.path={storage}"],
            Ct,
            [new(If("pod", "KUBERNETES_SERVICE_HOST", "UNUSED"), "127.0.0.1")]
        );
        var slack =
            """, slack_configs: [{ api_url: 'http://127.0.0.1:1', title: '{{ template "clustermgr.title" . }}' }]""";
        await using var alertmanager = await AlertmanagerProcess.StartAsync(
            $"route: {{ receiver: all }}\nreceivers: [{{ name: all{If("template", slack)} }}]",
            Ct
        );
        await ExternalTool.RunAsync(
            "amtool",
            [
                "silence",
                "add",
                $"--alertmanager.url={alertmanager.Url}",
                "-a",
                "test",
                "-c",
                "test",
                "severity=critical",
                If("silence", "cluster=clustermgr", "subject=z0"),
            ],
            null,
            Ct
        );
        var rules = If("old-rules", AlertFiles.InRepository(AlertFiles.ReleasedRules), Site.Rules);
        var secondSet = If("two-sets", folder.Write("copy.rules.yaml", ShippedAlerts.Rules));
        var job = $$"""
            scrape_configs:
            - job_name: clustermgr
              scrape_interval: {{If("slow", "2m", "5s")}}
              static_configs: [{ targets: ['{{If(
                "slow",
                "127.0.0.1:1",
                exporter.Metrics.Authority
            )}}'], labels: { cluster: eu } }]
            """;
        await using var prometheus = await PrometheusProcess.StartAsync(
            _ =>
                If("detached", "", Attach(alertmanager))
                + If("no-rules", "", $"rule_files: [{rules}, {secondSet}]\n")
                + If("no-job", "", job),
            Ct
        );
        string[] arguments =
        [
            .. cluster.Flags,
            $"--exporter=http://{If("no-exporter", "127.0.0.1:1", exporter.Metrics.Authority)}",
            $"--prometheus={If("no-prometheus", $"{alertmanager.Url}", $"{prometheus.Url}")}",
        ];

        await AssertFailsAsync(links, arguments);
        Assert.Equal(
            If("template", "found") != "",
            (await ExporterProcess.RunAsync(["doctor", .. arguments], Ct)).Output.Contains(
                "slack_configs",
                StringComparison.Ordinal
            )
        );

        string If(string fault, string broken, string otherwise = "") =>
            faults.Split(' ').Contains(fault) ? broken : otherwise;
    }

    [Fact]
    public async Task DoctorWorksWithTlsAndPasswordsAndNamesTheLinkThatLacksThem()
    {
        AlertChain.Need();
        await using var cluster = LocalCluster.Start();
        using var folder = new TempFolder();
        using var authority = new Certificates();
        using var certificate = authority.Sign("CN=server", "127.0.0.1");
        Certificates.Write(folder.Path, "server", certificate);
        var (ca, password) = (folder.Write("ca.pem", authority.AuthorityPem), folder.Write("password", "sesame"));
        var web = $$"""
            tls_server_config: { cert_file: {{folder.Path}}/server.crt, key_file: {{folder.Path}}/server.key }
            basic_auth_users: { oncall: '{{BCrypt.Net.BCrypt.HashPassword("sesame", 4)}}' }
            """;
        await using var exporter = await ExporterProcess.StartAsync(
            [.. cluster.Flags, $"--web.config.file={folder.Write("web.yml", web)}"],
            Ct
        );
        await using var alertmanager = await AlertmanagerProcess.StartAsync(
            "route: { receiver: all }\nreceivers: [{ name: all }]",
            Ct,
            web
        );
        var config = $$"""
            rule_files: [{{Site.Rules}}]
            alerting: { alertmanagers: [{ {{Target(alertmanager.Url)}} }] }
            scrape_configs: [{ job_name: clustermgr, scrape_interval: 5s, {{Target(exporter.Metrics)}} }]
            """;
        await using var prometheus = await PrometheusProcess.StartAsync(_ => config, Ct, web);
        string[] arguments =
        [
            .. cluster.Flags,
            $"--exporter={exporter.Root}",
            $"--prometheus=https://{prometheus.Url.Authority}",
            .. from link in (string[])["exporter", "prometheus", "alertmanager"]
            from flag in (string[])[$"ca-file={ca}", "username=oncall", $"password-file={password}"]
            select $"--{link}.{flag}",
        ];

        await AssertFailsAsync("", arguments);
        using var stranger = new Certificates("CN=Another authority");
        await AssertFailsAsync(
            "prometheus",
            arguments
                .Except([$"--prometheus.ca-file={ca}"])
                .Append($"--prometheus.ca-file={folder.Write("other.pem", stranger.AuthorityPem)}")
        );
        await AssertFailsAsync(
            "exporter alertmanager",
            arguments.Except(["--exporter.username=oncall", "--alertmanager.username=oncall"])
        );

        string Target(Uri url) =>
            $"scheme: https, tls_config: {{ ca_file: {ca} }}, basic_auth: {{ username: oncall, password: sesame }}, "
            + $"static_configs: [{{ targets: ['{url.Authority}'] }}]";
    }

    [Fact]
    public async Task DoctorFailsAnExporterThatStillPollsAnOldConfiguration()
    {
        await using var cluster = LocalCluster.Start();
        await using var exporter = await ExporterProcess.StartAsync(["--clustermgr.url=http://127.0.0.1:1"], Ct);

        await AssertFailsAsync("exporter sidecars", [.. cluster.Flags, $"--exporter={exporter.Root}"]);
    }

    [Fact]
    public async Task DoctorJudgesOnlyTheExportersTargetsThroughAGatewayWithATokenAndWithoutTheConfiguration()
    {
        AlertChain.Need();
        await using var site = new Site();
        var cluster = site.Keep(LocalCluster.Start());
        var exporter = site.Keep(await ExporterProcess.StartAsync([.. cluster.Flags], Ct));
        var prometheus = await site.StartServerAsync(
            $"rule_files: [{Site.Rules}]\n{Attach(await site.StartAlertmanagerAsync())}"
                + Site.Scrape("", exporter).Replace("targets: [", "targets: ['127.0.0.1:1', ", StringComparison.Ordinal)
        );
        using var gateway = WireMockServer.Start();
        gateway
            .Given(
                Request
                    .Create()
                    .WithHeader("Authorization", "Bearer sesame")
                    .WithPath(path => !path.EndsWith("/config", StringComparison.Ordinal))
            )
            .RespondWith(Response.Create().WithProxy($"http://{prometheus.Authority}"));
        string[] flags =
        [
            .. cluster.Flags,
            $"--exporter={exporter.Root}",
            $"--prometheus={gateway.Url}",
            $"--prometheus.bearer-token-file={site.Folder.Write("token", "sesame")}",
        ];

        await AssertFailsAsync("", flags);

        var (_, output, _) = await ExporterProcess.RunAsync(["doctor", .. flags], Ct);
        Assert.Matches("ok +target +up: ", output);
        Assert.Contains("No check failed. Not checked: label-limit", output, StringComparison.Ordinal);
    }

    /// <summary>Thanos Query sets each external label on every series, as this relabeling does.</summary>
    [Theory, InlineData("cluster", true), InlineData("prometheus_cluster", false)]
    public async Task DoctorNamesAnExternalLabelThatReplacesTheClusterName(string label, bool isReplaced)
    {
        AlertChain.Need();
        await using var site = new Site();
        var cluster = site.Keep(LocalCluster.Start());
        var exporter = site.Keep(await ExporterProcess.StartAsync([.. cluster.Flags], Ct));
        var prometheus = await site.StartServerAsync(
            $"rule_files: [{Site.Rules}]\n{Attach(await site.StartAlertmanagerAsync())}"
                + Site.Scrape($"metric_relabel_configs: [{{ target_label: {label}, replacement: eu }}],", exporter)
        );
        string[] flags = [.. cluster.Flags, $"--exporter={exporter.Root}", $"--prometheus={prometheus}"];
        var expected = isReplaced ? "rename the label cluster in external_labels" : "arrive with their labels";
        var output = "";

        await Eventually.HoldsAsync(
            TimeSpan.FromMinutes(3),
            $"doctor says: {expected}",
            async stop =>
            {
                (_, output, _) = await ExporterProcess.RunAsync(["doctor", .. flags], stop);
                return output.Contains(expected, StringComparison.Ordinal);
            },
            () => output,
            Ct,
            between: TimeSpan.FromSeconds(5)
        );
    }

    [Fact]
    public async Task DoctorFailsAnExporterWhoseLastReloadFailed()
    {
        await using var cluster = LocalCluster.Start();
        using var folder = new TempFolder();
        var file = folder.Write("exporter.yaml", cluster.Config);
        await using var exporter = await ExporterProcess.StartAsync(
            [$"--config.file={file}", "--web.enable-lifecycle"],
            Ct
        );
        await AssertFailsAsync("", [.. cluster.Flags, $"--exporter={exporter.Root}"]);

        folder.Write("exporter.yaml", "clusters: [");
        using var reload = await exporter.SendAsync(HttpMethod.Post, "/-/reload", Ct);

        await AssertFailsAsync("exporter", [.. cluster.Flags, $"--exporter={exporter.Root}"]);
    }

    [Theory]
    [InlineData("names")]
    [InlineData("replicas")]
    public async Task DoctorFailsTwoClustersWithOneNameAndTwoReplicasAtOneAddress(string link)
    {
        AlertChain.Need();
        await using var site = new Site();
        var cluster = site.Keep(LocalCluster.Start());
        var other = link == "names" ? site.Keep(LocalCluster.Start()) : cluster;
        var first = site.Keep(await ExporterProcess.StartAsync([.. cluster.Flags], Ct));
        var second = site.Keep(await ExporterProcess.StartAsync([.. other.Flags], Ct));
        var scrapes = 0;
        var balancer = site.Keep(
            await LoopbackServer.StartAsync(
                context =>
                {
                    context.Response.Redirect($"{(link == "names" || scrapes++ % 2 == 0 ? second : first).Metrics}");
                    return Task.CompletedTask;
                },
                Ct
            )
        );
        var prometheus = await site.StartServerAsync(
            $"rule_files: [{Site.Rules}]\n{Attach(await site.StartAlertmanagerAsync())}"
                + Site.Scrape("", first)
                    .Replace("targets: [", $"targets: ['{balancer.Root.Authority}', ", StringComparison.Ordinal)
        );

        await AssertFailsAsync(link, [.. cluster.Flags, $"--exporter={first.Root}", $"--prometheus={prometheus}"]);
    }

    [Fact]
    public async Task TheRouteThatDoctorPrintsEndsItsWarningAboutGrouping()
    {
        AlertChain.Need();
        await using var cluster = LocalCluster.Start();

        var route = Regex.Match(await RunAsync(""), @"warning grouping .*\n.*?(\{.*\})");

        Assert.True(route.Success);
        Assert.DoesNotContain("grouping", await RunAsync(route.Groups[1].Value), StringComparison.Ordinal);

        async Task<string> RunAsync(string child)
        {
            await using var server = await AlertmanagerProcess.StartAsync(
                $$"""
                route: { receiver: pager, group_by: [namespace], routes: [{{child}}] }
                receivers: [{ name: pager, webhook_configs: [{ url: 'http://127.0.0.1:1' }] }]
                """,
                Ct
            );
            string[] arguments = ["doctor", .. cluster.Flags, "--exporter=none", $"--alertmanager={server.Url}"];
            return (await ExporterProcess.RunAsync(arguments, Ct)).Output;
        }
    }

    [Theory]
    [InlineData("doctor", "prometheus")]
    [InlineData("doctor", "alertmanager")]
    [InlineData("test-page", "rule-engine")]
    public async Task AServerThatAsksForATenantGetsItFromTheAdvisedFlag(string command, string server)
    {
        using var mimir = new StubServer(401, "no org id");
        string[] arguments =
        [
            command,
            "--clustermgr.url=http://127.0.0.1:1",
            "--exporter=http://127.0.0.1:1",
            $"--{server}={mimir.Url}",
        ];

        var refused = await ExporterProcess.RunAsync(arguments, Ct);
        await ExporterProcess.RunAsync([.. arguments, $"--{server}.org-id=storage"], Ct);

        Assert.Contains($"give --{server}.org-id=TENANT", refused.Output, StringComparison.Ordinal);
        Assert.Equal("storage", mimir.Requests.Last().Headers!["X-Scope-OrgID"].Single());
    }

    internal static string Attach(AlertmanagerProcess alertmanager) =>
        $"alerting: {{ alertmanagers: [{{ static_configs: [{{ targets: ['{alertmanager.Url.Authority}'] }}] }}] }}\n";

    internal static async Task AssertFailsAsync(string links, IEnumerable<string> flags)
    {
        (int Exit, string Output, string Error) result = default;
        await Eventually.HoldsAsync(
            TimeSpan.FromMinutes(3),
            $"exactly these fail: {links}",
            async stop =>
            {
                result = await ExporterProcess.RunAsync(["doctor", "-o", "json", .. flags], stop);
                var failed = JsonNode.Parse(result.Output)!["checks"]!
                    .AsArray()
                    .Where(check => $"{check!["status"]}" == "failed" && check["fix"] is not null);
                return string.Join(' ', failed.Select(check => check!["link"])) == links;
            },
            () => result,
            Ct,
            between: TimeSpan.FromSeconds(5)
        );

        Assert.Equal(links.Length == 0 ? 0 : 1, result.Exit);
    }
}
