using ClustermgrExporter.Commands.Setup;
using WireMock.RequestBuilders;
using WireMock.ResponseBuilders;
using WireMock.Server;

namespace ClustermgrExporter.Tests.Commands.Setup;

/// <summary>What doctor concludes from how Prometheus sends its alerts.</summary>
public sealed class SenderCheckTests(ConfigFolder folder) : IClassFixture<ConfigFolder>
{
    [Theory]
    [InlineData("3.1.0", 3, 4, 2, false, "warning")]
    [InlineData("3.1.0", 3, 9, 3, false, "warning")]
    [InlineData("3.1.0", 3, 9, 3, true, "failed")]
    [InlineData("3.1.0", 6, 6, 2, false, "failed")]
    [InlineData("3.0.1", 2, 6, 2, false, "failed")]
    [InlineData("2.42.0", 2, 6, 2, false, "failed")]
    [InlineData("2.42.0", 1, 6, 2, false, "warning")]
    [InlineData("3.5.0", 0, 6, 2, false, "ok")]
    public async Task ErrorsFailTheCheckIfTheyAreRecentOrNothingWasEverSent(
        string version,
        int errors,
        int alerts,
        int requests,
        bool areRecent,
        string status
    )
    {
        var metrics = $$"""
            prometheus_build_info{goversion="go1.23",version="{{version}}"} 1
            prometheus_notifications_errors_total{alertmanager="http://am"} {{errors}}
            prometheus_notifications_sent_total{alertmanager="http://am"} {{alerts}}
            prometheus_notifications_latency_seconds_count{alertmanager="http://am"} {{requests}}
            """;

        var (_, checks) = await RunAsync("{}", metrics, areRecent);

        Assert.Equal(status, checks.All.Single(check => check.Link == "notifications").Status);
    }

    [Theory]
    [InlineData("{}", "", "")]
    [InlineData("global: { external_labels: { site: a } }", "external_labels: { site: a }", "")]
    [InlineData("global: { external_labels: { site: a } }", "", "site")]
    [InlineData("global: { external_labels: { site: a } }", "external_labels: { site: b }", "site")]
    [InlineData("{}", "external_labels: { docs_url: 'http://wiki' }", "")]
    [InlineData(
        "{ global: { external_labels: { replica: a } }, alerting: { alert_relabel_configs: [{ action: labeldrop, regex: replica }] } }",
        "",
        ""
    )]
    public async Task TheLabelsOfBothSendersAreCompared(string prometheus, string alerting, string different)
    {
        var loaded = folder.Parse(
            $"clusters: [{{ name: a, beside: http://h:9998 }}]\nalerting: {{ alertmanagers: [{{ url: http://am }}], {alerting} }}"
        );

        var (setup, _) = await RunAsync(prometheus, "", areErrorsRecent: false);

        Assert.Equal(
            different,
            string.Join(' ', AlertSetup.FromConfig(loaded.Config!, loaded.Alerting).FindDifferentLabels(setup, "a"))
        );
    }

    private static async Task<(AlertSetup Setup, CheckList Checks)> RunAsync(
        string yaml,
        string metrics,
        bool areErrorsRecent
    )
    {
        using var server = WireMockServer.Start();
        Serve("/metrics", metrics);
        Serve("/api/v1/status/config", JsonSerializer.Serialize(new { data = new { yaml } }));
        Serve("/api/v1/alertmanagers", """{"data":{"activeAlertmanagers":[{"url":"http://am/api/v2/alerts"}]}}""");
        Serve("/api/v1/query", $$$"""{"data":{"result":[{{{(areErrorsRecent ? """{"metric":{}}""" : "")}}}]}}""");
        using var client = new PrometheusClient(new(new(server.Url!), null), "prometheus");
        var checks = new CheckList(CommandOutput.CreateSession(TextWriter.Null, TextWriter.Null), isJson: false);

        var setup = await new RuleEngineChecks(
            client,
            LoadedRulesTests.Load(BuiltInRules.Read()),
            TimeProvider.System,
            TestContext.Current.CancellationToken
        ).RunAsync(checks, new(new() { Clusters = [] }, [], []), version: 1);
        return (setup!, checks);

        void Serve(string path, string body) =>
            server.Given(Request.Create().WithPath(path)).RespondWith(Response.Create().WithBody(body));
    }

    [Fact]
    public async Task AnAlertmanagerThatIsDiscoveredASecondAfterAReloadCounts()
    {
        using var server = WireMockServer.Start();
        var asked = 0;
        server
            .Given(Request.Create())
            .RespondWith(
                Response
                    .Create()
                    .WithBody(_ =>
                        $$$"""{"status":"success","data":{"activeAlertmanagers":[{{{(asked++ == 0 ? "" : """{"url":"http://am:9093/api/v2/alerts"}""")}}}]}}"""
                    )
            );
        using var client = new PrometheusClient(new(new(server.Url!), null), "prometheus");

        Assert.Single(
            (await client.AwaitAlertmanagersAsync(TimeProvider.System, TestContext.Current.CancellationToken))!
        );
    }
}
