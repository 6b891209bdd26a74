namespace ClustermgrExporter.Tests.Commands.Status;

public sealed class OlderExporterTests
{
    /// <summary>The cluster list of exporter 1.1.0 has no "reports" field.</summary>
    [Fact]
    public async Task EachClusterIsFetchedSeparatelyWhenTheClusterListHasNoReports()
    {
        await using var site = await StatusSite.StartAsync(clock => new SimulatedCluster(new(), clock), 30);
        var list = JsonNode.Parse(await site.TextAsync("/api/v1/clusters"))!.AsObject();
        list.Remove("reports");
        using var older = new RequestRecorder(new SocketsHttpHandler())
        {
            Instead = path => path.EndsWith("/clusters?report", StringComparison.Ordinal) ? list.ToJsonString() : null,
        };
        using var client = new ExporterClient(new(site.Http.BaseAddress!, null), TimeSpan.FromMinutes(1), older);
        var alerts = new ExporterAlerts(new("2026-01-01T00:00:30Z", null, []), null);

        var fetched = await alerts.ReadClustersAsync(client, ["prod-z0"], TestContext.Current.CancellationToken);

        Assert.Equal(VerdictKind.Healthy, fetched.Reports["prod-z0"].Kind);
    }
}
