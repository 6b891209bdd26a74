namespace ClustermgrExporter.Benchmarks.Serving;

/// <summary>Measures the requests per second that /metrics serves for one cluster while the exporter keeps
/// polling.</summary>
internal static class ServeBenchmark
{
    private const int MinRequestsPerSecond = 5000;

    public static async Task<bool> RunAsync(bool quick, CancellationToken ct)
    {
        await using var fleet = await SimulatedFleet.StartAsync(1);
        await using var exporter = await PublishedExporter.StartAsync(fleet.Config, ct);
        await exporter.ReadyAsync(TimeSpan.FromSeconds(30), ct);
        await Task.Delay(TimeSpan.FromSeconds(5), ct); // wait for the first reads of switches, disks and services
        var reached = true;
        foreach (var gzip in new[] { false, true })
        {
            await Wrk.RunAsync(exporter.Metrics, gzip, TimeSpan.FromSeconds(1), ct); // warm-up
            var rate = (
                await Wrk.RunAsync(exporter.Metrics, gzip, TimeSpan.FromSeconds(quick ? 3 : 10), ct)
            ).RequestsPerSecond;
            Report.Line($"one cluster, {(gzip ? "gzip" : "plain")}: {rate:0} requests/s (goal {MinRequestsPerSecond})");
            reached &= rate >= MinRequestsPerSecond;
        }
        return reached;
    }
}
