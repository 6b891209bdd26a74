namespace ClustermgrExporter.EndToEnd;

/// <summary>A site's customized Prometheus rules (rules_file) also determine which alerts the exporter shows and
/// sends.</summary>
public sealed class CustomRulesTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ExporterAlertsFollowTheSeveritiesAndOmissionsOfACustomRulesFile()
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        using var receiver = new WebhookReceiver();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(
            ShippedAlerts.Replace(ShippedAlerts.Alertmanager(receiver.Root), ("page|critical", "p1", 1)),
            Ct
        );
        await using var clusters = new NamedClusters("prod");
        var cluster = clusters["prod"].Simulated;
        cluster.SetSwitch("disk_repair", "false");
        cluster.SetDisk(cluster.DiskIds[0], SimulatedDiskStatus.Broken);
        using var folder = new TempFolder();
        folder.Write("site.yaml", await ShippedAlerts.PrintRulesAsync("--severity=page=p1", "--drop=RepairBlocked"));
        var file = folder.Write(
            "exporter.yaml",
            "rules_file: site.yaml\npage_severities: [p1]\ndisk_interval: 1s\ntask_interval: 1s\n"
                + "paging: { delays: { repair_off_with_broken_disks: 1s } }\n"
                + $"alerting: {{ alertmanagers: [{{ url: '{alertmanager.Url}' }}], when: always }}\n"
                + clusters.Yaml
        );
        await using var exporter = await ExporterProcess.StartAsync([$"--config.file={file}"], Ct);
        await exporter.ScrapeUntilAsync(
            "the dropped page is due",
            metrics => metrics.All("clustermgr_page", "page=repair_blocked").Any(vote => vote.Text == "1"),
            Ct
        );

        var page = await DirectPages.PageAsync(receiver, "prod", exporter);

        Assert.Equal(["DiskBroken"], page.FiringAlerts);
        Assert.Equal("p1", page.Alerts[0].Labels["severity"]);
        Assert.Empty(await alertmanager.LabelsAsync("ClustermgrRepairBlocked", Ct));
        var api = await exporter.TextAsync("/api/v1/clusters/prod", Ct);
        Assert.Contains("\"severity\":\"page\",\"severityLabel\":\"p1\"", api, StringComparison.Ordinal);
        Assert.DoesNotContain("RepairBlocked", api, StringComparison.Ordinal);
        Assert.Contains(">p1</strong>", await exporter.TextAsync("/?cluster=prod", Ct), StringComparison.Ordinal);
    }
}
