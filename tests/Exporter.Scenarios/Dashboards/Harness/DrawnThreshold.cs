using Clustermgr.Formatting;

namespace ClustermgrExporter.Scenarios.Dashboards;

/// <summary>A colour threshold in a panel, and the alert rule that it mirrors.</summary>
/// <param name="Panel">The panel's title, or "title/column" for a table column.</param>
/// <param name="At">The value at which the colour changes.</param>
/// <param name="Alert">The alert name without the "Clustermgr" prefix.</param>
/// <param name="Words">A fragment of the rule's expression. Must end with a comparison to a number, unless
/// <paramref name="ReadsAs"/> gives an equivalent comparison.</param>
internal sealed partial record DrawnThreshold(
    string Panel,
    double At,
    string Alert,
    string Words,
    string? ReadsAs = null
)
{
    /// <summary>A threshold of a page that the analysis decides. The rule only delivers that page.</summary>
    /// <param name="comparison">The comparison by which the analysis finds the trigger's fault.</param>
    public DrawnThreshold(string panel, double at, PageKind page, PageTrigger trigger, string comparison)
        : this(panel, at, $"{page}", $"page=\"{LabelNames.ToLabel(page)}\"", $"{trigger.Key}: {comparison}") { }

    /// <summary>True for durations and ratios, where "> N" changes colour at N. For counts, it changes at N +
    /// 1.</summary>
    public bool Continuous { get; init; }

    /// <summary>Returns the value at which the colour should change, derived from the rule's comparison.</summary>
    public double ByRule()
    {
        var read = Comparison().Match(ReadsAs ?? Words);
        if (!read.Success)
        {
            throw new FormatException($"{Alert}: no comparison with a number at the end of: {ReadsAs ?? Words}");
        }
        var number = read.Groups[2]
            .Value.Split('*')
            .Aggregate(1.0, (product, factor) => product * double.Parse(factor, CultureInfo.InvariantCulture));
        return (read.Groups[1].Value, Continuous) switch
        {
            (">=" or "<", _) or (">", true) => number,
            _ => number + 1, // for "> 0", "<= 0" and "== 0", the colour changes at 1
        };
    }

    /// <summary>True if the rule fires above the threshold, false if it fires below.</summary>
    public bool BadAbove => Comparison().Match(ReadsAs ?? Words).Groups[1].Value.StartsWith('>');

    /// <summary>True if the rule's expression still contains <see cref="Words"/>.</summary>
    public bool IsInRule() =>
        Spaces().Replace(Regex.Replace(Rule.Text("expr"), "#.*", ""), " ").Contains(Words, StringComparison.Ordinal);

    /// <summary>Red for pages, yellow for tickets.</summary>
    public string Colour => Matrix.PageNames.Contains(Alert) ? "red" : "yellow";

    private YamlDotNet.RepresentationModel.YamlMappingNode Rule =>
        AlertFiles.Alerts.Single(alert => alert.Text("alert") == AlertTimeline.Prefix + Alert);

    [GeneratedRegex(@"(>=|<=|==|>|<) ([\d.]+(?: \* \d+)*)$")]
    private static partial Regex Comparison();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();
}
