using Clustermgr.Configuration;
using ClustermgrExporter.Alerting;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>What a site's pages look like, and where Prometheus sends them.</summary>
/// <param name="Pages">The labels of each paging alert, except those of its cluster and subject.</param>
internal sealed record AlertSetup(List<Dictionary<string, string>> Pages, List<Uri> Alertmanagers, bool LinksToExporter)
{
    public static AlertSetup FromConfig(ExporterConfig config, AlertingConfig? alerting)
    {
        var external = alerting?.ExternalLabels ?? ImmutableSortedDictionary<string, string>.Empty;
        return new(
            [
                .. from rule in DirectRules.Load(config, out _).All
                where config.PageSeverities.Contains(rule.Severity)
                select GetLabels(rule.Name, rule.Labels.Concat(external)),
            ],
            [],
            !ReplacesLinks(external)
        );
    }

    public static Dictionary<string, string> GetLabels(
        string alert,
        IEnumerable<KeyValuePair<string, string>> labels
    ) => labels.Prepend(new("alertname", alert)).DistinctBy(label => label.Key).ToDictionary();

    public static bool ReplacesLinks(IReadOnlyDictionary<string, string> external) =>
        external.ContainsKey("docs_url") && external.ContainsKey("grafana_url");
}
