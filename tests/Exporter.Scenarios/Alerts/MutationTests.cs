using System.Collections.Concurrent;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Mutation tests for the alert rules: a mutant is detected if it changes which alerts an incident raises, or
/// when.</summary>
public sealed class MutationTests(ITestOutputHelper output)
{
    /// <summary>The minimum fraction of the tickets' mutants that must be detected. Survivors only change how long a
    /// value is remembered, move a threshold between two possible values, or mix up two clusters.</summary>
    private const double MinDetected = 0.93;

    /// <summary>Incidents that raise no alerts or many. They run against every mutant, to detect false
    /// positives.</summary>
    private static readonly string[] OtherIncidents =
    [
        "a-cluster-that-is-new-and-empty",
        "one-member-is-the-whole-cluster",
        "the-slowest-normal-failover",
        "scenario-learner-added",
        "a-follower-killed",
        "a-member-was-never-up",
        "both-followers-killed",
        "a-disk-is-dropped-as-planned",
        "all-members-killed",
        "leader-answers-nothing-but-leads",
        "one-exporter-beside-one-of-three-members",
        "peers-do-not-say-who-is-a-learner",
        "a-voter-is-not-watched-and-another-killed",
        "no-repair-here-and-disks-broken-elsewhere",
    ];

    /// <summary>Each mutant meets the shortest incidents of the alerts that it can change, and those in which exporters
    /// vanish or clusters are retired, beside a healthy cluster.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void IncidentsDetectMostMutationsOfTheRulesForPrometheus()
    {
        var all = PromtoolRules.Shipped.WithoutTexts;
        // GeneratedRulesTests checks that the other pages are copies of QuorumDown.
        var copies = Enum.GetNames<PageKind>().Except([nameof(PageKind.QuorumDown)]);
        var mutants = all
            .All.Where(rule => !copies.Contains(rule.Name))
            .SelectMany(Mutant.Of)
            .DistinctBy(mutant => $"{mutant}")
            .ToList();

        var left = mutants.GroupBy(mutant => mutant.Original).AsParallel().SelectMany(FindSurvivors).ToList();

        output.WriteLine($"{mutants.Count} faults, {mutants.Count - left.Count} detected; not detected:");
        left.ForEach(mutant => output.WriteLine($"{mutant}"));
        var known = AlertFiles.Text("tests/Exporter.Scenarios/Alerts/surviving-mutants.txt").Split('\n');
        Assert.Empty(left.Select(mutant => $"{mutant}").Except(known));

        List<Mutant> FindSurvivors(IGrouping<ShippedRule, Mutant> same)
        {
            // Only one alert depends on others: it yields to the pages that explain it.
            var isIndependent = same.Key is { IsAlert: true, Name: not "WritableSpaceCritical" };
            var needed = all.All.RemoveAll(rule => isIndependent && rule.IsAlert && rule != same.Key);
            var survivors = same.ToDictionary(mutant => mutant, mutant => Parse(needed.Replace(same.Key, mutant.Rule)));
            var incidents = Incidents.All.Where(incident =>
                same.Key.IsAlert
                    ? Matrix.Timeline(incident).Alerts.Append(incident.JustBelow).Contains(same.Key.Name)
                    : Regex.IsMatch(incident.Name, "retired|watches|gone|space|full|demo|restarts")
            );
            var shortest = incidents.OrderBy(incident => (incident.Also is null, incident.Length)).Take(40);
            foreach (
                var input in RuleCaseTests
                    .Inputs.Concat(shortest.Select(Matrix.Input))
                    .TakeWhile(_ => survivors.Count > 0)
            )
            {
                var right = $"{input.Evaluate(Parse(needed))}";
                survivors = survivors.Where(mutant => $"{input.Evaluate(mutant.Value)}" == right).ToDictionary();
            }
            return [.. survivors.Keys];
        }

        static AlertRules Parse(ImmutableArray<ShippedRule> rules) =>
            AlertRules.Parse(new PromtoolRules(rules).Text, "mutant");
    }

