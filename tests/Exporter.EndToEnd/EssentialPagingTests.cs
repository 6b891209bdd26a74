namespace ClustermgrExporter.EndToEnd;

/// <summary>Checks that a lost quorum pages through Prometheus, with shortened delays in rules and routes.</summary>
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
        var file = folder.Write("exporter.yaml", clusters.Yaml);
        await using var exporter = await ExporterProcess.StartAsync([$"--config.file={file}"], Ct);
        await using var chain = await AlertChain.StartAsync(
            [exporter.Metrics],
            Ct,
            ShippedAlerts.RulesWithShortDelays(),
            ShippedAlerts.ShortenRouteDelays
        );
        await chain.WaitUntilHealthyAsync(1, Ct);

        clusters["prod"].Simulated.Kill(2);
        clusters["prod"].Simulated.Kill(3);

        Assert.Equal(["Outage"], (await chain.PageAsync("prod", Ct)).FiringAlerts);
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

        Assert.Equal(["Outage"], (await DirectPages.PageAsync(receiver, "prod", exporter)).FiringAlerts);
    }
}
