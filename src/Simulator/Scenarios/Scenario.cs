namespace ClustermgrSimulator.Scenarios;

/// <summary>One step of a scenario.</summary>
/// <param name="At">After the start of the simulation.</param>
/// <param name="Commands">Those of <see cref="SimulatorCommands"/>, with semicolons between them.</param>
/// <param name="Description">In words: "the leader is killed".</param>
/// <param name="IsRecovery">True when it undoes earlier steps.</param>
public sealed record ScenarioStep(TimeSpan At, string Commands, string Description, bool IsRecovery)
{
    /// <summary>What cannot be done is left out, so that a scenario goes on in a cluster that was broken
    /// otherwise.</summary>
    public void Apply(SimulatedCluster cluster)
    {
        foreach (var command in Commands.Split("; "))
        {
            SimulatorCommands.Execute(cluster, command);
        }
    }
}

/// <summary>A sequence of events in a cluster, which is healthy at first so that a viewer sees the difference. They
/// stand in scenarios.txt.</summary>
/// <param name="Description">One line.</param>
/// <param name="LookFor">What to look for in metrics and pages.</param>
/// <param name="Steps">In order of time.</param>
public sealed record Scenario(string Name, string Description, string LookFor, IReadOnlyList<ScenarioStep> Steps)
{
    /// <summary>The time after which the steps are repeated; null when the last state stays.</summary>
    public TimeSpan? RepeatEvery { get; init; }

    /// <summary>Minimum number of voters that it needs: no follower hangs in a cluster of one.</summary>
    public int MinVoters { get; init; } = 1;

    /// <summary>Changes the options of the cluster for this scenario.</summary>
    public Func<SimulatorOptions, SimulatorOptions> Configure { get; init; } = static options => options;

    /// <summary>All of them, in the order in which they are shown.</summary>
    public static IReadOnlyList<Scenario> All { get; } = [.. ReadText().Split("\n\n").Skip(1).Select(ParseText)];

    /// <exception cref="ArgumentException">There is none of that name; the message names the nearest.</exception>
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

    /// <summary>The scenario without the steps that undo others, and without repetition.</summary>
    public Scenario WithoutRecovery =>
        this with
        {
            Steps = [.. Steps.Where(step => !step.IsRecovery)],
            RepeatEvery = null,
        };

    /// <summary>Describes each step in a line, and the repetition in another.</summary>
    public IEnumerable<string> Describe() =>
        [
            .. Steps.Select(step => $"at {Format(step.At)} {step.Description}"),
            .. RepeatEvery is { } period ? [$"every {Format(period)} it begins again"] : Array.Empty<string>(),
        ];

    /// <summary>Starts the scenario; its times count from the start of the simulation.</summary>
    /// <param name="onStep">Called with each step as it happens; null for no callback.</param>
    public void Play(SimulatedCluster cluster, Action<ScenarioStep>? onStep = null) =>
        PlayFrom(TimeSpan.Zero, cluster, onStep);

    /// <param name="from">The age of the cluster from which its times count.</param>
    internal void PlayFrom(TimeSpan from, SimulatedCluster cluster, Action<ScenarioStep>? onStep = null)
    {
        foreach (var step in Steps)
        {
            cluster.Schedule(
                from + step.At,
                c =>
                {
                    step.Apply(c);
                    onStep?.Invoke(step);
                }
            );
        }
        if (RepeatEvery is { } period)
        {
            cluster.Schedule(from + period, c => PlayFrom(from + period, c, onStep));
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
