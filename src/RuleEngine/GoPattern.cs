namespace ClustermgrExporter.RuleEngine;

/// <summary>A fully anchored regular expression, as in Prometheus. Only syntax that means the same in Go and .NET is
/// accepted.</summary>
internal sealed partial class GoPattern
{
    private const int MaxBacktrackingChoices = 4;

    private readonly Regex _pattern;

    /// <exception cref="FormatException">The pattern is invalid, or may mean something else in .NET.</exception>
    public GoPattern(string pattern)
    {
        if (!CommonPattern().IsMatch(pattern))
        {
            throw new FormatException($"the pattern {pattern} uses syntax that the exporter does not support");
        }
        try
        {
            _pattern = new($@"\A(?:{pattern})\z", ChooseOptions(pattern));
        }
        catch (ArgumentException e)
        {
            throw new FormatException($"{pattern} is not a valid regular expression: {e.Message}", e);
        }
    }

    /// <summary>Go matches in linear time. The linear engine of .NET takes about 250 KB for each pattern, so simple
    /// patterns, which cannot backtrack exponentially, do without it.</summary>
    private static RegexOptions ChooseOptions(string pattern) =>
        RepeatedGroup().IsMatch(pattern) || pattern.Count("*+?{(".Contains) > MaxBacktrackingChoices
            ? RegexOptions.CultureInvariant | RegexOptions.NonBacktracking
            : RegexOptions.CultureInvariant;

    public bool IsMatch(string value) => _pattern.IsMatch(value);

    /// <summary>Expands $1 and ${1} in the replacement; returns null if the value does not match.</summary>
    public string? Replace(string value, string replacement) =>
        _pattern.Match(value) is { Success: true } match
            ? Reference()
                .Replace(replacement, name => name.Value == "$$" ? "$" : match.Groups[name.Groups["name"].Value].Value)
            : null;

    /// <summary>The accepted syntax: letters, digits, punctuation, groups, simple classes and repetitions. Escapes such
    /// as \d are rejected, because in .NET they also match non-ASCII characters.</summary>
    [GeneratedRegex(
        @"\A(?:[A-Za-z0-9_ /:,;@%&=~#""'<>!.*+|)-]|\((?:\?:)?|(?<!\()\?|\\[.*+?|()\[\]{}\\^$/-]"
            + @"|\[\^?[A-Za-z0-9_ ./:-]+\]|\{[0-9]+(?:,[0-9]*)?\})*\z"
    )]
    private static partial Regex CommonPattern();

    [GeneratedRegex(@"\)[*+{]")]
    private static partial Regex RepeatedGroup();

    [GeneratedRegex(@"\$(?:\$|\{(?<name>[A-Za-z0-9_]+)\}|(?<name>[A-Za-z0-9_]+))")]
    private static partial Regex Reference();
}
