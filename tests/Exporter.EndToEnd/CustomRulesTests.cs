namespace ClustermgrExporter.EndToEnd;

/// <summary>A site's customized Prometheus rules (rules_file) also determine which alerts the exporter shows and
/// sends.</summary>
public sealed class CustomRulesTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ExporterAlertsFollowTheSeveritiesDelaysAndOmissionsOfACustomRulesFile()
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        using var receiver = new WebhookReceiver();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(
            ShippedAlerts
                .Alertmanager(receiver.Root)
                .Replace("severity = \"page\"", "severity = \"critical\"", StringComparison.Ordinal),
            Ct
        );
        await using var clusters = new NamedClusters("prod");
        var cluster = clusters["prod"].Simulated;
        cluster.SetSwitch("volume_inspect", "false");
        cluster.SetDisk(cluster.DiskIds[0], SimulatedDiskStatus.Broken);
        using var folder = new TempFolder();
        var (_, rules, _) = await ExporterProcess.RunAsync(
            ["rules", "--severity=page=critical", "--drop=TaskSwitchOff", "--set=DiskBroken.for=1m"],
            Ct
        );
        folder.Write("site.yaml", rules);
        var file = folder.Write(
            "exporter.yaml",
            "rules_file: site.yaml\ndisk_interval: 1s\n"
                + $"alerting: {{ alertmanagers: [{{ url: '{alertmanager.Url}' }}], when: always }}\n"
                + clusters.Yaml
        );
        await using var exporter = await ExporterProcess.StartAsync([$"--config.file={file}"], Ct);
        await exporter.ReadyAsync(Ct);

        var page = await DirectPages.PageAsync(receiver, "prod", exporter);

        Assert.Equal(["DiskBroken"], page.FiringAlerts);
        Assert.Equal("critical", page.Alerts[0].Labels["severity"]);
        var api = await exporter.TextAsync("/api/v1/clusters/prod", Ct);
        Assert.Contains("\"severity\":\"page\",\"severityLabel\":\"critical\"", api, StringComparison.Ordinal);
        Assert.DoesNotContain("TaskSwitchOff", api, StringComparison.Ordinal);
        Assert.Contains(">critical</strong>", await exporter.TextAsync("/?cluster=prod", Ct), StringComparison.Ordinal);
    }
}
