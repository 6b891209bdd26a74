namespace ClustermgrExporter.Alerting;

/// <summary>A fully anchored regular expression, as in Prometheus. Only syntax that means the same in Go and .NET is
/// accepted.</summary>
internal sealed partial class GoPattern
{
    private readonly Lazy<Regex> _pattern;

    /// <summary>The alternatives of a plain "a|b|c" pattern; null for other patterns. Most patterns are plain, and
    /// skipping the non-backtracking regex saves about 250 KB for each.</summary>
    private readonly string[]? _values;

    /// <exception cref="FormatException">The pattern is invalid, or may mean something else in .NET.</exception>
    public GoPattern(string pattern)
    {
        if (!CommonPattern().IsMatch(pattern))
        {
            throw new FormatException($"the pattern {pattern} uses syntax that the exporter does not support");
        }
        _pattern = new(() => new($@"\A(?:{pattern})\z", RegexOptions.NonBacktracking | RegexOptions.CultureInvariant));
        if (pattern.All(character => char.IsAsciiLetterOrDigit(character) || character is '_' or '-' or '|'))
        {
            _values = pattern.Split('|');
            return;
        }
        try
        {
            _ = _pattern.Value;
        }
        catch (ArgumentException e)
        {
            throw new FormatException($"{pattern} is not a valid regular expression: {e.Message}", e);
        }
    }

    public bool IsMatch(string value) => _values?.Contains(value) ?? _pattern.Value.IsMatch(value);

    /// <summary>Expands $1 and ${1} in the replacement; returns null if the value does not match.</summary>
    public string? Replace(string value, string replacement) =>
        _pattern.Value.Match(value) is { Success: true } match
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

    [GeneratedRegex(@"\$(?:\$|\{(?<name>[A-Za-z0-9_]+)\}|(?<name>[A-Za-z0-9_]+))")]
    private static partial Regex Reference();
}
