namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>An exporter that polls the given simulated clusters and, optionally, many unreachable clusters.</summary>
internal sealed class WatchedClusters : IAsyncDisposable
{
    private readonly TempFolder _folder = new();
    private readonly List<LocalCluster> _clusters = [];

    public ExporterProcess Exporter { get; private set; } = null!;

    public Uri Root => Exporter.Root;

    /// <param name="interval">The exporter's poll_interval.</param>
    /// <param name="reads">The exporter's task_interval, disk_interval and service_interval.</param>
    /// <param name="refusing">The number of additional clusters, named c0001 and so on, whose members refuse
    /// connections.</param>
    public static async Task<WatchedClusters> StartAsync(
        IEnumerable<(string Name, LocalCluster Cluster)> clusters,
        CancellationToken ct,
        string interval = "1s",
        int refusing = 0,
        string reads = "2s"
    )
    {
        var watched = new WatchedClusters();
        var lines =
            $"poll_interval: {interval}\ntimeout: 1s\ntask_interval: {reads}\ndisk_interval: {reads}\n"
            + $"service_interval: {reads}\nclusters:\n";
        foreach (var (name, cluster) in clusters)
        {
            watched._clusters.Add(cluster);
            lines += Entry(name, cluster.Members.Select(member => $"http://{member}"));
        }
        for (var i = 1; i <= refusing; i++)
        {
            lines += Entry(
                string.Create(CultureInfo.InvariantCulture, $"c{i:0000}"),
                [$"http://127.1.{i / 250}.{1 + (i % 250)}:1"]
            );
        }
        watched.Exporter = await ExporterProcess.StartAsync(
            [$"--config.file={watched._folder.Write("exporter.yaml", lines)}"],
            ct
        );
        await watched.Exporter.ReadyAsync(ct);
        return watched;
    }

    /// <summary>Waits until the first reads of switches, disks and services have finished. The exporter's data then
    /// stays unchanged until the next interval.</summary>
    public Task ReadAsync(CancellationToken ct) =>
        Exporter.ScrapeUntilAsync(
            "every first read has ended",
            page =>
                page.All("clustermgr_cluster_members")
                    .All(cluster =>
                        page.All("clustermgr_linearizable_read_up", $"cluster={cluster.Label("cluster")}").Any()
                        && page.All("clustermgr_disk_info_truncated", $"cluster={cluster.Label("cluster")}").Any()
                        && page.All("clustermgr_service_instances", $"cluster={cluster.Label("cluster")}")
                            .Select(service => service.Label("service"))
                            .Distinct()
                            .Count()
                            == page.All(
                                    "clustermgr_polls_total",
                                    $"cluster={cluster.Label("cluster")}",
                                    "endpoint=services",
                                    "outcome=ok"
                                )
                                // Subtract the one request for the service list, which precedes the request for each
                                // service.
                                .Sum(polls => polls.Value) - 1
                        && page.All("clustermgr_cluster_members").Any()
                    ),
            ct
        );

    public static LocalCluster Cluster(SimulatorOptions? options = null) =>
        LocalCluster.Start((options ?? new()) with { RefreshInterval = TimeSpan.FromSeconds(1) });

    public async ValueTask DisposeAsync()
    {
        await Exporter.DisposeAsync();
        foreach (var cluster in _clusters)
        {
            await cluster.DisposeAsync();
        }
        _folder.Dispose();
    }

    private static string Entry(string name, IEnumerable<string> members) =>
        $"- name: '{name.Replace("'", "''", StringComparison.Ordinal)}'\n  members: [{string.Join(", ", members)}]\n";
}
