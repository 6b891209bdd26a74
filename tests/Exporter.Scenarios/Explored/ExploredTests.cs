using System.Collections.Concurrent;

namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>Randomized fault injection. tests/run-all.sh explore runs it with new seeds.</summary>
public sealed partial class ExploredTests
{
    /// <summary>EXPLORE=100-200 runs that range of seeds. EXPLORE=100 runs one seed and adds the alert timeline to
    /// failures. EXPLORE=0.5h runs new seeds for that long.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps), Trait(Tier.Name, Tier.Explore)]
    public void AlertsMatchTheTrueClusterStateUnderRandomFaults()
    {
        // The default seed, 15, has a canary and an Alertmanager outage.
        var wanted = Environment.GetEnvironmentVariable("EXPLORE") ?? Sweep.Choose("15", "10-19");
        var options = new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        var found =
            new ConcurrentBag<(string Fault, string Invariant, ulong Seed, ImmutableArray<InjectedFault> Plan)>();
        var played = 0;
        var recoveries = new ConcurrentBag<Recovery>();
        Parallel.ForEach(
            Partitioner.Create(SelectSeeds(wanted), EnumerablePartitionerOptions.NoBuffering),
            options,
            seed =>
            {
                var plan = InjectedFault.Plan(seed);
                var run = ExploredRun.Play(seed, plan);
                if (run.Recovery is { } recovery)
                {
                    recoveries.Add(recovery);
                }
                foreach (var (invariant, text) in run.Broken)
                {
                    var fault = Subject().Replace(invariant, "");
                    if (wanted.EndsWith('h') && !found.Any(violation => violation.Fault == fault))
                    {
                        Console.Error.WriteLine($"EXPLORE={seed} {text}"); // in case the run is aborted
                    }
                    found.Add((fault, invariant, seed, plan));
                }
                Interlocked.Increment(ref played);
            }
        );
        Report($"{played} incidents played");
        Report(Describe([.. recoveries]));
        // Report each kind of violation once, from the run with the fewest faults.
        var shortest = new ConcurrentBag<string>();
        Parallel.ForEach(
            found
                .GroupBy(violation => violation.Fault)
                .Select(fault => fault.MinBy(violation => (violation.Plan.Length, violation.Seed))),
            options,
            violation =>
            {
                var result = ExploredRun.Play(
                    violation.Seed,
                    ExploredRun.Shorten(violation.Seed, violation.Plan, violation.Invariant)
                );
                shortest.Add(
                    $"{result.Broken[violation.Invariant]} ({found.Count(other => other.Fault == violation.Fault)} times)\n  {result.Line}"
                        + (played == 1 ? $"\n{string.Join('\n', result.Log)}" : "")
                );
            }
        );

        Assert.True(shortest.IsEmpty, string.Join('\n', shortest.Order(StringComparer.Ordinal)));
    }

    /// <summary>A known defect of the classic rules. Both exporters page for two dead IDCs, and see them return. For
    /// the twin, the risk becomes unknown just before keep_firing_for ends, so the rules hold its alert.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void AClassicAlertStaysOpenIfItsConditionBecomesUnknownSoonAfterItsEnd()
    {
        const ulong Seed = 1798919135;

        var run = ExploredRun.Play(Seed, InjectedFault.Plan(Seed));

        Assert.Equal(["forgotten VolumeAtRisk"], run.Broken.Keys);
        Assert.Contains(run.Log, line => Regex.IsMatch(line, @"^[\d:]+ VolumeAtRisk$"));
    }

    private static string Describe(IReadOnlyCollection<Recovery> recoveries)
    {
        var healed = recoveries.SelectMany(recovery => recovery.Healed).Order().ToList();
        var all = healed.Count + recoveries.Sum(recovery => recovery.NotHealed);
        var median = healed.Count == 0 ? "none" : $"{healed[healed.Count / 2]:0} s";
        return $"in {recoveries.Count} of them an operator followed the advice of the page: it helped {healed.Count} "
            + $"of {all} times that clients were hurt, "
            + $"and did harm {recoveries.Sum(recovery => recovery.MadeWorse)} times; "
            + $"median time from the first page until clients write and read: {median}";
    }

    internal static IEnumerable<ulong> SelectSeeds(string wanted)
    {
        if (wanted.EndsWith('h'))
        {
            var began = DateTimeOffset.UtcNow;
            var end = began.AddHours(double.Parse(wanted[..^1], CultureInfo.InvariantCulture));
            for (var seed = (ulong)began.ToUnixTimeSeconds(); DateTimeOffset.UtcNow < end; seed++)
            {
                yield return seed;
            }
            yield break;
        }
        foreach (var item in wanted.Split(','))
        {
            var range = item.Split('-').Select(part => ulong.Parse(part, CultureInfo.InvariantCulture)).ToArray();
            for (var seed = range[0]; seed <= range[^1]; seed++)
            {
                yield return seed;
            }
        }
    }

    /// <summary>Prints a result of tests/run-all.sh explore. A usual run prints nothing.</summary>
    internal static void Report(string text)
    {
        if (Environment.GetEnvironmentVariable("EXPLORE") is not null)
        {
            Console.Error.WriteLine(text);
        }
    }

    /// <summary>Matches member, disk and IDC names, so that violations which differ only in these can be
    /// grouped.</summary>
    [GeneratedRegex(@" (z?\d\S*|blobnode|[a-z_]+\{.*\})")]
    private static partial Regex Subject();
}
