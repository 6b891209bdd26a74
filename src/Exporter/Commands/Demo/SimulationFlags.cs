using ClustermgrSimulator;
using ClustermgrSimulator.Scenarios;

namespace ClustermgrExporter.Commands.Demo;

internal sealed class SimulationFlags
{
    private const int MaxClusters = 1000;
    private const int MaxMembers = 9;

    private readonly Option<string[]> _scenario = new("--scenario") { HelpName = "NAME" };

    private readonly Option<string> _clusters = Flag.Text(
        "--clusters=N",
        "Number of clusters (default: one for each scenario)."
    );

    private readonly Option<string> _members = Flag.Text("--members=N", "Members of each cluster (default: 3).");

    private readonly Option<string> _seed = Flag.Text("--seed=N", "The same seed gives the same events (default: 1).");

    public SimulationFlags(bool severalClusters)
    {
        _scenario.Description =
            $"The incident (default: healthy): {string.Join(", ", Scenario.All.Select(scenario => scenario.Name))}. "
            + $"{(severalClusters ? "Repeat it for more clusters. " : "")}Example: --scenario=leader-lost";
        _scenario.CompletionSources.Add([.. Scenario.All.Select(scenario => scenario.Name)]);
        All = severalClusters ? [_scenario, _clusters, _members, _seed] : [_scenario, _members, _seed];
    }

    public ImmutableArray<Option> All { get; }

    /// <summary>Returns the scenario and options of each cluster. The result is unusable if an error was
    /// added.</summary>
    public IReadOnlyList<(Scenario Scenario, SimulatorOptions Options)> Read(FlagValues values)
    {
        var errors = values.Errors;
        var given = values.Texts(_scenario);
        var scenarios = given.Select(name => ParseScenario(name.Text, $"{name.Origin}: ", errors)).ToList();
        var wanted = All.Contains(_clusters) ? values.Number(_clusters, 1, MaxClusters) : null;
        var clusters = wanted ?? Math.Max(1, scenarios.Count);
        var members = values.Number(_members, 1, MaxMembers) ?? 3;
        var seed = values.Number(_seed, 0, int.MaxValue) ?? 1;
        foreach (var (name, scenario) in given.Zip(scenarios))
        {
            if (scenario is not null && members < scenario.MinVoters)
            {
                errors.Add($"{name.Origin}={name.Text} needs {_members.Name}={scenario.MinVoters} or more");
            }
        }
        if (clusters < scenarios.Count)
        {
            errors.Add(
                $"--clusters={clusters} is fewer than the {scenarios.Count} scenarios; leave it out, or a scenario"
            );
        }
        return
        [
            .. Enumerable
                .Range(0, clusters)
                .Select(i =>
                {
                    var scenario = scenarios.ElementAtOrDefault(i) ?? Scenario.Parse("healthy");
                    return (scenario, CreateOptions(scenario, i + 1, members, seed + i));
                }),
        ];
    }

    public static SimulatorOptions CreateOptions(Scenario scenario, int id = 1, int members = 3, int seed = 1) =>
        scenario.Configure(
            new SimulatorOptions
            {
                Seed = (ulong)seed,
                ClusterId = (uint)id,
                Members = members,
                RefreshInterval = TimeSpan.FromSeconds(10), // clustermgr's default of 5 min is too slow for a demo
                SchedulersRun = true,
                Timings = new Timings { Latency = Delay.Between(0.001, 0.012) },
            }
        );

    /// <summary>Adds an error and returns null if no scenario has this name.</summary>
    public static Scenario? ParseScenario(string name, string origin, List<string> errors)
    {
        try
        {
            return Scenario.Parse(name);
        }
        catch (ArgumentException e)
        {
            errors.Add(origin + e.Message);
            return null;
        }
    }
}
