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
        await fleet.StartAsync(Clusters, "poll_interval: 15s\n", ct);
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

    /// <summary>The first program to start also polls first, which may change its cost. So run both orders.</summary>
    private static async Task<bool> CompareAsync(string title, string config, int membersUp, CancellationToken ct)
    {
        var (own, other) = (PublishedExporter.Programs[0], PublishedExporter.Programs[1]);
        if (
            await MeasureAsync(own, other, config, membersUp, ct) is not [var ownFirst, var otherSecond]
            || await MeasureAsync(other, own, config, membersUp, ct) is not [var otherFirst, var ownSecond]
        )
        {
            return false;
        }
        var (ownMean, otherMean) = (Cost.Mean(ownFirst, ownSecond), Cost.Mean(otherFirst, otherSecond));
        Report.Line(
            $"{title}: {ownMean.Cores:P1} of a core, the other {otherMean.Cores:P1}: ratio {ownMean.Cores / otherMean.Cores:0.00}"
        );
        Report.Line(
            $"ratio when started first: {ownFirst.Cores / otherSecond.Cores:0.00}, second: {ownSecond.Cores / otherFirst.Cores:0.00}"
        );
        Report.Line($"{Report.Mib(ownMean.ResidentKib)}, the other {Report.Mib(otherMean.ResidentKib)}");
        return true;
    }

    /// <summary>Returns the costs in the order of the starts; null if the measurement is invalid.</summary>
    private static async Task<Cost[]?> MeasureAsync(
        string firstProgram,
        string secondProgram,
        string config,
        int membersUp,
        CancellationToken ct
    )
    {
        await using var first = await PublishedExporter.StartAsync(firstProgram, config, ct);
        await using var second = await PublishedExporter.StartAsync(secondProgram, config, ct);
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
                return null;
            }
        }
        return [.. cores.Zip(resident, (cpu, kib) => new Cost(cpu, kib))];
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

    private sealed record Cost(double Cores, long ResidentKib)
    {
        public static Cost Mean(Cost one, Cost other) =>
            new((one.Cores + other.Cores) / 2, (one.ResidentKib + other.ResidentKib) / 2);
    }
}
