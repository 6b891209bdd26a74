using Clustermgr.Formatting;

namespace ClustermgrExporter.Alerting.Rules.Editing;

/// <summary>Label matchers from --selector. They are added to every selector of the exporter's series, to restrict
/// rules and dashboards to one job, for example.</summary>
internal sealed partial class SelectorText(string plain)
{
    public IEnumerable<string> Labels => Label().Matches(plain).Select(label => label.Value).Distinct();

    /// <param name="texts">PromQL matchers, with or without braces. All apply, except that a later equality matcher
    /// replaces an earlier one for the same label.</param>
    public static SelectorText? Parse(IEnumerable<string> texts, List<string> errors)
    {
        var all = new List<string>();
        foreach (var text in texts)
        {
            var inner = text.Trim() is ['{', .. var within, '}'] ? within : text.Trim();
            // The matches are contiguous (\G), so their lengths add up to the whole text only if all of it is valid.
            var matchers = Matcher().Matches(inner).Select(matcher => matcher.Value).ToList();
            if (matchers.Count == 0 || matchers.Sum(matcher => matcher.Length) != inner.Length)
            {
                errors.Add(
                    $"--selector is {Quoted.From(text)}; write matchers as in PromQL, their values without quotes, "
                        + "backslashes, braces, %, colons and number signs: --selector='job=\"clustermgr\"'"
                );
                return null;
            }
            matchers = matchers.ConvertAll(matcher => matcher.Trim(' ', ','));
            all.RemoveAll(old =>
                Equality().Match(old) is { Success: true } label
                && matchers.Exists(matcher => Equality().Match(matcher).Value == label.Value)
            );
            all.AddRange(matchers);
        }
        return new SelectorText(string.Join(',', all));
    }

    /// <summary>Adds the matchers to each of the exporter's series in an expression. Recorded series (names with a
    /// colon) are skipped, because their inputs are already filtered.</summary>
    /// <param name="quote">The spelling of a double quote in the expression: plain, or escaped inside a string.</param>
    public string AddTo(string expression, string quote = "\"")
    {
        var matchers = plain.Replace("\"", quote, StringComparison.Ordinal);
        return Series()
            .Replace(expression, series => !series.Groups["name"].Success ? series.Value
                : series.Groups["brace"].Value.Length == 0 ? $"{series.Value}{{{matchers}}}"
                : series.Groups["end"].Value.Length > 0 ? $"{series.Groups["name"].Value}{{{matchers}}}"
                : $"{series.Groups["name"].Value}{{{matchers},");
    }

    [GeneratedRegex("""(?<=^|,\s*)[a-zA-Z_][a-zA-Z0-9_]*(?=\s*[!=])""")]
    private static partial Regex Label();

    [GeneratedRegex("""^\w+(?=\s*=\s*")""")]
    private static partial Regex Equality();

    // Values must not contain ':' or '#', which are special in YAML, or '%', which is special in printf.
    [GeneratedRegex("""\G\s*[a-zA-Z_][a-zA-Z0-9_]*\s*(=~|!~|!=|=)\s*"[^"\\'{}%:#\p{Cc}]*"\s*(,|$)""")]
    private static partial Regex Matcher();

    // The first alternative consumes quoted label values, so that metric names inside them are not matched.
    [GeneratedRegex(
        """\\?"[^"]*"|(?<![a-zA-Z0-9_:])(?<name>(clustermgr|process|dotnet|http)_[a-z0-9_]+)"""
            + """(?![a-zA-Z0-9_:])(?<brace>\{(?<end>\})?)?"""
    )]
    private static partial Regex Series();
}
