namespace ClustermgrExporter.EndToEnd;

/// <summary>Checks that a lost quorum pages through Prometheus, with shortened delays.</summary>
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class EssentialPagingTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task LostQuorumPagesThroughPrometheusAndAlertmanager()
    {
        AlertChain.Need();
        await using var clusters = new NamedClusters("prod");
        using var folder = new TempFolder();
        var file = folder.Write("exporter.yaml", clusters.Yaml + "paging: { delays: { quorum_lost: 1s } }");
        await using var exporter = await ExporterProcess.StartAsync([$"--config.file={file}"], Ct);
        await using var chain = await AlertChain.StartAsync(
            [exporter.Metrics],
            Ct,
            routes: ShippedAlerts.ShortenRouteDelays
        );
        await chain.WaitUntilHealthyAsync(1, Ct);

        clusters["prod"].Simulated.Kill(2);
        clusters["prod"].Simulated.Kill(3);

        Assert.Equal(["QuorumDown"], (await chain.PageAsync("prod", Ct)).FiringAlerts);
    }
}

/// <summary>Checks a site that has changed no default.</summary>
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class DefaultPagingTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task LostQuorumAndBrokenDiskPageWithOnlyClustersThePrintedRulesAndTheRouteOfTheReadme()
    {
        AlertChain.Need();
        await using var site = new Site();
        var clusters = site.Keep(new NamedClusters("quorum", "disk"));
        var config = $"--config.file={site.Folder.Write("exporter.yaml", clusters.Yaml)}";
        var rules = site.Folder.Write("rules.yaml", await ShippedAlerts.PrintRulesAsync());
        var exporter = site.Keep(await ExporterProcess.StartAsync([config], Ct));
        var routes = ShippedAlerts.ReadmeAlertmanager(site.Receiver.Root);
        var alertmanager = site.Keep(await AlertmanagerProcess.StartAsync(routes, Ct));
        var prometheus = await site.StartServerAsync(
            $"rule_files: [{rules}]\n{DoctorTests.Attach(alertmanager)}{Site.Scrape("", exporter)}"
        );
        await DoctorTests.AssertFailsAsync("", [config, $"--exporter={exporter.Root}", $"--prometheus={prometheus}"]);

        SimulatorCommands.Execute(clusters["quorum"].Simulated, "kill 2 3");
        SimulatorCommands.Execute(clusters["disk"].Simulated, "disk 5 broken");

        await site.WaitForPageAsync("QuorumDown", "quorum");
        await site.WaitForPageAsync("DiskBroken", "disk");
    }
}

/// <summary>Checks that a lost quorum pages without Prometheus. This is a separate class so that it runs in parallel
/// with EssentialPagingTests.</summary>
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class EssentialDirectPagingTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task LostQuorumPagesThroughAlertmanagerWithoutPrometheus()
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        using var receiver = new WebhookReceiver();
        await using var alertmanager = await DirectPages.AlertmanagerAsync(receiver);
        await using var clusters = new NamedClusters("prod");
        using var folder = new TempFolder();
        var alerting = $"alerting:\n  alertmanagers: [{{ url: {alertmanager.Url} }}]\n  when: always\n";
        var file = folder.Write("exporter.yaml", clusters.Yaml + alerting);
        await using var exporter = await ExporterProcess.StartAsync([$"--config.file={file}"], Ct);
        await exporter.ReadyAsync(Ct);

        clusters["prod"].Simulated.Kill(2);
        clusters["prod"].Simulated.Kill(3);

        Assert.Equal(["QuorumDown"], (await DirectPages.PageAsync(receiver, "prod", exporter)).FiringAlerts);
    }
}
