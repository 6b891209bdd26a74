using Clustermgr.Formatting;

namespace ClustermgrExporter.Alerting.Rules.Editing;

/// <summary>Edits an alert rules file as text, so that comments and unchanged lines are preserved.</summary>
internal sealed partial class RuleFile(ImmutableList<RuleBlock> blocks)
{
    private ImmutableList<RuleBlock> _blocks = blocks;

    /// <summary>The alert names without the "Clustermgr" prefix, in file order.</summary>
    public IEnumerable<string> Alerts => _blocks.Select(block => block.Alert).OfType<string>();

    public override string ToString() => string.Concat(_blocks.Select(block => block.Text));

    /// <summary>Splits the text into blocks. Each rule or group header starts a block, which includes the comments
    /// directly above it.</summary>
    public static RuleFile Parse(string text) => new([.. BlockStart().Split(text).Select(RuleBlock.From)]);

    // Matches before the first of the comment lines above a rule or group header, or before the header itself.
    [GeneratedRegex(@"(?m)^(?<!^(?:  )?#.*\n)(?=(?:(?:  )?#.*\n)*(?:  - alert:|  - record:|- name:))")]
    private static partial Regex BlockStart();

    /// <summary>Finds an alert by its name, with or without the "Clustermgr" prefix.</summary>
    public string? Find(string alert) =>
        Alerts.FirstOrDefault(known => alert == known || alert == BuiltInRules.Prefix + known);

    public RuleBlock Get(string alert) => _blocks.Find(block => block.Alert == alert)!;

    public void Drop(string alert)
    {
        var gone = Get(alert);
        _blocks = _blocks.Remove(gone);
        foreach (var (alias, definition) in gone.Shared)
        {
            // The dropped rule defined a YAML anchor: move the definition to the first rule that uses its alias.
            if (_blocks.Find(block => block.Text.Contains(alias, StringComparison.Ordinal)) is { } next)
            {
                var at = next.Text.IndexOf(alias, StringComparison.Ordinal);
                var text = next.Text[..at] + definition + next.Text[(at + alias.Length)..];
                _blocks = _blocks.Replace(next, next with { Text = text });
            }
        }
    }

    public void Change(Func<RuleBlock, RuleBlock> change) => _blocks = [.. _blocks.Select(change)];

    public void Change(string alert, Func<RuleBlock, RuleBlock> change) =>
        Change(block => block.Alert == alert ? change(block) : block);
}

/// <summary>One rule with its comments, or the text between rules.</summary>
/// <param name="Alert">The alert's name without the "Clustermgr" prefix; null if the block is not an alert.</param>
internal sealed partial record RuleBlock(string? Alert, string Text)
{
    public static RuleBlock From(string text) =>
        new(Name().Match(text) is { Success: true } name ? name.Groups["name"].Value : null, text);

    /// <summary>The YAML anchors that this rule defines, each with its alias. Anchored mappings come first; anchors
    /// nested in them are replaced with aliases.</summary>
    public IEnumerable<(string Alias, string Definition)> Shared =>
        SharedMapping()
            .Matches(Text)
            .Select(map => ($": *{map.Groups["name"]}\n", SharedValue().Replace(map.Value, ": *${name}")))
            .Concat(SharedValue().Matches(Text).Select(value => ($": *{value.Groups["name"]}\n", $"{value.Value}\n")));

    /// <param name="key">Either "for" or "keep_firing_for".</param>
    public RuleBlock WithDuration(string key, string duration)
    {
        var line = $"    {key}: {duration}\n";
        if (FindLine(key) is { } old)
        {
            return this with { Text = Text[..old] + line + Text[(Text.IndexOf('\n', old) + 1)..] };
        }
        var before = (key == "for" ? FindLine("keep_firing_for") : null) ?? FindLine("labels");
        return this with { Text = Text.Insert(before ?? Text.Length, line) };
    }

    public TimeSpan? For =>
        FindLine("for") is { } start
            ? DurationText.ParseUnbounded(Text[(start + "    for: ".Length)..Text.IndexOf('\n', start)])
            : null;

