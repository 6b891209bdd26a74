using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Alerting.Evaluation;

internal static class SiteGlobals
{
    public const string DocsUrl = "docs_url";

    /// <summary>Uses the configured external labels, plus docs_url if the exporter serves web pages.</summary>
    public static AlertTemplateGlobals Create(AlertingConfig? config, Uri? page)
    {
        var labels = config?.ExternalLabels ?? ImmutableSortedDictionary<string, string>.Empty;
        return new(
            page is null || labels.ContainsKey(DocsUrl) ? labels : labels.Add(DocsUrl, page.AbsoluteUri.TrimEnd('/')),
            page,
            ShellText.Quote
        );
    }
}
