namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>An agent that dies writes no stale marker, so its last vote stays visible for five minutes.</summary>
public sealed class OldVoteTests
{
    [Theory]
    [InlineData("0x20", "0x23 1x4 stale", 1)] // a is dead, b sees the outage and dies too
    [InlineData("0x20", "0x23 1x4", 1, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("1x20", "0x28 stale", 0, Traits = [Tier.Name, Tier.Sweeps])] // a was overruled and is dead, b restarts
    [InlineData("0x20", "0x23 1x4 0x2", 0, Traits = [Tier.Name, Tier.Sweeps])] // b has seen the end
    public async Task TheLastVoteOfADeadExporterChangesNoPage(string a, string b, int firing)
    {
        const string Count = """count(ALERTS{alertname="ClustermgrQuorumDown"}) or vector(0)""";
        var checks =
            from seconds in Enumerable.Range(33, 20).Select(step => 15 * step)
            select $"{{ expr: '{Count}', eval_time: {seconds}s, exp_samples: [{{ value: {firing} }}] }}";
        using var folder = new TempFolder();
        folder.Write("rules.yaml", BuiltInRules.Read());
        var test = folder.Write(
            "test.yaml",
            $$"""
            rule_files: [rules.yaml]
            evaluation_interval: 15s
            tests:
              - interval: 15s
                input_series:
                  - { series: 'clustermgr_page{cluster="c",instance="a",page="quorum_down"}', values: {{a}} }
                  - { series: 'clustermgr_page{cluster="c",instance="b",page="quorum_down"}', values: {{b}} }
                promql_expr_test: [{{string.Join(',', checks)}}]
            """
        );

        var (exit, output) = await ExternalTool.RunAsync(
            "promtool",
            ["test", "rules", test],
            null,
            TestContext.Current.CancellationToken
        );

        Assert.True(exit == 0, output);
    }
}