    /// <summary>For speed, the mutants run in the exporter's own evaluator, on series that the original rules recorded
    /// once per incident. PromtoolTests checks that this evaluator matches Prometheus.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void IncidentsDetectNearlyAllMutationsOfTheTickets()
    {
        // Set MUTATE=MemberDown,TermChurn to mutate only those rules in a local run.
        var only = Environment.GetEnvironmentVariable("MUTATE")?.Split(',');
        bool IsSelected(string rule) => only is null || only.Contains(rule);
        var mutants = PromtoolRules
            .Tickets.All.Where(rule => IsSelected(rule.Name))
            .SelectMany(Mutant.Of)
            .DistinctBy(mutant => $"{mutant}")
            .ToList();
        Assert.All(only ?? [], name => Assert.Contains(PromtoolRules.Tickets.All, rule => rule.Name == name));
        Assert.NotEmpty(mutants);
        var undetected = new ConcurrentDictionary<Faulty, bool>(
            mutants.Select(mutant => KeyValuePair.Create(new Faulty(mutant), true))
        );
        var incidents = Incidents
            .All.OrderBy(incident => OtherIncidents.Contains(incident.Name))
            .ThenBy(incident => incident.Length / incident.StepSeconds);

        Parallel.ForEach(
            Partitioner.Create(incidents, EnumerablePartitionerOptions.NoBuffering),
            new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
            incident =>
            {
                if (undetected.Keys.Where(fault => fault.IsTestedBy(incident)).ToList() is [_, ..] faults)
                {
                    RemoveDetected(Matrix.Input(incident), faults);
                }
            }
        );
        foreach (var input in RuleCaseTests.Inputs)
        {
            RemoveDetected(input, undetected.Keys);
        }

        var left = undetected.Keys.Select(fault => $"{fault.Mutant}").Order(StringComparer.Ordinal).ToList();
        output.WriteLine($"{mutants.Count} faults, {mutants.Count - left.Count} detected; not detected:");
        left.ForEach(output.WriteLine);

        Assert.True(mutants.Count > 200 || only is not null, "too few faults: the patterns no longer match the rules");
        Assert.True(mutants.Count - left.Count >= MinDetected * mutants.Count, "see the output");

        void RemoveDetected(InputSeries input, IEnumerable<Faulty> faults)
        {
            var right = input.Evaluate(Matrix.Tickets);
            var recorded = input.Recorded(Matrix.Tickets);
            foreach (var fault in faults)
            {
                if ($"{input.Evaluate(fault.Readers, recorded).Only(fault.Alerts)}" != $"{right.Only(fault.Alerts)}")
                {
                    undetected.TryRemove(fault, out _);
                }
            }
        }
    }

    /// <summary>A mutant, together with the rules that depend on the mutated rule.</summary>
    private sealed class Faulty
    {
        public Faulty(Mutant mutant)
        {
            Mutant = mutant;
            var alerts = mutant.Original.IsAlert
                ? [mutant.Original]
                : PromtoolRules.Tickets.Dependants(mutant.Original);
            Alerts = alerts.Select(alert => alert.Name).ToHashSet(StringComparer.Ordinal);
            Readers = AlertRules.Parse(
                PromtoolRules.Tickets.Downstream(mutant.Original, mutant.Rule).Text,
                $"{mutant}"
            );
        }

        public Mutant Mutant { get; }

        /// <summary>The names of the alerts that the mutation can affect.</summary>
        public HashSet<string> Alerts { get; }

        public AlertRules Readers { get; }

        /// <summary>True if the incident involves an affected alert, or is one of those that run against every
        /// mutant.</summary>
        public bool IsTestedBy(AlertIncident incident) =>
            OtherIncidents.Contains(incident.Name)
            || incident.Tickets.Any(Alerts.Contains)
            || (incident.JustBelow is { } alert && Alerts.Contains(alert));
    }
}
