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

    /// <summary>The seeds that always run, with those that have a known mistake.</summary>
    private const string FixedSeeds =
        "1-30,6224,900044,900057,900139,900155,960051,960060,970090,970103,970179,970394,1799051163,1799051169,1799051171";

    /// <summary>Why each of these seeds has a false or repeated page.</summary>
    private static readonly Dictionary<ulong, string> KnownMistakes = new()
    {
        [24] = "a sidecar with a login stays cut off, and reopens a page that the others have resolved",
        [900016] = "Alertmanager returns while a sidecar is cut off. It cannot know of the others, and sends in doubt",
        [900168] = "a sidecar restores a page from a long partition, and requests really fail as its member starts",
        [900192] = "sidecars with a login reach different hold-downs, and the last one reopens the page",
    };

    /// <summary>A sidecar without a vote sends in doubt, so 5% of new incidents may have a false page. The share
    /// scatters in a run of fewer than 200, which may have twice as many.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps), Trait(Tier.Name, Tier.Explore)]
    public void NoPageIsLostAndFewAreFalseOrRepeated()
    {
        var wanted = Environment.GetEnvironmentVariable("EXPLORE");
        var results = Play(
            wanted is null
                ? ExploredTests.SelectSeeds(FixedSeeds).Union(KnownMistakes.Keys)
                : ExploredTests.SelectSeeds(wanted)
        );

        var mistakes = results.FindAll(result => result.Mistake is not null);
        var lostPages = results.Count(result => result.IsLost);
        ExploredTests.Report(
            $"{results.Count} incidents played with failing sidecars: {lostPages} with a lost page, "
                + $"{mistakes.Count - lostPages} with a false or repeated one"
        );
        var isTolerated = wanted is null
            ? mistakes.Select(result => result.Seed).ToHashSet().SetEquals(KnownMistakes.Keys)
            : mistakes.Count <= results.Count / (results.Count < 200 ? 10 : 20);
        Assert.True(lostPages == 0 && isTolerated, string.Join('\n', mistakes.Select(result => result.Mistake)));
    }

    private static List<(ulong Seed, bool IsLost, string? Mistake)> Play(IEnumerable<ulong> seeds)
    {
        ConcurrentBag<(ulong Seed, bool IsLost, string? Mistake)> results = [];
        Parallel.ForEach(
            Partitioner.Create(seeds, EnumerablePartitionerOptions.NoBuffering),
            new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
            seed =>
            {
                var judge = new SidecarJudge((int)seed);
                var lost = judge.FindLostPage();
                var mistake = (lost ?? judge.FindWrongPage()) is { } text ? $"EXPLORE={seed}: {text}\n  {judge}" : null;
                results.Add((seed, lost is not null, mistake));
                if (mistake is not null)
                {
                    ExploredTests.Report(mistake);
                }
            }
        );
        return [.. results];
    }
}
