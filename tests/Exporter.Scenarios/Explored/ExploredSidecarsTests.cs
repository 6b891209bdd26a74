using System.Collections.Concurrent;

namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>Random faults of a cluster together with faults of its sidecars. EXPLORE selects the seeds, as for
/// <see cref="ExploredTests"/>.</summary>
public sealed class ExploredSidecarsTests
{
    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void HeartbeatsThatAMemberHasLostOpenNoPageWhenItReturns()
    {
        using var site = new SidecarSite(5, 1798770737).Play(
            2030,
            "129 hang 5; 383 resume 5; 188 sidecar 3 cut; 422 sidecar 3 heal; "
                + "366 sidecar 4 cut; 1850 sidecar 4 heal"
        );

        Assert.True(site.Alerts.TrueForAll(alert => alert.Name != "HostsDown"), $"{site}");
    }

    /// <summary>A sidecar without a vote sends in doubt, so 5% of the incidents may have a false page. The share
    /// scatters in a run of fewer than 200, which may have twice as many.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps), Trait(Tier.Name, Tier.Explore)]
    public void NoPageIsLostAndFewAreFalseOrRepeated()
    {
        var seeds = ExploredTests.SelectSeeds(Environment.GetEnvironmentVariable("EXPLORE") ?? "1-30,6224");
        ConcurrentBag<(bool IsLost, string? Mistake)> results = [];

        Parallel.ForEach(
            Partitioner.Create(seeds, EnumerablePartitionerOptions.NoBuffering),
            new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
            seed =>
            {
                var judge = new SidecarJudge((int)seed);
                var lost = judge.FindLostPage();
                var mistake = (lost ?? judge.FindWrongPage()) is { } text ? $"EXPLORE={seed}: {text}\n  {judge}" : null;
                results.Add((lost is not null, mistake));
                if (mistake is not null)
                {
                    ExploredTests.Report(mistake);
                }
            }
        );

        var mistakes = results.Select(result => result.Mistake).OfType<string>().ToList();
        var lostPages = results.Count(result => result.IsLost);
        ExploredTests.Report(
            $"{results.Count} incidents played with failing sidecars: {lostPages} with a lost page, "
                + $"{mistakes.Count - lostPages} with a false or repeated one"
        );
        var allowed = results.Count / (results.Count < 200 ? 10 : 20);
        Assert.True(lostPages == 0 && mistakes.Count <= allowed, string.Join('\n', mistakes));
    }
}
