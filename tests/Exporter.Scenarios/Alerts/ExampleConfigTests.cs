namespace ClustermgrExporter.Scenarios.Alerts;

public sealed partial class ExampleConfigTests
{
    private const string Prometheus = "alerts/prometheus.example.yaml";
    private const string Alertmanager = "alerts/alertmanager.example.yaml";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task PromtoolAcceptsThePrometheusExampleWithItsRules()
    {
        var (exit, output) = await ExternalTool.RunAsync(
            "promtool",
            ["check", "config", AlertFiles.InRepository(Prometheus)],
            null,
            Ct
        );

        Assert.True(exit == 0, output);
        Assert.Contains($"{AlertFiles.InRepository(AlertFiles.Rules)}\n  SUCCESS", output, StringComparison.Ordinal);
    }

    [Fact]
    public void PrometheusExampleDropsTheExternalLabelsThatTemplatesUse()
    {
        var config = AlertFiles.Yaml(Prometheus);
        var read = ExternalLabel()
            .Matches(AlertFiles.Text(AlertFiles.Rules))
            .Select(match => match.Groups[1].Value)
            .Distinct()
            .Order();
        var dropped = config
            .Map("alerting")
            .List("alert_relabel_configs")
            .Cast<YamlMappingNode>()
            .Where(relabel => relabel.Text("action") == "labeldrop")
            .SelectMany(relabel => relabel.Text("regex").Split('|'))
            .Order();

        Assert.Equal(["docs_url", "grafana_url"], read);
        Assert.Equal(read, dropped);
    }

    [Fact]
    public async Task AmtoolAcceptsTheAlertmanagerExample()
    {
        var (exit, output) = await ExternalTool.RunAsync(
            "amtool",
            ["check-config", AlertFiles.InRepository(Alertmanager)],
            null,
            Ct
        );

        Assert.True(exit == 0, output);
    }

    [Theory]
    [InlineData("clustermgr-pages", "alertname=ClustermgrQuorumDown", "severity=critical", "cluster=prod-z0")]
    [InlineData("clustermgr-pages", "alertname=ClustermgrQuorumDown", "severity=critical", "rehearsal=true")]
    [InlineData("clustermgr-tickets", "alertname=ClustermgrTicket", "severity=warning", "ticket=MemberDown")]
    // The severities that `rules --severity=page=page,ticket=ticket` generates.
    [InlineData("clustermgr-pages", "alertname=ClustermgrQuorumDown", "severity=page", "cluster=prod-z0")]
    [InlineData("clustermgr-tickets", "alertname=ClustermgrTicket", "severity=ticket", "ticket=MemberDown")]
    [InlineData("clustermgr-tickets", "alertname=ClustermgrExporterAbsent", "severity=warning", "cluster=prod-z0")]
    [InlineData("clustermgr-tickets", "alertname=ClustermgrQuorumDown", "severity=misspelt", "cluster=prod-z0")]
    [InlineData("clustermgr-watchdog", "alertname=ClustermgrWatchdog", "severity=none", "cluster=all clusters")]
    [InlineData("others", "alertname=DiskFull", "severity=critical")]
    public async Task AlertmanagerExampleRoutesAlertsToTheExpectedReceiver(string receiver, params string[] labels) =>
        Assert.Equal(receiver, await ReceiverAsync(labels));

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public async Task EveryShippedAlertIsRoutedByItsSeverity()
    {
        foreach (var alert in AlertFiles.Alerts.SkipLast(Matrix.TicketNames.Count()))
        {
            var severity = alert.Map("labels").Text("severity");
            var expected = severity switch
            {
                "critical" => "clustermgr-pages",
                "warning" => "clustermgr-tickets",
                _ => "clustermgr-watchdog",
            };
            Assert.Equal(
                (alert.Text("alert"), expected),
                (
                    alert.Text("alert"),
                    await ReceiverAsync([$"alertname={alert.Text("alert")}", $"severity={severity}", "cluster=c"])
                )
            );
        }
    }

    [Fact]
    public void AlertsAreGroupedByNameAndClusterAndApartFromRehearsals()
    {
        var ours = AlertFiles.Yaml(Alertmanager).Map("route").List("routes").Cast<YamlMappingNode>().Single();

        Assert.Equal(["alertname", "cluster", "ticket", "rehearsal"], ours.Words("group_by"));
        Assert.All(ours.List("routes").Cast<YamlMappingNode>(), route => Assert.Empty(route.Words("group_by")));
    }

    private static async Task<string> ReceiverAsync(IEnumerable<string> labels)
    {
        var (exit, output) = await ExternalTool.RunAsync(
            "amtool",
            ["config", "routes", "test", $"--config.file={AlertFiles.InRepository(Alertmanager)}", .. labels],
            null,
            Ct
        );

        Assert.True(exit == 0, output);
        return string.Join(
            ' ',
            output
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Where(line => !line.StartsWith("Warning:", StringComparison.Ordinal))
        );
    }

    [GeneratedRegex(@"\$externalLabels\.([a-z_]+)")]
    private static partial Regex ExternalLabel();
}
