namespace ClustermgrSimulator.Scenarios;

/// <param name="At">The time since the start of the simulation.</param>
/// <param name="Commands">The <see cref="SimulatorCommands"/> to run, separated by semicolons.</param>
public sealed record ScenarioStep(TimeSpan At, string Commands, string Description, bool IsRecovery);

/// <summary>A timed sequence of failures in a simulated cluster, defined in scenarios.txt. The cluster starts healthy,
/// so that the user sees the change.</summary>
/// <param name="LookFor">A hint on what to watch in the metrics and on the status page.</param>
public sealed record Scenario(string Name, string Description, string LookFor, IReadOnlyList<ScenarioStep> Steps)
{
    /// <summary>The period after which the steps repeat; null to play them once.</summary>
    public TimeSpan? RepeatEvery { get; init; }

    /// <summary>The minimum number of voters that the scenario needs, for example to have a follower.</summary>
    public int MinVoters { get; init; } = 1;

    public Func<SimulatorOptions, SimulatorOptions> Configure { get; init; } = static options => options;

    public static IReadOnlyList<Scenario> All { get; } = [.. ReadText().Split("\n\n").Skip(1).Select(ParseText)];

    /// <exception cref="ArgumentException">No scenario has this name. The message suggests the closest one.</exception>
    public static Scenario Parse(string name)
    {
        var names = All.Select(s => s.Name).ToList();
        if (All.FirstOrDefault(s => s.Name == name) is { } found)
        {
            return found;
        }
        var begins = names.FindAll(s => name.Length > 3 && s.StartsWith(name, StringComparison.Ordinal));
        var hint = (begins is [var only] ? only : NameSuggestion.Find(name, names)) is { } nearest
            ? $"did you mean {nearest}? There are"
            : "there are";
        throw new ArgumentException($"there is no scenario \"{name}\"; {hint}: {string.Join(", ", names)}");
    }

    public Scenario WithoutRecovery =>
        this with
        {
            Steps = [.. Steps.Where(step => !step.IsRecovery)],
            RepeatEvery = null,
        };

    public IEnumerable<string> Describe() =>
        [
            .. Steps.Select(step => $"at {Format(step.At)} {step.Description}"),
            .. RepeatEvery is { } period ? [$"every {Format(period)} it begins again"] : Array.Empty<string>(),
        ];

    /// <summary>Schedules the steps. Failed commands are ignored, so that a scenario continues in a cluster that the
    /// user has already broken.</summary>
    /// <param name="from">When the scenario starts, relative to the start of the simulation.</param>
    public void Play(SimulatedCluster cluster, Action<ScenarioStep>? onStep = null, TimeSpan from = default)
    {
        foreach (var step in Steps)
        {
            cluster.Schedule(from + step.At, c =>
            {
                foreach (var command in step.Commands.Split("; "))
                {
                    SimulatorCommands.Execute(c, command);
                }
                onStep?.Invoke(step);
            });
        }
        if (RepeatEvery is { } period)
        {
            cluster.Schedule(from + period, c => Play(c, onStep, from + period));
        }
    }

    private static string Format(TimeSpan time) => time.ToString(@"m\:ss", CultureInfo.InvariantCulture);

    private static string ReadText()
    {
        using var stream = typeof(Scenario).Assembly.GetManifestResourceStream("scenarios.txt")!;
        using var text = new StreamReader(stream);
        return text.ReadToEnd();
    }

    private static Scenario ParseText(string text)
    {
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var (name, description) = Cut(lines[0], ": ");
        var scenario = new Scenario(name, description, "", []);
        foreach (var line in lines[1..])
        {
            var (word, rest) = Cut(line.Trim(), " ");
            scenario = word switch
            {
                "see" => scenario with { LookFor = rest },
                "with" => rest.Split(' ').Aggregate(scenario, (changed, setting) => changed.With(setting)),
                _ => scenario with { Steps = [.. scenario.Steps, ParseStep(ParseSeconds(word), rest)] },
            };
        }
        return scenario;
    }

    private static ScenarioStep ParseStep(TimeSpan at, string text)
    {
        const string Undo = "undo ";
        var isRecovery = text.StartsWith(Undo, StringComparison.Ordinal);
        var (commands, description) = Cut(isRecovery ? text[Undo.Length..] : text, ": ");
        return new(at, commands, description, isRecovery);
    }

    private Scenario With(string setting)
    {
        var (name, value) = setting.Contains('=') ? Cut(setting, "=") : (setting, "");
        return name switch
        {
            "voters" => this with { MinVoters = int.Parse(value, CultureInfo.InvariantCulture) },
            "repeat" => this with { RepeatEvery = ParseSeconds(value) },
            "refresh" => Shaped(options => options with { RefreshInterval = ParseSeconds(value) }),
            "hosts" => Shaped(options =>
                options with
                {
                    BlobnodesPerIdc = int.Parse(value, CultureInfo.InvariantCulture),
                }
            ),
            "schedulers" => Shaped(options => options with { SchedulersRun = true }),
            "nothing" => Shaped(options =>
                options with
                {
                    BlobnodesPerIdc = 0,
                    Volumes = 0,
                    Switches = new Dictionary<string, string>(),
                    Services = [],
                    FirstIndex = 6,
                    WritesPerSecond = 0,
                }
            ),
            _ => throw new FormatException(setting),
        };

        Scenario Shaped(Func<SimulatorOptions, SimulatorOptions> shape) =>
            this with
            {
                Configure = options => shape(Configure(options)),
            };
    }

    private static TimeSpan ParseSeconds(string text) =>
        TimeSpan.FromSeconds(int.Parse(text, CultureInfo.InvariantCulture));

    private static (string Before, string After) Cut(string text, string at)
    {
        var parts = text.Split(at, 2);
        return (parts[0], parts[1]);
    }
}
