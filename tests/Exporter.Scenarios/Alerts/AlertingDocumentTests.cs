namespace ClustermgrExporter.Scenarios.Alerts;

public sealed class AlertingDocumentTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>A promtool test for the example rule in docs/alerting.md: the alert fires after ten minutes and no
    /// earlier, and only for the slow cluster.</summary>
    private const string Expected = """
        rule_files: [my.rules.yaml]
        evaluation_interval: 10s
        tests:
          - interval: 10s
            input_series:
              - series: 'clustermgr_poll_duration_seconds{cluster="z0",member="a",endpoint="stat"}'
                values: '2x30 _ 2x60'          # one scrape fails after five minutes
              - series: 'clustermgr_poll_duration_seconds{cluster="z1",member="b",endpoint="stat"}'
                values: '0.01x100'
            alert_rule_test:
              - alertname: MyClustermgrSlow
                eval_time: 9m50s
                exp_alerts: []
              - alertname: MyClustermgrSlow
                eval_time: 10m
                exp_alerts:
                  - exp_labels: { cluster: z0, member: a, severity: warning }
                    exp_annotations: { summary: 'a of z0 takes 2s for /stat' }

        """;

    [Fact]
    public async Task DocumentedCustomRuleFiresOnlyForASlowMember()
    {
        using var folder = Example();

        var (exit, output) = await TestAsync(folder);

        Assert.True(exit == 0, output);
        Assert.Contains("SUCCESS", output, StringComparison.Ordinal);
    }

    /// <summary>The input is what the exporter shows while the leader is killed, and later the next one.</summary>
    [Fact]
    public async Task DocumentedRuleNamesEachNewLeader()
    {
        var clock = new StatusCliFixture().Clock;
        using var cluster = new SimulatedCluster(new SimulatorOptions { FirstLeader = 1 }, clock);
        var config = new ExporterConfig { Clusters = [StatusCliFixture.Config(cluster)] };
        var exporter = new SimulatedExporter("exporter", config, () => new SimulatorHandler([cluster], clock), clock);
        List<Dictionary<string, string>> scrapes = [];
        List<string> checks = [];
        RunMinutes(2, expectsAlert: false);
        cluster.Kill(1);
        RunMinutes(1, expectsAlert: true);
        SimulatorCommands.Execute(cluster, "start 1");
        RunMinutes(1, expectsAlert: true);
        cluster.Kill(cluster.Leader!.Value);
        RunMinutes(1, expectsAlert: true);
        RunMinutes(10, expectsAlert: false);
        exporter.Stop();

        var input =
            from series in scrapes.SelectMany(scrape => scrape.Keys).Distinct()
            let values = scrapes.Select(scrape => scrape.GetValueOrDefault(series, "stale"))
            select $"{{ series: '{series}', values: '{string.Join(' ', values)}' }}";
        using var folder = new TempFolder();
        folder.Write("leader.rules.yaml", ReadRule("Each change of leader"));
        folder.Write(
            "my.test.yaml",
            "rule_files: [leader.rules.yaml]\nevaluation_interval: 15s\n"
                + $"tests: [{{ interval: 15s, input_series: [{string.Join(',', input)}], "
                + $"alert_rule_test: [{string.Join(',', checks)}] }}]"
        );
        var (exit, output) = await TestAsync(folder);
        Assert.True(exit == 0, output);

        void RunMinutes(int minutes, bool expectsAlert)
        {
            for (var scrape = 0; scrape < 4 * minutes; scrape++)
            {
                clock.Advance(TimeSpan.FromSeconds(15));
                var page = Encoding.UTF8.GetString(Samples.Bytes(MetricsFormat.Text004, exporter.Analysis!));
                scrapes.Add(
                    Regex
                        .Matches(page, @"(?m)^(clustermgr_raft_\S+) (\S+)$")
                        .ToDictionary(line => line.Groups[1].Value, line => line.Groups[2].Value)
                );
            }
            var (name, leader) = (config.Clusters[0].Name, $"10.0.0.{cluster.Leader}:9998");
            var alert =
                $"{{ exp_labels: {{ cluster: {name}, member: '{leader}', severity: warning }}, "
                + $"exp_annotations: {{ summary: '{leader} is the new leader of {name}' }} }}";
            checks.Add(
                $"{{ alertname: MyClustermgrLeaderChanged, eval_time: {15 * (scrapes.Count - 1)}s, "
                    + $"exp_alerts: [{(expectsAlert ? alert : "")}] }}"
            );
        }
    }

    private static string ReadRule(string title)
    {
        var section = Markdown.Sections(Text()).Single(section => section.Title == title);
        return Markdown.Blocks(section.Lines).Single(block => block.Language == "yaml").Text;
    }

    /// <summary>Writes the example rules and their promtool test to a temporary directory.</summary>
    private static TempFolder Example()
    {
        var folder = new TempFolder();
        folder.Write("my.rules.yaml", AlertFiles.Text("alerts/extra.rules.example.yaml"));
        folder.Write("my.test.yaml", Expected);
        return folder;
    }

    private static Task<(int Exit, string Output)> TestAsync(TempFolder folder) =>
        ExternalTool.RunAsync("promtool", ["test", "rules", Path.Combine(folder.Path, "my.test.yaml")], null, Ct);

    private static string Text() => AlertFiles.Text("docs/alerting.md") + AlertFiles.Text("docs/alerting-reference.md");
}
