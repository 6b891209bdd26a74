namespace ClustermgrExporter.Configuration;

/// <summary>The result of reading a configuration. Errors and warnings are complete lines, sorted by
/// position.</summary>
/// <param name="Config">Null when there are errors.</param>
internal sealed record ConfigResult(
    ExporterConfig? Config,
    ImmutableArray<string> Errors,
    ImmutableArray<string> Warnings
)
{
    /// <summary>Those of <see cref="Warnings"/> that matter only to who polls again and again.</summary>
    public ImmutableArray<string> PollingWarnings { get; init; } = [];

    /// <summary>Why shipped alerts of the rules file cannot be evaluated; "" if all can. The exporter runs all the
    /// same: Prometheus needs its series.</summary>
    public string RulesFailure { get; init; } = "";

    /// <summary>Null if alerting is off.</summary>
    public AlertingConfig? Alerting { get; init; }

    /// <summary>The configuration with all clusters, which shows the owner of a member. Null if
    /// <paramref name="Config"/> has all clusters.</summary>
    public ExporterConfig? AllClusters { get; init; }

    /// <summary>Where the addresses come from: the file, and the flag or variable that names it.</summary>
    public string Origin { get; init; } = "";

    /// <summary>Loads the same settings again, with the then current secrets and certificates.</summary>
    public Func<ConfigResult>? Reload { get; init; }
}

/// <summary>Gathers every problem of one source, so that one run of the program shows them all.</summary>
/// <param name="source">The file as the user named it; "" for flags, whose messages name the flag themselves.</param>
internal sealed class ConfigProblems(string source)
{
    private readonly List<(int Line, string Text)> _errors = [];
    private readonly List<(int Line, string Text)> _warnings = [];
    private readonly List<(int Line, string Text)> _pollingWarnings = [];
    private readonly List<ConfigProblems> _others = [];
    private readonly List<Action> _checks = [];

    /// <summary>As the user named it.</summary>
    public string Source => source;

    public bool HasErrors => _errors.Count > 0 || _others.Exists(other => other.HasErrors);

    /// <summary>Collects the problems of a file that this one names; they are listed after those of this one.</summary>
    public ConfigProblems ForFile(string file)
    {
        var other = new ConfigProblems(file);
        _others.Add(other);
        return other;
    }

    /// <summary>Checks something once all is read.</summary>
    public void CheckAtEnd(Action check) => _checks.Add(check);

    /// <param name="line">From 1; 0 for the source as a whole.</param>
    /// <param name="message">What is wrong and what to do about it. Never holds a secret.</param>
    public void Error(int line, string message) => _errors.Add((line, message));

    /// <inheritdoc cref="Error"/>
    public void Warning(int line, string message) => _warnings.Add((line, message));

    /// <inheritdoc cref="ConfigResult.PollingWarnings"/>
    public void PollingWarning(int line, string message)
    {
        Warning(line, message);
        _pollingWarnings.Add((line, message));
    }

    public ConfigResult ToResult(ExporterConfig? config)
    {
        Finish();
        return new(HasErrors ? null : config, Errors, Warnings) { PollingWarnings = [.. Lines(_pollingWarnings)] };
    }

    public WebConfigResult ToWebResult(WebConfig? config)
    {
        Finish();
        return new(HasErrors ? null : config, Errors, Warnings);
    }

    private void Finish()
    {
        _checks.ForEach(check => check());
        _checks.Clear();
        _others.ForEach(other => other.Finish());
    }

    private ImmutableArray<string> Errors => [.. Lines(_errors), .. _others.SelectMany(other => other.Errors)];

    private ImmutableArray<string> Warnings => [.. Lines(_warnings), .. _others.SelectMany(other => other.Warnings)];

    private ImmutableArray<string> Lines(List<(int Line, string Text)> problems) =>
        [.. problems.OrderBy(problem => problem.Line).Select(problem => Prefix(problem.Line) + problem.Text)];

    private string Prefix(int line) =>
        (source, line) switch
        {
            ("", _) => "",
            (_, 0) => $"{source}: ",
            _ => $"{source}:{line}: ",
        };
}
