namespace ClustermgrExporter.RuleEngine.Templates;

/// <param name="Query">Evaluates a PromQL expression at the time of the alert's evaluation.</param>
internal sealed record TemplateContext(
    IReadOnlyDictionary<string, string> Labels,
    IReadOnlyDictionary<string, string> ExternalLabels,
    double Value,
    Func<string, IReadOnlyList<QueryRow>> Query
)
{
    public string? Failure { get; set; }

    /// <summary>The value of $externalURL: the exporter's URL, or empty if it has none.</summary>
    public string ExternalUrl { get; init; } = "";
}
