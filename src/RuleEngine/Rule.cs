using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.RuleEngine.Templates;

namespace ClustermgrExporter.RuleEngine;

/// <summary>A recording or alerting rule, as in Prometheus.</summary>
internal sealed record Rule(
    string Name,
    bool IsAlert,
    Expression Expression,
    TimeSpan For,
    TimeSpan KeepFiringFor,
    ImmutableArray<KeyValuePair<string, string>> Labels,
    ImmutableArray<KeyValuePair<string, AlertTemplate>> Annotations
)
{
    /// <summary>The severity label as written in the rule, with templates unexpanded; empty if there is none.</summary>
    public string Severity => Labels.FirstOrDefault(label => label.Key == "severity").Value ?? "";

    /// <summary>Whether the owner of the evaluator sets the texts of the alerts after each evaluation.</summary>
    public bool HasExternalTexts { get; init; }

    public ImmutableArray<KeyValuePair<string, AlertTemplate>> LabelTemplates { get; } =
    [
        .. Labels
            .Where(label => IsTemplate(label.Value))
            .Select(label => KeyValuePair.Create(label.Key, AlertTemplate.ParseOrReport(label.Value))),
    ];

    /// <summary>Whether an alert's name and labels match this rule. Several rules can share a name.</summary>
    public bool Matches(string name, Func<string, string?> label) =>
        IsAlert
        && Name == name
        && Labels.All(expected => IsTemplate(expected.Value) || (label(expected.Key) ?? "") == expected.Value);

    /// <summary>Whether the expression reads this metric, or a template may query it.</summary>
    public bool MayRead(string metric) =>
        Metrics.Contains(metric)
        || Annotations.Concat(LabelTemplates).Any(text => text.Value.Text.Contains(metric, StringComparison.Ordinal));

    public override int GetHashCode() => Expression.GetHashCode();

    public static bool IsTemplate(string value) => value.Contains("{{", StringComparison.Ordinal);

    /// <summary>The metrics that the expression reads, each with its lookback and whether older samples
    /// matter.</summary>
    public ImmutableArray<(string Metric, double LookbackSeconds, bool NeedsHistory)> Reads { get; } =
    [
        .. Expression
            .All()
            .SelectMany<Expression, (string, double, bool)>(part =>
                part switch
                {
                    RangeExpression range => [(range.Metric, range.LookbackSeconds, range.NeedsHistory)],
                    Selector selector => [(selector.Metric, selector.OffsetSeconds, selector.OffsetSeconds > 0)],
                    _ => [],
                }
            ),
    ];

    public double LookbackSeconds => Reads.Select(read => read.LookbackSeconds).DefaultIfEmpty().Max();

    public ImmutableArray<string> Metrics { get; } =
    [.. Expression.All().OfType<Selector>().Select(selector => selector.Metric).Distinct()];
}
