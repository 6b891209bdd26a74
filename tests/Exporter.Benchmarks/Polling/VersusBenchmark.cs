namespace ClustermgrExporter.Benchmarks.Polling;

/// <summary>Compares the CPU time of this build with that of another build. Both poll the same 1,000 clusters at the
/// same time, and are scraped every 10 s.</summary>
internal static class VersusBenchmark
{
    /// <summary>A single simulator process has too few file descriptors for the connections of two exporters.</summary>
    private const int Simulators = 2;

    public static async Task<bool> RunAsync(CancellationToken ct)
    {
        if (PublishedExporter.Programs is not [var program, var other])
        {
            Console.Error.WriteLine("set EXPORTER_BESIDE to the program to compare with");
            return false;
        }
        var (fleets, config) = (new List<BenchmarkProcess>(), Path.GetTempFileName());
        try
        {
            await File.WriteAllTextAsync(config, "poll_interval: 15s\nclusters:\n", ct);
            for (var fleet = 0; fleet < Simulators; fleet++)
            {
                var lines = await File.ReadAllLinesAsync(await StartFleetAsync(fleets, ct), ct);
                var clusters = lines
                    .Skip(2)
                    .Select(line => line.Replace("cluster-", $"cluster-{fleet}", StringComparison.Ordinal));
                await File.AppendAllLinesAsync(config, clusters, ct);
            }
            await using var first = await PublishedExporter.StartAsync(program, config, ct);
            await using var second = await PublishedExporter.StartAsync(other, config, ct);
            PublishedExporter[] both = [first, second];
            await ScrapeAsync(both, times: 8, ct); // warm-up: every kind of poll has run
            var before = both.Select(exporter => exporter.Sample().Cpu).ToList();
            var clock = Stopwatch.StartNew();
            await ScrapeAsync(both, times: 12, ct);
            var cores = both.Zip(before, (exporter, cpu) => (exporter.Sample().Cpu - cpu) / clock.Elapsed).ToList();
            Report.Line($"{cores[0]:P1} of a core, the other {cores[1]:P1}: a ratio of {cores[0] / cores[1]:0.00}");
            Report.Line(
                $"{Report.Mib(first.Sample().ResidentKib)}, the other {Report.Mib(second.Sample().ResidentKib)}"
            );
            return !fleets.Exists(fleet => fleet.HasExited);
        }
        finally
        {
            await Task.WhenAll(fleets.Select(fleet => fleet.DisposeAsync().AsTask()));
            File.Delete(config);
        }
    }

    /// <returns>The path of an exporter configuration that lists the simulated clusters.</returns>
    private static Task<string> StartFleetAsync(List<BenchmarkProcess> fleets, CancellationToken ct)
    {
        var config = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        fleets.Add(
            BenchmarkProcess.Start(
                "dotnet",
                [typeof(VersusBenchmark).Assembly.Location, "fleet", $"{1000 / Simulators}"],
                line => config.TrySetResult(line.Split("--config.file=")[^1])
            )
        );
        return config.Task.WaitAsync(ct);
    }

    private static async Task ScrapeAsync(PublishedExporter[] exporters, int times, CancellationToken ct)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(10));
        for (var scrape = 0; scrape < times && await timer.WaitForNextTickAsync(ct); scrape++)
        {
            await Task.WhenAll(
                exporters.Select(exporter => exporter.ScrapeAsync(PrometheusHeaders.Accept, "gzip", ct))
            );
        }
    }
}
