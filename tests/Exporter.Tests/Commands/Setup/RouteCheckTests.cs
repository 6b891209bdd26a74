using ClustermgrExporter.Commands.Setup;

namespace ClustermgrExporter.Tests.Commands.Setup;

public sealed class RouteCheckTests
{
    private const string Critical = "{ matchers: [severity=critical], receiver: pager }";

    [Theory]
    [InlineData("critical", Critical, null)]
    [InlineData("page", Critical, "failed")]
    [InlineData("page", "", null)]
    [InlineData("critical", "{ matchers: [alertname=~Clustermgr.+] }, " + Critical, "warning")]
    public void PagesThatMissTheRouteForCriticalAlertsAreReported(string severity, string routes, string? expected) =>
        Assert.Equal(expected, WithRoutes(routes).CheckSeverity(GetPages(severity))?.Status);

    [Fact]
    public void GroupsThatJoinClustersAreFoundInDeepRoutesWithLongIntervals()
    {
        var routes = Enumerable
            .Range(0, 9)
            .Aggregate("{ group_by: [alertname], group_interval: 1w }", (inner, _) => $"{{ routes: [{inner}] }}");

        Assert.Matches("different clusters .* 7d", WithRoutes(routes).CheckGrouping(GetPages("critical"))?.Detail);
    }

    [Theory]
    [InlineData("30s", "warning"), InlineData("1m", null)]
    public void AGroupIntervalBelowAMinuteIsAWarning(string interval, string? expected) =>
        Assert.Equal(
            expected,
            WithRoutes($"{{ group_interval: {interval} }}").CheckInterval(GetPages("critical"))?.Status
        );

    [Theory]
    [InlineData(1, "warning"), InlineData(2, null)]
    public void MoreInstancesThanAddressesAreAWarning(int addresses, string? expected)
    {
        var status = JsonElement.Parse(
            """
            { "config": { "original": "route: {}" }, "cluster": { "name": "a", "peers": [{ "name": "a" }, { "name": "b" }] } }
            """
        );

        Assert.Equal(expected, new AlertmanagerStatus(status).CheckPeers(addresses)?.Status);
    }

    [Theory]
    [InlineData("critical"), InlineData("page")]
    public void TheExamplePassesTheChecksOfRoutes(string severity)
    {
        var (example, pages) = (Parse(AlertFiles.Text("alerts/alertmanager.example.yaml")), GetPages(severity));

        Assert.Null(example.CheckGrouping(pages) ?? example.CheckSeverity(pages) ?? example.CheckInterval(pages));
    }

    [Theory]
    [InlineData("times: [{ start_time: '09:00', end_time: '24:00' }], weekdays: ['monday:friday']", true)]
    [InlineData("times: [{ start_time: '09:00', end_time: '17:00' }]", false)]
    [InlineData("weekdays: [saturday, sunday]", false)]
    [InlineData("days_of_month: ['-1'], months: ['10:12'], years: ['2026']", true)]
    [InlineData("days_of_month: ['1:-2']", false)]
    public void ATimeIntervalContainsAThursdayAtFiveOnlyIfAllItsFieldsDo(string interval, bool expected)
    {
        var config = TrustedYaml.Parse($"time_intervals: [{{ name: a, time_intervals: [{{ {interval} }}] }}]", "");

        Assert.Equal(expected, TimeIntervals.Contains(config, "a", new(2026, 12, 31, 17, 0, 0, TimeSpan.Zero)));
    }

    [Theory]
    [InlineData("source_matchers: [severity=critical]", "service, instance", "warning")]
    [InlineData("source_match: { severity: critical }", "", "warning")]
    [InlineData("source_matchers: [severity=critical]", "cluster, instance", null)]
    [InlineData("source_matchers: [severity=critical]", "namespace, alertname", null)]
    [InlineData("source_matchers: [team=storage]", "instance", null)]
    public void APageThatMutesTheTicketsOfOtherClustersIsAWarning(string source, string equal, string? expected) =>
        Assert.Equal(
            expected,
            Parse(
                    $"route: {{}}\ninhibit_rules: [{{ {source}, target_matchers: [severity=warning], equal: [{equal}] }}]"
                )
                .CheckInhibitions(GetPages("critical"))
                ?.Status
        );

    [Theory]
    [InlineData("group_wait: 5m", "warning"), InlineData("group_interval: 1h", "warning"), InlineData("", null)]
    public void LongDelaysOfPagesAreAWarning(string setting, string? expected) =>
        Assert.Equal(expected, WithRoutes($"{{ {setting} }}").CheckDelays(GetPages("critical"))?.Status);

    private static List<Dictionary<string, string>> GetPages(string severity)
    {
        var rules = CommandOutput.Run("rules", $"--severity=page={severity}").Output;
        var pages = AlertSetup
            .FromConfig(new() { Clusters = [], Rules = new("site.yaml", rules) }, null)
            .GetPages("prod");
        Assert.Equal([severity], pages.Select(page => page["severity"]).Distinct());
        return pages;
    }

    private static AlertmanagerStatus WithRoutes(string routes) =>
        Parse(
            $$"""
            route: { receiver: mail, routes: [{{routes}}] }
            receivers: [{ name: mail, email_configs: [{}] }, { name: pager, webhook_configs: [{}] }]
            """
        );

    private static AlertmanagerStatus Parse(string original) =>
        new(JsonSerializer.SerializeToElement(new { config = new { original } }));
}
