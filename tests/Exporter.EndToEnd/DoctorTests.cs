namespace ClustermgrExporter.EndToEnd;

/// <summary>Breaks links of a real chain. Independent links are broken together, which saves starts.</summary>
[Trait("Run", "always")]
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
                "severity=~critical|page",
                If("silence", "cluster=clustermgr", "subject=z0"),
            ],
            null,
            Ct
        );
        var shipped = $"{ProgramUnderTest.Repository}/alerts/clustermgr";
        var rules = If(
            "old-rules",
            $"{ProgramUnderTest.Repository}/tests/Exporter.Tests/Released/rules-46549ae.yaml",
            $"{shipped}-compact.rules.yaml"
        );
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
                + If("no-rules", "", $"rule_files: [{rules}, {If("two-sets", $"{shipped}.rules.yaml")}]\n")
                + If("no-job", "", job),
            Ct
        );
        string[] arguments =
        [
            "doctor",
            .. cluster.Flags,
            "-o",
            "json",
            $"--exporter=http://{If("no-exporter", "127.0.0.1:1", exporter.Metrics.Authority)}",
            $"--prometheus={If("no-prometheus", $"{alertmanager.Url}", $"{prometheus.Url}")}",
        ];

        (int Exit, string Output, string Error) result = default;
        await Eventually.HoldsAsync(
            TimeSpan.FromMinutes(3),
            $"exactly these fail: {links}",
            async stop =>
            {
                result = await ExporterProcess.RunAsync(arguments, stop);
                var failed = JsonNode.Parse(result.Output)!["checks"]!
                    .AsArray()
                    .Where(check => $"{check!["status"]}" == "failed" && check["fix"] is not null);
                return string.Join(' ', failed.Select(check => check!["link"])) == links;
            },
            () => result,
            Ct,
            between: TimeSpan.FromSeconds(5)
        );

        Assert.Equal(1, result.Exit);

        string If(string fault, string broken, string otherwise = "") =>
            faults.Split(' ').Contains(fault) ? broken : otherwise;
    }

    internal static string Attach(AlertmanagerProcess alertmanager) =>
        $"alerting: {{ alertmanagers: [{{ static_configs: [{{ targets: ['{alertmanager.Url.Authority}'] }}] }}] }}\n";
}
