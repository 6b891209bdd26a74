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

    /// <summary>The twin keeps the default settings, so the exporter under test differs from it too.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void TheInvariantsFailIfAlertsComeAnHourLate()
    {
        var broken = PlayEveryJudgedFault(config =>
            config with
            {
                Paging = new()
                {
                    Delays = PageTrigger.All.ToImmutableDictionary(trigger => trigger, _ => TimeSpan.FromHours(1)),
                },
                RuleSettings = new([new("", "MemberDown", "for", "1h"), new("", "SchedulerLeaderDown", "for", "1h")]),
            }
        );

        string[] pages =
        [
            "missed writes",
            "missed reads",
            "late MemberFault",
            "late SomeClientsFail proxies of z0",
            "late DiskBroken",
            "late RepairBlocked scheduler",
        ];
        string[] others = ["late MemberDown 10.0.0.1:9998", "late SchedulerLeaderDown", "forgotten SomeClientsFail"];
        Assert.All([.. pages, .. pages.Select(page => $"beside members: {page}"), .. others], IsAmong(broken));
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void TheInvariantsFailIfPagesResolveHoursLate()
    {
        var broken = PlayEveryJudgedFault(config =>
            config with
            {
                Paging = new() { HoldDown = TimeSpan.FromHours(5) },
            }
        );

        string[] pages =
        [
            "false SomeClientsFail proxies of z0",
            "wrong QuorumDown",
            "wrong MemberFault",
            "wrong SomeClientsFail proxies of z0",
            "wrong RepairBlocked scheduler",
        ];
        string[] others = ["invented QuorumDown", "remembered QuorumDown"];
        Assert.All([.. pages, .. pages.Select(page => $"beside members: {page}"), .. others], IsAmong(broken));
    }

    /// <summary>Seed 3 has three members, a canary and sidecars, and no operator.</summary>
    private static IEnumerable<string> PlayEveryJudgedFault(Func<ExporterConfig, ExporterConfig> misconfigure)
    {
        InjectedFault[] plan =
        [
            new(300, 900, "kill", Who: 1),
            new(1100, 90, "kill", Who: 3),
            new(1300, 600, "service", Who: 0),
            new(1300, 600, "service", Who: 1),
            new(1400, 1, "broken", Who: 0),
        ];
        return ExploredRun.Play(3, plan, misconfigure).Broken.Keys;
    }

    private static Action<string> IsAmong(IEnumerable<string> broken) =>
        invariant =>
            Assert.True(
                broken.Any(found => found.StartsWith(invariant, StringComparison.Ordinal)),
                $"only these fail: {string.Join(", ", broken)}"
            );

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
