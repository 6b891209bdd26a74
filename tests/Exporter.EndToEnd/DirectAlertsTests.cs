namespace ClustermgrExporter.EndToEnd;

/// <summary>Tests alerting without Prometheus: the exporter sends alerts to a real Alertmanager with the shipped
/// routes, which notifies a webhook.</summary>
public sealed class DirectAlertsTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task DirectAlertPagesOnceAndResolvesDespiteAnExporterRestart()
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        using var receiver = new WebhookReceiver();
        await using var alertmanager = await DirectPages.AlertmanagerAsync(receiver);
        using var folder = new TempFolder();
        using var deadMansSwitch = new StubServer();
        await using var clusters = new NamedClusters("no-quorum", "blind", "disk", "well");
        var file = folder.Write(
            "exporter.yaml",
            $$"""
            poll_interval: 2s
            timeout: 1s
            task_interval: 5s
            {{clusters.Yaml}}
            alerting:
              alertmanagers: [{ url: {{alertmanager.Url}} }]
              when: always
              heartbeat_url: {{deadMansSwitch.Url}}
              external_labels: { datacenter: eu1 }
            """
        );
        string[] arguments = [$"--config.file={file}", $"--storage.path={folder.Path}"];
        var exporter = await ExporterProcess.StartAsync(arguments, Ct);
        try
        {
            await exporter.ReadyAsync(Ct);
            var fault = TimeProvider.System.GetUtcNow();
            clusters["no-quorum"].Simulated.Kill(2);
            clusters["no-quorum"].Simulated.Kill(3);
            foreach (var node in (ulong[])[1, 2, 3])
            {
                clusters["blind"].Simulated.Kill(node);
            }
            var quorum = await DirectPages.PageAsync(receiver, "no-quorum", exporter);
            Assert.Equal(["QuorumDown"], quorum.FiringAlerts);
            var alert = quorum.Alerts[0];
            Assert.Equal(
                ["alertname", "cluster", "cubefs_cluster", "datacenter", "page", "severity"],
                alert.Labels.Keys.Order(StringComparer.Ordinal)
            );
            Assert.Equal(
                "no-quorum: Writes at risk: quorum lost, 2 of 3 members are down",
                alert.Annotations["summary"]
            );
            Assert.StartsWith(
                "Writes at risk: quorum lost, 2 of 3 members are down. ",
                alert.Annotations["description"],
                StringComparison.Ordinal
            );
            Assert.EndsWith(
                "/runbooks.md?cluster=no-quorum#clustermgrquorumdown",
                alert.Annotations["runbook_url"],
                StringComparison.Ordinal
            );
            var blind = await DirectPages.PageAsync(receiver, "blind", exporter);
            Assert.Equal(["QuorumDown"], blind.FiringAlerts);
            Console.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"direct: quorum lost to web hook {(quorum.At - fault).TotalSeconds:0} s, blind "
                        + $"{(blind.At - fault).TotalSeconds:0} s"
                )
            );

            // Kill and restart the exporter during the incident: no alert may resolve or be notified twice.
            await exporter.DisposeAsync();
            exporter = await ExporterProcess.StartAsync(arguments, Ct);
            await Task.Delay(TimeSpan.FromSeconds(45), Ct);
            Assert.Single(receiver.Of(AlertChain.Pages, "no-quorum"));
            Assert.Single(receiver.Of(AlertChain.Pages, "blind"));

            clusters["no-quorum"].Simulated.Start(2);
            clusters["no-quorum"].Simulated.Start(3);
            await DirectPages.EndAsync(receiver, "no-quorum", exporter);
            Assert.Equal(2, receiver.Of(AlertChain.Pages, "no-quorum").Count);
            Assert.Empty(receiver.Of(AlertChain.Pages, "well"));
            Assert.NotEmpty(deadMansSwitch.Requests);
        }
        finally
        {
            await exporter.DisposeAsync();
        }
    }

    /// <param name="renamed">The severities of a rules file; null for the built-in rules.</param>
    [Theory]
    [InlineData("page=page", "page", "page")]
    [InlineData(null, "page", "critical")]
    [InlineData(null, "ticket", "warning")]
    public async Task AlertingTestCommandReportsWhichAlertmanagersAcceptedTheAlert(
        string? renamed,
        string severity,
        string sent
    )
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        using var receiver = new WebhookReceiver();
        await using var alertmanager = await DirectPages.AlertmanagerAsync(receiver);
        using var folder = new TempFolder();
        var rulesFile = renamed is null
            ? ""
            : $"rules_file: {folder.Write("rules.yaml", await ShippedAlerts.PrintRulesAsync($"--severity={renamed}"))}";
        var file = folder.Write(
            "exporter.yaml",
            $$"""
            {{rulesFile}}
            clusters: [{ name: a, members: ['http://127.0.0.1:1'] }]
            alerting:
              alertmanagers: [{ url: {{alertmanager.Url}} }, { url: 'http://127.0.0.1:1' }]
              external_labels: { datacenter: eu1 }
            """
        );
        var (exit, output, error) = await ExporterProcess.RunAsync(
            ["alerting", "test", $"--config.file={file}", $"--severity={severity}"],
            Ct
        );
        Assert.Equal((1, ""), (exit, error));
        Assert.Equal(
            $"{alertmanager.Url}: accepted the alert\nhttp://127.0.0.1:1/: did not accept the alert: connection "
                + "refused\n",
            output[..output.IndexOf("ClustermgrTest", StringComparison.Ordinal)]
        );
        Assert.Contains("after the group_wait of its route", output, StringComparison.Ordinal);
        var labels = Assert.Single(await alertmanager.LabelsAsync("ClustermgrTest", Ct));
        Assert.Equal(
            $"alertname=ClustermgrTest cluster=test datacenter=eu1 severity={sent}",
            string.Join(' ', labels.OrderBy(label => label.Key).Select(label => $"{label.Key}={label.Value}"))
        );
        var check = await ExporterProcess.RunAsync([$"--config.file={file}", "--config.check"], Ct);
        Assert.Contains(
            $"  sends alerts to {alertmanager.Url}, http://127.0.0.1:1/ always\n",
            check.Output,
            StringComparison.Ordinal
        );
    }
}
