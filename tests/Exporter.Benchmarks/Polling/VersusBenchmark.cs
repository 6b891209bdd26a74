namespace ClustermgrExporter.Benchmarks.Polling;

/// <summary>Compares the CPU time of this build with that of another build. Both poll the same 300 clusters at the
/// same time, and are scraped every 10 s: while the members answer, and while they refuse connections.</summary>
internal static class VersusBenchmark
{
    private const int Clusters = 300;

    public static async Task<bool> RunAsync(CancellationToken ct)
    {
        if (PublishedExporter.Programs is not [_, _])
        {
            Console.Error.WriteLine("set EXPORTER_BESIDE to the program to compare with");
            return false;
        }
        await using var fleet = new FleetProcesses();
        await fleet.StartAsync(Clusters, ct);
        var config = fleet.Config;
        if (!await CompareAsync("members answer", config, membersUp: 3 * Clusters, ct))
        {
            return false;
        }

        // The fleet listens only on 127.0.0.1.
        var text = await File.ReadAllTextAsync(config, ct);
        await File.WriteAllTextAsync(config, text.Replace("127.0.0.1", "127.0.0.2", StringComparison.Ordinal), ct);
        return await CompareAsync("members refuse connections", config, membersUp: 0, ct);
    }

    private static async Task<bool> CompareAsync(string title, string config, int membersUp, CancellationToken ct)
    {
        await using var first = await PublishedExporter.StartAsync(PublishedExporter.Programs[0], config, ct);
        await using var second = await PublishedExporter.StartAsync(PublishedExporter.Programs[1], config, ct);
        PublishedExporter[] both = [first, second];
        await ScrapeAsync(both, times: 8, ct); // warm-up: every kind of poll has run
        var before = both.Select(exporter => exporter.Sample().Cpu).ToList();
        var clock = Stopwatch.StartNew();

        // Memory rises and falls with garbage collections, so take its mean.
        const int Scrapes = 12;
        var resident = new long[2];
        for (var scrape = 0; scrape < Scrapes; scrape++)
        {
            await ScrapeAsync(both, times: 1, ct);
            resident = [.. both.Zip(resident, (exporter, sum) => sum + (exporter.Sample().ResidentKib / Scrapes))];
        }
        var cores = both.Zip(before, (exporter, cpu) => (exporter.Sample().Cpu - cpu) / clock.Elapsed).ToList();
        foreach (var exporter in both)
        {
            if (!await FleetProcesses.CheckAsync(exporter, membersUp, ct))
            {
                return false;
            }
        }
        Report.Line($"{title}: {cores[0]:P1} of a core, the other {cores[1]:P1}: ratio {cores[0] / cores[1]:0.00}");
        Report.Line($"{Report.Mib(resident[0])}, the other {Report.Mib(resident[1])}");
        return true;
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
