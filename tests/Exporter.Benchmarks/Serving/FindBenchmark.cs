namespace ClustermgrExporter.Benchmarks.Serving;

/// <summary>Measures the search of the status page in a cluster of 14,400 disks, including the rest of the
/// page.</summary>
internal static class FindBenchmark
{
    private const double MaxMilliseconds = 100;

    public static async Task<bool> RunAsync(CancellationToken ct)
    {
        await using var fleet = await SimulatedFleet.StartAsync(1, "", options =>
            options with
            {
                BlobnodesPerIdc = 80,
                DisksPerBlobnode = 60,
            }
        );
        await using var exporter = await PublishedExporter.StartAsync(fleet.Config, ct);
        await exporter.ReadyAsync(TimeSpan.FromSeconds(30), ct);
        while (
            !(await exporter.ScrapeAsync(ct)).Contains("clustermgr_host_chunks_free_median{", StringComparison.Ordinal)
        )
        {
            await Task.Delay(TimeSpan.FromSeconds(1), ct);
        }
        using var http = new HttpClient { BaseAddress = exporter.Metrics };
        var isFast = true;
        foreach (var text in (string[])["14399", "/data/disk7", "disk1", ":", "nothing"])
        {
            List<double> times = [];
            for (var i = 0; i < 21; i++)
            {
                var began = TimeProvider.System.GetTimestamp();
                await http.GetStringAsync(new Uri($"/?find={Uri.EscapeDataString(text)}", UriKind.Relative), ct);
                times.Add(TimeProvider.System.GetElapsedTime(began).TotalMilliseconds);
            }
            times.Sort();
            Report.Line(
                $"a search for \"{text}\" in 14,400 disks: median {times[10]:0.0} ms, slowest {times[^1]:0.0} ms"
            );
            isFast &= times[10] < MaxMilliseconds;
        }
        return isFast;
    }
}
