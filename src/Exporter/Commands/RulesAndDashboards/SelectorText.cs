namespace ClustermgrExporter.Commands.RulesAndDashboards;

/// <summary>Matchers that a site adds to every selector of the exporter's series, so that rules and dashboards see the
/// series of one job alone.</summary>
internal sealed partial class SelectorText(string plain)
{
    public IEnumerable<string> Labels => Label().Matches(plain).Select(label => label.Value).Distinct();

    /// <param name="texts">Matchers as in PromQL, with or without braces: job="cm",datacenter=~"eu.*". They add
    /// up, except that = replaces the = of an earlier text for the same label.</param>
    /// <param name="error">The error, which continues the flag's name.</param>
    public static SelectorText? Parse(IEnumerable<string> texts, out string error)
    {
        error = "";
        var all = new List<string>();
        foreach (var text in texts)
        {
            var inner = text.Trim() is ['{', .. var within, '}'] ? within : text.Trim();
            // Each match begins where the one before ends.
            var matchers = Matcher().Matches(inner).Select(matcher => matcher.Value).ToList();
            if (matchers.Count == 0 || matchers.Sum(one => one.Length) != inner.Length)
            {
                error =
                    $" is {Quoted.From(text)}; write matchers as in PromQL, their values without quotes, backslashes, "
                    + "braces, %, colons and number signs: --selector='job=\"clustermgr\"'";
                return null;
            }
            matchers = matchers.ConvertAll(one => one.Trim(' ', ','));
            all.RemoveAll(old =>
                Equality().Match(old) is { Success: true } label
                && matchers.Exists(one => Equality().Match(one).Value == label.Value)
            );
            all.AddRange(matchers);
        }
        return new SelectorText(string.Join(',', all));
    }

    /// <summary>Adds the matchers to each of the exporter's series in an expression. Series that rules record have a
    /// colon and are left out, since they are made of such series.</summary>
    /// <param name="quote">How a double quote is written where the expression stands: "\"", or "\\\"" inside a
    /// string.</param>
    public string AddTo(string expression, string quote = "\"")
    {
        var matchers = plain.Replace("\"", quote, StringComparison.Ordinal);
        return Series()
            .Replace(
                expression,
                series =>
                    !series.Groups["name"].Success ? series.Value
                    : series.Groups["brace"].Value.Length == 0 ? $"{series.Value}{{{matchers}}}"
                    : series.Groups["end"].Value.Length > 0 ? $"{series.Groups["name"].Value}{{{matchers}}}"
                    : $"{series.Groups["name"].Value}{{{matchers},"
            );
    }

    [GeneratedRegex("""(?<=^|,\s*)[a-zA-Z_][a-zA-Z0-9_]*(?=\s*[!=])""")]
    private static partial Regex Label();

    [GeneratedRegex("""^\w+(?=\s*=\s*")""")]
    private static partial Regex Equality();

    // A colon and a number sign could begin something else in YAML, a percent sign in printf.
    [GeneratedRegex("""\G\s*[a-zA-Z_][a-zA-Z0-9_]*\s*(=~|!~|!=|=)\s*"[^"\\'{}%:#\p{Cc}]*"\s*(,|$)""")]
    private static partial Regex Matcher();

    // The first alternative skips label values, in plain or in escaped quotes.
    [GeneratedRegex(
        """\\?"[^"]*"|(?<![a-zA-Z0-9_:])(?<name>(clustermgr|process|dotnet|http)_[a-z0-9_]+)"""
            + """(?![a-zA-Z0-9_:])(?<brace>\{(?<end>\})?)?"""
    )]
    private static partial Regex Series();
}
