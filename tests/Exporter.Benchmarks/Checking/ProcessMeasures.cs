using ClustermgrExporter.Benchmarks.Polling;

namespace ClustermgrExporter.Benchmarks.Checking;

/// <summary>Measures the resident memory per cluster of the published exporter.</summary>
internal static class ProcessMeasures
{
    private const int Clusters = 300;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);

    public static async Task RunAsync(Dictionary<string, double> measured, bool quick, CancellationToken ct)
    {
        await using var fleet = await SimulatedFleet.StartAsync(Clusters, $"poll_interval: {Interval.TotalSeconds}s\n");
        await using var exporter = await PublishedExporter.StartAsync(fleet.Config, ct);
        await exporter.ReadyAsync(TimeSpan.FromSeconds(60), ct);
        await Task.Delay(quick ? Interval : 3 * Interval, ct); // warm-up: all polls have run
        var before = PolledMembers.Read(await exporter.ScrapeCompressedAsync(ct));
        var clock = Stopwatch.StartNew();
        var began = exporter.Sample().Cpu;
        var resident = new List<long>();
        var duration = quick ? Interval : 4 * Interval;
        while (clock.Elapsed < duration)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), ct);
            resident.Add(exporter.Sample().ResidentKib);
        }
        var spent = exporter.Sample().Cpu - began;
        var elapsed = clock.Elapsed;
        if (
            !PolledMembers
                .Read(await exporter.ScrapeCompressedAsync(ct))
                .Check(before, fleet.Members, elapsed, Interval)
        )
        {
            throw new InvalidOperationException("the exporter does not poll as it should: what it costs says nothing");
        }
        measured[$"KiB resident for each of {Clusters} clusters, polled every 15 s"] = resident.Average() / Clusters;
        Report.Line(
            $"{Clusters} clusters: {Report.Mib(resident.Average())} resident, {spent / elapsed:P2} of a core, "
                + $"{exporter.Sample().Descriptors} descriptors"
        );
    }
}
