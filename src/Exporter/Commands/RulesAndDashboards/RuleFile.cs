namespace ClustermgrExporter.Commands.RulesAndDashboards;

/// <summary>A file of alert rules as text, changed line by line: what is not changed stays as it is, comments
/// included.</summary>
internal sealed class RuleFile(ImmutableList<RuleBlock> blocks)
{
    private ImmutableList<RuleBlock> _blocks = blocks;

    /// <summary>Names of the alerts without their prefix, in the order of the file.</summary>
    public IEnumerable<string> Alerts => _blocks.Select(block => block.Alert).OfType<string>();

    public override string ToString() => string.Concat(_blocks.Select(block => block.Text));

    /// <summary>Splits a text into blocks. A rule or the head of a group starts a block, with the comments right before
    /// it that have the same indentation.</summary>
    public static RuleFile Parse(string text)
    {
        var blocks = ImmutableList.CreateBuilder<RuleBlock>();
        int began = 0,
            at = 0;
        int? comment = null;
        foreach (var line in text.Split('\n'))
        {
            if (IsHead(line))
            {
                var start = comment ?? at;
                blocks.Add(RuleBlock.From(text[began..start]));
                began = start;
            }
            comment = IsOwnComment(line) ? comment ?? at : null;
            at += line.Length + 1;
        }
        blocks.Add(RuleBlock.From(text[began..]));
        return new(blocks.ToImmutable());
    }

    private static bool IsHead(string line) =>
        line.StartsWith("  - alert:", StringComparison.Ordinal)
        || line.StartsWith("  - record:", StringComparison.Ordinal)
        || line.StartsWith("- name:", StringComparison.Ordinal);

    private static bool IsOwnComment(string line) =>
        line.StartsWith("  #", StringComparison.Ordinal) || line.StartsWith('#');

    /// <summary>Finds an alert by its name with or without the prefix; null when there is none.</summary>
    public string? Find(string alert) =>
        Alerts.FirstOrDefault(known => alert == known || alert == DirectRules.Prefix + known);

    /// <summary>How long the alert's rule must hold; null if it fires at once.</summary>
    public TimeSpan? GetFor(string alert) => _blocks.Find(block => block.Alert == alert)!.For;

    public void Drop(string alert)
    {
        var gone = _blocks.Find(block => block.Alert == alert)!;
        _blocks = _blocks.Remove(gone);
        foreach (var (alias, definition) in gone.Shared)
        {
            // The first of the others that share a value defines it now.
            if (_blocks.Find(block => block.Text.Contains(alias, StringComparison.Ordinal)) is { } next)
            {
                var at = next.Text.IndexOf(alias, StringComparison.Ordinal);
                // Below a merge key, the keys of a mapping are one level deeper.
                var value = next.Text[..at].EndsWith("<<", StringComparison.Ordinal)
                    ? definition.Replace("\n ", "\n   ", StringComparison.Ordinal)
                    : definition;
                var text = next.Text[..at] + value + next.Text[(at + alias.Length)..];
                _blocks = _blocks.Replace(next, next with { Text = text });
            }
        }
    }

    public void Change(Func<RuleBlock, RuleBlock> change) => _blocks = [.. _blocks.Select(change)];

    public void Change(string alert, Func<RuleBlock, RuleBlock> change) =>
        Change(block => block.Alert == alert ? change(block) : block);
}

/// <summary>One rule with its comments, or the text between rules.</summary>
/// <param name="Alert">Name of the alert without the prefix; null when the block is not an alert.</param>
internal sealed partial record RuleBlock(string? Alert, string Text)
{
    public static RuleBlock From(string text) =>
        new(Name().Match(text) is { Success: true } name ? name.Groups["name"].Value : null, text);

