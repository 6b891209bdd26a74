namespace ClustermgrExporter.Tests.Commands.RulesAndDashboards;

public sealed class AdaptedRulesTests
{
    [Theory]
    [InlineData("--watchdog", "alert: ClustermgrWatchdog")]
    [InlineData("--selector=site=\"a\"", "clustermgr_page{site=\"a\"}")]
    [InlineData("--severity=page=p1", "severity: p1")]
    [InlineData("--set=DiskBroken.severity=info", "severity: info")]
    [InlineData("--drop=QuorumDown", "alert: ClustermgrMemberFault")]
    [InlineData("--runbook-url=https://wiki.example.com/x", "https://wiki.example.com/x")]
    public async Task AdaptedRulesLoadInPrometheusAndInTheExporter(string flag, string expected)
    {
        var text = Print(flag);

        var (rules, problems) = SiteRules.Parse(text);

        Assert.NotEqual(Print(), text);
        Assert.Contains(expected, text, StringComparison.Ordinal);
        Assert.Equal("", string.Join('\n', problems.Warnings));
        Assert.Contains(rules.All, rule => rule.ShortName == "MemberDown");
        using var folder = new TempFolder();
        var (exit, output) = await ExternalTool.RunAsync(
            "promtool",
            ["check", "rules", folder.Write("rules.yaml", text)],
            null,
            TestContext.Current.CancellationToken
        );
        Assert.True(exit == 0, output);
    }

    [Fact]
    public void ADelayInTheRulesIsRefused()
    {
        var (exit, output, error) = CommandOutput.Run("rules", "--set=DiskBroken.for=15m");

        Assert.Equal((2, ""), (exit, output));
        Assert.Contains("set paging.delays", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("hold_down: 5s", "at least 1m")]
    [InlineData("delays: { disk_broken: 15m }", "might never page")]
    [InlineData("delays: { no_leder: 1m }", "no_leader")]
    [InlineData("expired_percent: 101", "from 1 to 100")]
    public void ASettingThatWouldLoseAPageIsRefused(string setting, string expected)
    {
        var text = $"clusters: [{{ name: a, members: [http://a:9998] }}]\npaging: {{ {setting} }}";

        var result = ConfigLoader.Parse(text, "exporter.yaml", ".", new Dictionary<string, string>());

        Assert.Contains(expected, Assert.Single(result.Errors), StringComparison.Ordinal);
    }

    private static string Print(params string[] flags) => CommandOutput.Run(["rules", .. flags]).Output;
}
