namespace ClustermgrExporter.Benchmarks.Polling;

/// <summary>Measures the total cost of monitoring 1, 300 and 1,000 clusters: the exporter with its default
/// settings, and a Prometheus that scrapes it every 10 s and evaluates the shipped rules.</summary>
internal static class SiteBenchmark
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    public static async Task<bool> RunAsync(CancellationToken ct)
    {
        foreach (var clusters in (int[])[1000, 300, 1]) // largest first, while all ports are free
        {
            await using var fleet = new FleetProcesses();
            await fleet.StartAsync(clusters, "", ct);
            await using var exporter = await PublishedExporter.StartAsync(fleet.Config, ct);
            await exporter.ReadyAsync(TimeSpan.FromSeconds(120), ct);
            await Task.Delay(TimeSpan.FromSeconds(75), ct); // warm-up: every kind of poll has run
            var before = exporter.Sample();
            var clock = Stopwatch.StartNew();
            Report.Line($"{clusters} clusters");
            var shipped = Path.GetFullPath("alerts/clustermgr.rules.yaml");
            string?[] ruleFiles = clusters == 300 ? [shipped, null] : [shipped];
            var cores = await Task.WhenAll(
                ruleFiles.Select(rules => PrometheusCost.MeasureAsync([exporter.Metrics], Interval, rules, ct))
            );
            if (cores is [var withRules, var without])
            {
                Report.Line($"against no rules: {withRules / without:0.00}");
            }

            var after = exporter.Sample();
            var share = (after.Cpu - before.Cpu) / clock.Elapsed;
            if (!await FleetProcesses.CheckAsync(exporter, membersUp: 3 * clusters, ct))
            {
                return false;
            }
            Report.Line(
                $"exporter: {share:P1} of a core, "
                    + $"{Report.Mib(after.ResidentKib)} resident, {Report.Mib(after.PeakResidentKib)} at most"
            );
        }
        return true;
    }
}
