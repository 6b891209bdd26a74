using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Tests.Support;

/// <summary>A set of rules that can be run with promtool.</summary>
internal sealed partial record PromtoolRules(ImmutableArray<ShippedRule> All)
{
    public static PromtoolRules Shipped { get; } = Parse(AlertFiles.Text(AlertFiles.Rules));

    /// <summary>The rules of the tickets, after the records of rules.yaml that they read.</summary>
    public static PromtoolRules Tickets { get; } =
        new([
            .. Shipped.With(Shipped.All.Where(rule => rule.Name.EndsWith(":ratio1d", StringComparison.Ordinal))).All,
            .. Parse(AlertFiles.TicketsText).All,
        ]);

    public IEnumerable<string> Alerts => All.Where(rule => rule.IsAlert).Select(rule => rule.Name);

    /// <summary>The exporter's metrics that the rules read.</summary>
    public IReadOnlySet<string> Metrics { get; } =
        All.SelectMany(rule => Metric().Matches(rule.Text))
            .Select(match => match.Value)
            .ToHashSet(StringComparer.Ordinal);

    /// <summary>The same rules without annotations. promtool renders annotations at every step, which takes a seventh
    /// of the run time. CoverageTests checks them separately.</summary>
    public PromtoolRules WithoutTexts =>
        new([
            .. All.Select(rule =>
                rule.Text.IndexOf("    annotations:", StringComparison.Ordinal) is var texts and > 0
                    ? rule with
                    {
                        Text = rule.Text[..texts],
                    }
                    : rule
            ),
        ]);

    public string Text => "groups:\n- name: all\n  rules:\n" + string.Concat(All.Select(rule => rule.Text));

    /// <summary>Returns the wanted rules together with the rules that they depend on.</summary>
    public PromtoolRules With(params IEnumerable<ShippedRule> wanted)
    {
        var needed = wanted.ToHashSet();
        // Dependencies come earlier in the file, so one pass in reverse order finds all of them.
        foreach (var rule in All.Reverse())
        {
            if (needed.Any(other => other.Reads(rule)))
            {
                needed.Add(rule);
            }
        }
        return new PromtoolRules([.. All.Where(needed.Contains)]);
    }

    /// <summary>Returns the other alerts that depend on a rule, directly or indirectly.</summary>
    public IEnumerable<ShippedRule> Dependants(ShippedRule record) =>
        All.Where(rule => rule.IsAlert && rule != record && With(rule).All.Contains(record));

    /// <summary>Replaces a rule, and returns the replacement, all rules that depend on it, and the alerts that those
    /// rules read. Recording rules get the suffix ":faulty", so that their series can be stored next to the original
    /// ones.</summary>
    public PromtoolRules Downstream(ShippedRule old, ShippedRule by)
    {
        var changed = new List<ShippedRule> { old };
        if (!old.IsAlert)
        {
            changed.AddRange(All.Where(rule => rule != old && !rule.IsAlert && With(rule).All.Contains(old)));
            changed.AddRange(Dependants(old));
        }
        var needed = changed.ToHashSet();
        needed.UnionWith(All.Where(rule => rule.IsAlert && changed.Any(other => other.Reads(rule))));
        var recordings = changed.Where(rule => !rule.IsAlert).Select(rule => Regex.Escape(rule.Name)).ToList();
        var names = new Regex($"(?<![A-Za-z0-9_:])({string.Join('|', recordings)})(?![A-Za-z0-9_:])");
        return new PromtoolRules([
            .. All.Where(needed.Contains)
                .Select(rule => rule == old ? by : rule)
                .Select(rule =>
                    recordings.Count == 0 ? rule : rule with { Text = names.Replace(rule.Text, "$1:faulty") }
                ),
        ]);
    }

    /// <summary>Runs promtool and returns the timeline of firing alerts.</summary>
    public async Task<AlertTimeline> PlayAsync(InputSeries input, CancellationToken ct, params IEnumerable<string> more)
    {
        var (_, output) = await WithoutTexts.TestAsync(input, ct, more);
        return AlertTimeline.Parse(output, input.Interval);
    }

    /// <summary>Runs promtool and returns its raw output, for checks of annotations or recorded values.</summary>
    public async Task<(int Exit, string Output)> TestAsync(
        InputSeries input,
        CancellationToken ct,
        params IEnumerable<string> more
    )
    {
        using var folder = new TempFolder();
        // Prometheus 3 excludes the start of a range. Shortening each range by a second gives the same result in an
        // older promtool, because all samples are at whole seconds.
        var text = Range().Replace(Text, range => $"[{GoDuration.ParseSeconds(range.Groups[1].Value) - 1}s]");
        var file = folder.Write("rules.yaml", text);
        return await ExternalTool.RunAsync(
            "promtool",
            ["test", "rules", folder.Write("test.yaml", input.TestFile(file, Metrics, more))],
            null,
            ct
        );
    }

    /// <summary>Writes out the YAML aliases of the annotations, so that each rule can be used alone.</summary>
    public static PromtoolRules Parse(string text) =>
        new([
            .. from YamlMappingNode list in AlertFiles.Parse(text).List("groups")
            from YamlMappingNode rule in list.List("rules")
            let isAlert = rule.Children.ContainsKey("alert")
            let body = Body().Match(text, text.LastIndexOf('\n', (int)rule.Start.Index) + 1).Value
            select isAlert
                ? new ShippedRule(rule.Text("alert")[AlertTimeline.Prefix.Length..], true, body + FormatTexts(rule))
                : new ShippedRule(rule.Text("record"), false, body),
        ]);

    private static string FormatTexts(YamlMappingNode alert)
    {
        if (!alert.Children.ContainsKey("annotations"))
        {
            return "";
        }
        var texts = alert.Map("annotations").Children.ToDictionary(text => $"{text.Key}", text => $"{text.Value}");
        return $"    annotations: {JsonSerializer.Serialize(texts)}\n";
    }

    [GeneratedRegex(@"\[([0-9]+[smhd])\]")]
    private static partial Regex Range();

    /// <summary>Matches a rule up to its annotations.</summary>
    [GeneratedRegex(@"  - .*\n(?:    (?!annotations:).*\n)*")]
    private static partial Regex Body();

    [GeneratedRegex("(?<![A-Za-z0-9_:])clustermgr_[a-z_]+(?![a-z_:])")]
    private static partial Regex Metric();
}
