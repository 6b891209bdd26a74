namespace ClustermgrExporter.Tests.Alerts;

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
        using var folder = Example(rules => rules);

        var (exit, output) = await TestAsync(folder);

        Assert.True(exit == 0, output);
        Assert.Contains("SUCCESS", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("> 1", "> 3")]
    [InlineData("for: 10m", "for: 9m")]
    [InlineData("[1m]", "[5s]")]
    [InlineData("max by (cluster, member)", "max by (member)")]
    public async Task PromtoolTestFailsWhenTheDocumentedRuleIsAltered(string right, string wrong)
    {
        using var folder = Example(rules => rules.Replace(right, wrong, StringComparison.Ordinal));

        Assert.NotEqual(0, (await TestAsync(folder)).Exit);
    }

    /// <summary>Writes the document's example rule, after applying the change, and its promtool test to a temporary
    /// directory.</summary>
    private static TempFolder Example(Func<string, string> change)
    {
        var section = Markdown.Sections(Text()).Single(section => section.Title == "A rule of your own");
        var rule = Markdown.Blocks(section.Lines).Single(block => block.Language == "yaml").Text;
        var folder = new TempFolder();
        folder.Write("my.rules.yaml", change(rule));
        folder.Write("my.test.yaml", Expected);
        return folder;
    }

    private static Task<(int Exit, string Output)> TestAsync(TempFolder folder) =>
        ExternalTool.RunAsync("promtool", ["test", "rules", Path.Combine(folder.Path, "my.test.yaml")], null, Ct);

    private static string Text() => AlertFiles.Text("docs/alerting.md") + AlertFiles.Text("docs/alerting-reference.md");
}
