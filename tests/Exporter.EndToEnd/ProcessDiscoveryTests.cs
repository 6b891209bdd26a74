namespace ClustermgrExporter.EndToEnd;

/// <summary>A real Prometheus runs the commented job of prometheus.example.yaml against the demo.</summary>
public sealed class ProcessDiscoveryTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task PrometheusDiscoversEveryRoleWithTheJobOfTheExample()
    {
        await using var demo = await ExporterProcess.StartAsync(["demo"], Ct);
        await demo.ReadyAsync(Ct);
        var job = File.ReadLines(Path.Combine(ProgramUnderTest.Repository, "alerts/prometheus.example.yaml"))
            .SkipWhile(line => line != "  # - job_name: blobstore")
            .TakeWhile(line => line.Length > 0)
            .Select(line => line[4..].Replace("127.0.0.1:19998", demo.Metrics.Authority, StringComparison.Ordinal));

        // The simulated hosts have addresses in 10.0.0.0/8. All targets are dropped, so that none is contacted.
        await using var prometheus = await PrometheusProcess.StartAsync(
            _ => $"scrape_configs:\n{string.Join('\n', job)}\n  relabel_configs: [{{ action: drop }}]\n",
            Ct
        );

        var found = "";
        await Eventually.HoldsAsync(
            TimeSpan.FromMinutes(3),
            "all processes are discovered",
            async stop =>
            {
                var targets = (await prometheus.GetAsync("/api/v1/targets", stop))["data"]!["droppedTargets"]!;
                var roles = targets.AsArray().CountBy(target => $"{target!["discoveredLabels"]!["role"]}");
                found = string.Join(
                    ", ",
                    roles.Select(role => $"{role.Key} {role.Value}").Order(StringComparer.Ordinal)
                );
                return found == "blobnode 15, clustermgr 3, proxy 3, scheduler 2";
            },
            () => found,
            Ct
        );
    }
}
