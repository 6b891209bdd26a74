namespace ClustermgrExporter.RuleEngine;

/// <summary>The deployment-wide values that alert templates can use.</summary>
/// <param name="QuoteForShell">Quotes a label value for the annotation command.</param>
internal sealed record AlertTemplateGlobals(
    ImmutableSortedDictionary<string, string> ExternalLabels,
    Uri? Page,
    Func<string, string> QuoteForShell
);
