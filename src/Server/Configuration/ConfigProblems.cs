using Clustermgr.Configuration;

namespace ClustermgrExporter.Configuration;

/// <summary>Collects all errors and warnings of one configuration source, so they can be shown together.</summary>
/// <param name="source">The file name as the user gave it; empty for command-line flags.</param>
internal sealed class ConfigProblems(string source)
{
    private readonly List<(int Line, string Text)> _errors = [];
    private readonly List<(int Line, string Text)> _warnings = [];
    private readonly List<(int Line, string Text)> _pollingWarnings = [];
    private readonly List<ConfigProblems> _others = [];
    private readonly List<Action> _checks = [];

    public string Source => source;

    public bool HasErrors => _errors.Count > 0 || _others.Exists(other => other.HasErrors);

    /// <summary>Creates a collector for an included file. Its problems are listed after those of this file.</summary>
    public ConfigProblems ForFile(string file)
    {
        var other = new ConfigProblems(file);
        _others.Add(other);
        return other;
    }

    /// <summary>Registers a check that runs after the whole configuration has been read.</summary>
    public void CheckAtEnd(Action check) => _checks.Add(check);

    /// <param name="line">The 1-based line number, or 0 for the file as a whole.</param>
    /// <param name="message">The problem and how to fix it. Must never contain a secret.</param>
    public void Error(int line, string message) => _errors.Add((line, message));

    public void Warning(int line, string message) => _warnings.Add((line, message));

    /// <summary>Adds an error and a warning, each prefixed with the subject. Empty texts are skipped.</summary>
    public void Report(int line, string subject, string error, string warning = "")
    {
        if (error.Length > 0)
        {
            Error(line, $"{subject} {error}");
        }
        if (warning.Length > 0)
        {
            Warning(line, $"{subject} {warning}");
        }
    }

    /// <summary>Adds a warning that applies only to continuous polling, not to one-off commands.</summary>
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