    /// <summary>The YAML anchors that this rule defines, with the alias by which other rules refer to each. A shared
    /// mapping comes first, and has aliases in place of the anchors inside it.</summary>
    public IEnumerable<(string Alias, string Definition)> Shared =>
        SharedMapping()
            .Matches(Text)
            .Select(map => ($": *{map.Groups["name"]}\n", SharedValue().Replace(map.Value, ": *${name}")))
            .Concat(SharedValue().Matches(Text).Select(value => ($": *{value.Groups["name"]}\n", $"{value.Value}\n")));

    /// <param name="key">for or keep_firing_for.</param>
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

    /// <summary>The start of the line of a key of the rule; null when it has none.</summary>
    private int? FindLine(string key) =>
        Text.IndexOf($"\n    {key}: ", StringComparison.Ordinal) is var end and >= 0 ? end + 1 : null;

    public string Severity => SeverityLabel().Match(Text).Groups["severity"].Value;

    public RuleBlock WithSeverity(string severity) =>
        this with
        {
            Text = SeverityLabel().Replace(Text, label => $"{label.Groups["before"]}{severity}"),
        };

    /// <summary>Changes the severity by which a query selects pages.</summary>
    public RuleBlock WithPageSeverity(string severity) =>
        this with
        {
            Text = Text.Replace("severity=~\"page|", $"severity=~\"{severity}|", StringComparison.Ordinal),
        };

    /// <summary>Changes the URL of its entry in the runbooks.</summary>
    /// <param name="url">May contain {alert} for the alert's name in lower case; otherwise the name becomes its
    /// fragment.</param>
    public RuleBlock WithRunbook(string url) =>
        this with
        {
            Text = Runbook()
                .Replace(
                    Text,
                    link =>
                        link.Groups["before"].Value
                        + (
                            url.Contains("{alert}", StringComparison.Ordinal)
                                ? url.Replace("{alert}", link.Groups["anchor"].Value, StringComparison.Ordinal)
                                : $"{url}#{link.Groups["anchor"].Value}"
                        )
                        + "'"
                ),
        };

    /// <param name="url">URL of Grafana.</param>
    public RuleBlock WithDashboards(string url) =>
        this with
        {
            Text = Dashboard()
                .Replace(Text, link => $"{link.Groups["before"]}{url.TrimEnd('/')}{link.Groups["path"]}'"),
        };

    /// <returns>Null when the text around the number does not occur exactly once.</returns>
    public RuleBlock? WithThreshold(RuleThreshold threshold, string value)
    {
        var number = $"(?<={Regex.Escape(threshold.Before)})[0-9.]+(?={Regex.Escape(threshold.After)})";
        return Regex.Count(Text, number) == 1 ? this with { Text = Regex.Replace(Text, number, value) } : null;
    }

    public RuleBlock WithSelector(SelectorText selector)
    {
        // The expression is plain text of YAML, but queries in annotations are strings of Go's templates, with escaped
        // quotes.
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

    [GeneratedRegex("""(?<before>^ {6,}runbook_url: (?:&\w+ )?').*#(?<anchor>.+)'$""", RegexOptions.Multiline)]
    private static partial Regex Runbook();

    [GeneratedRegex(""": &(?<name>\w+) .*$""", RegexOptions.Multiline)]
    private static partial Regex SharedValue();

    [GeneratedRegex(""": &(?<name>\w+)\n( {6}.*\n)+""")]
    private static partial Regex SharedMapping();

    [GeneratedRegex(
        """(?<before>^ {6,}dashboard_url: &\w+ ').*?(?<path>/d/[^']*?)(\{\{ else \}\}.*)?'$""",
        RegexOptions.Multiline
    )]
    private static partial Regex Dashboard();

    [GeneratedRegex("""^ {4}expr:.*\n( {6}.*\n|\n)*""", RegexOptions.Multiline)]
    private static partial Regex Expression();

    /// <summary>The text of a string that a template sends to query, directly or through printf.</summary>
    [GeneratedRegex("""(?<=query ")(\\.|[^"\\])*|(?<=printf ")(\\.|[^"\\])*(?="[^|}]*\| query)""")]
    private static partial Regex TemplateQuery();
}
