namespace ClustermgrExporter.Benchmarks.Serving;

/// <summary>Measures scrape latency when five clients scrape a large fleet at the same time, while the clusters are
/// polled every 15 s.</summary>
internal static class ConcurrentScrapeBenchmark
{
    /// <summary>This gives about 150,000 series.</summary>
    private const int Clusters = 455;

    private const int Scrapers = 5;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    public static async Task<bool> RunAsync(bool quick, CancellationToken ct)
    {
        await using var fleet = await SimulatedFleet.StartAsync(Clusters, "poll_interval: 15s\n");
        await using var exporter = await PublishedExporter.StartAsync(fleet.Config, ct);
        await using var other = PublishedExporter.Programs is [_, var beside]
            ? await PublishedExporter.StartAsync(beside, fleet.Config, ct)
            : null;
        PublishedExporter[] exporters = other is null ? [exporter] : [exporter, other];
        await Task.WhenAll(exporters.Select(started => started.ReadyAsync(TimeSpan.FromSeconds(60), ct)));
        await Task.Delay(TimeSpan.FromSeconds(45), ct); // warm-up: every kind of poll has run
        Report.Line($"\n{Clusters} clusters, {Scrapers} scrapes at once, a second between two times:");
        foreach (var coding in new[] { "gzip", "identity" })
        {
            foreach (var (index, waited) in (await ScrapeAsync(exporters, coding, times: quick ? 40 : 200, ct)).Index())
            {
                var page = await exporters[index].ScrapeCompressedAsync(ct);
                var series = page.Split('\n').Count(line => line is [not '#', ..]);
                Report.Line(
                    $"{PublishedExporter.Programs[index]}, {series} series, {coding}: median {waited.At(0.5):0.0} ms, "
                        + $"p99 {waited.At(0.99):0.0} ms, most {waited.At(1):0.0} ms "
                        + $"of {waited.Count} scrapes of {waited.Bytes} bytes"
                );
            }
        }
        return true;
    }

    /// <summary>The exporters take turns, so that the load of the machine affects them equally.</summary>
    private static async Task<List<Latencies>> ScrapeAsync(
        PublishedExporter[] exporters,
        string coding,
        int times,
        CancellationToken ct
    )
    {
        // Concurrent requests use separate connections, like separate Prometheus servers.
        using var client = new HttpClient();
        var measured = exporters.Select(_ => new Latencies()).ToList();
        await Task.WhenAll(exporters.Select(ScrapeAtOnceAsync)); // open connections
        for (var time = 0; time < times; time++)
        {
            foreach (var (exporter, latencies) in exporters.Zip(measured))
            {
                await Task.Delay(Pause, ct);
                foreach (var (took, bytes) in await ScrapeAtOnceAsync(exporter))
                {
                    latencies.Add(took, bytes);
                }
            }
        }
        return measured;

        Task<(TimeSpan Took, long Bytes)[]> ScrapeAtOnceAsync(PublishedExporter exporter) =>
            Task.WhenAll(Enumerable.Range(0, Scrapers).Select(_ => ScrapeAsync(client, exporter.Metrics, coding, ct)));
    }

    private static async Task<(TimeSpan Took, long Bytes)> ScrapeAsync(
        HttpClient client,
        Uri metrics,
        string coding,
        CancellationToken ct
    )
    {
        var began = Stopwatch.GetTimestamp();
        using var request = new HttpRequestMessage(HttpMethod.Get, metrics);
        request.Headers.TryAddWithoutValidation("Accept", PrometheusHeaders.Accept);
        request.Headers.TryAddWithoutValidation("Accept-Encoding", coding);
        using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, ct);
        response.EnsureSuccessStatusCode();
        var buffer = new byte[65536];
        var bytes = 0L;
        await using var body = await response.Content.ReadAsStreamAsync(ct);
        for (int read; (read = await body.ReadAsync(buffer, ct)) > 0; )
        {
            bytes += read;
        }
        return (Stopwatch.GetElapsedTime(began), bytes);
    }

    private sealed class Latencies
    {
        private readonly List<double> _milliseconds = [];

        public int Count => _milliseconds.Count;

        /// <summary>The size of the largest response.</summary>
        public long Bytes { get; private set; }

        public void Add(TimeSpan took, long bytes)
        {
            _milliseconds.Add(took.TotalMilliseconds);
            Bytes = Math.Max(Bytes, bytes);
        }

        /// <summary>Returns a latency quantile in milliseconds; a share of 0.5 gives the median.</summary>
        public double At(double share) =>
            _milliseconds.Order().ElementAt((int)Math.Ceiling(share * _milliseconds.Count) - 1);
    }
}