    /// <summary>Returns the offset of the line that holds the YAML key, or null if the rule lacks the key.</summary>
    private int? FindLine(string key) =>
        Text.IndexOf($"\n    {key}: ", StringComparison.Ordinal) is var end and >= 0 ? end + 1 : null;

    public string Severity => SeverityLabel().Match(Text).Groups["severity"].Value;

    public RuleBlock WithSeverity(string severity) =>
        this with
        {
            Text = SeverityLabel().Replace(Text, label => $"{label.Groups["before"]}{severity}"),
        };

    /// <param name="url">{alert} is replaced with the lower-case alert name; without it, the name is appended as a
    /// fragment.</param>
    public RuleBlock WithRunbook(string url) =>
        this with
        {
            Text = Runbook()
                .Replace(Text, link =>
                    link.Groups["before"].Value
                    + (
                        url.Contains("{alert}", StringComparison.Ordinal)
                            ? url.Replace("{alert}", link.Groups["anchor"].Value, StringComparison.Ordinal)
                            : $"{url}#{link.Groups["anchor"].Value}"
                    )
                    + "'"
                ),
        };

    public RuleBlock WithDashboards(string url) =>
        this with
        {
            Text = Dashboard()
                .Replace(Text, link => $"{link.Groups["before"]}{url.TrimEnd('/')}{link.Groups["path"]}'"),
        };

    public RuleBlock WithThreshold(RuleThreshold threshold, string value) =>
        this with
        {
            Text = Regex.Replace(Text, $"[0-9.]+(?= # threshold: {threshold.Name}\n)", value),
        };

    public RuleBlock WithSelector(SelectorText selector)
    {
        // The expression is plain YAML, but queries in annotations are Go template strings and need escaped quotes.
        var annotations = Text.IndexOf("\n    annotations:", StringComparison.Ordinal);
        var rule = annotations < 0 ? Text : Text[..annotations];
        return this with
        {
            Text =
                Expression().Replace(rule, expression => selector.AddTo(expression.Value))
                + (
                    annotations < 0
                        ? ""
                        : TemplateQuery().Replace(Text[annotations..], query => selector.AddTo(query.Value, "\\\""))
                ),
        };
    }

    [GeneratedRegex("""^ {2}- alert: Clustermgr(?<name>\w+)$""", RegexOptions.Multiline)]
    private static partial Regex Name();

    [GeneratedRegex("""(?<before>^ {4}labels: \{ severity: )(?<severity>\w+)""", RegexOptions.Multiline)]
    private static partial Regex SeverityLabel();

    [GeneratedRegex("""(?<before>^ {6,}runbook_url: (?:&\w+ )?')[^']*#(?<anchor>[^']+)'$""", RegexOptions.Multiline)]
    private static partial Regex Runbook();

    [GeneratedRegex(""": &(?<name>\w+) ('([^']|'')*'|.*)$""", RegexOptions.Multiline)]
    private static partial Regex SharedValue();

    [GeneratedRegex(""": &(?<name>\w+)\n( {6}.*\n)+""")]
    private static partial Regex SharedMapping();

    [GeneratedRegex(
        """(?<before>^ {6,}dashboard_url: &\w+ ')[^']*?(?<path>/d/[^']*?)(\{\{ else \}\}[^']*)?'$""",
        RegexOptions.Multiline
    )]
    private static partial Regex Dashboard();

    [GeneratedRegex("""^ {4}expr:.*\n( {6}.*\n|\n)*""", RegexOptions.Multiline)]
    private static partial Regex Expression();

    /// <summary>Matches the PromQL string that a Go template passes to <c>query</c>, directly or through
    /// printf.</summary>
    [GeneratedRegex("""(?<=(query|:= printf)\s+")(\\.|[^"\\])*|(?<=printf\s+")(\\.|[^"\\])*(?="[^|}]*\| query)""")]
    private static partial Regex TemplateQuery();
}
