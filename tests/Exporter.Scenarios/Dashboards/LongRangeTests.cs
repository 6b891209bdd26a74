namespace ClustermgrExporter.Scenarios.Dashboards;

/// <summary>Over 30 days, one step of a graph is about half an hour. A fault inside a step must still show.</summary>
public sealed class LongRangeTests
{
    private static readonly Dictionary<string, string> Graphs = (
        from name in (string[])["cluster", "fleet", "exporter"]
        from panel in Dashboard.Load(GoldenFile.GetRepositoryRoot(), name).Panels
        where Dashboard.Text(panel, "type") is "timeseries" or "state-timeline"
        from query in Dashboard.QueriesOf(panel)
        select ($"{name}/{query.Panel}/{query.RefId}", query.Expression)
    ).ToDictionary();

    [Fact]
    public async Task FaultsThatEndedWithinAStepAreShown()
    {
        const string Steps =
            "2:00 volume 3 broken; 6:00 volume 3 normal; 2:00 kill 3; 7:00 start 3; "
            + "2:00 switch balance false; 4:00 switch balance true";
        var queries = Graphs
            .Where(graph => !graph.Key.StartsWith("exporter", StringComparison.Ordinal))
            .ToDictionary(graph => graph.Key, graph => ShippedQueries.Interpolate(graph.Value, step: "30m"));
        var incident = IncidentTable.Create(["step", "12:00", "", Steps]);
        var input = IncidentRun.Play(
            incident with
            {
                Script = incident.Script + (run => run.Watchers[0].Metrics = ShippedQueries.FindMetrics(queries)),
            }
        );
        var at = TimeSpan.FromMinutes(12);

        var shown = await ShippedQueries.EvaluateAsync(queries, input, [at], TestContext.Current.CancellationToken);

        Assert.Equal(3, Find("cluster/Units the worst volume can lose/A"));
        Assert.InRange(Find("cluster/Unusable disks/A", "broken"), 1, 3);
        Assert.Equal(0, Find("cluster/Members over time/A", "10.0.0.3:9998"));
        Assert.Equal(2, Find("cluster/Members over time/A", "10.0.0.2:9998"));
        Assert.Equal(0, Find("cluster/Peers as the leader sees them/A", "3"));
        Assert.Equal(2, Find("cluster/Background tasks/A", "balance"));
        Assert.Equal(1, Find("cluster/Background tasks/A", "disk_repair"));
        Assert.Equal(3, Find("fleet/Firing alerts/A", "critical"));

        double Find(string graph, string? label = null) =>
            shown[(graph, at)].Single(row => label is null || row.Labels.ContainsValue(label)).Value;
    }
}
