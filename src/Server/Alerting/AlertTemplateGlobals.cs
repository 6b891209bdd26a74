using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Alerting;

/// <summary>The deployment-wide values that alert templates can use.</summary>
/// <param name="ExternalLabels">The configured external labels, plus docs_url if the exporter serves pages.</param>
internal sealed record AlertTemplateGlobals(ImmutableSortedDictionary<string, string> ExternalLabels, Uri? Page)
{
    private const string DocsUrl = "docs_url";

    public static readonly AlertTemplateGlobals None = new(ImmutableSortedDictionary.Create<string, string>(), null);

    public static AlertTemplateGlobals Create(AlertingConfig? config, Uri? page)
    {
        var labels = config?.ExternalLabels ?? None.ExternalLabels;
        return new(
            page is null || labels.ContainsKey(DocsUrl) ? labels : labels.Add(DocsUrl, page.AbsoluteUri.TrimEnd('/')),
            page
        );
    }
}
