using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>What a site's pages look like, and where Prometheus sends them.</summary>
/// <param name="Pages">The labels of each paging alert, without its cluster, and with any subject.</param>
internal sealed record AlertSetup(List<Dictionary<string, string>> Pages, List<Uri> Alertmanagers, bool LinksToExporter)
{
    /// <summary>What the sender does to the labels of an alert.</summary>
    public ImmutableArray<AlertRelabeling> Relabelings { get; init; } = [];

    public List<Dictionary<string, string>> GetPages(string cluster) =>
        Pages.ConvertAll(page => new Dictionary<string, string>(page)
        {
            ["cluster"] = cluster,
            ["cubefs_cluster"] = cluster,
        });

    public static AlertSetup FromConfig(ExporterConfig config, AlertingConfig? alerting)
    {
        var external = alerting?.ExternalLabels ?? ImmutableSortedDictionary<string, string>.Empty;
        var rules = BuiltInRules.Load(config);
        return new(
            [
                .. from rule in rules.All
                where config.PageSeverities.Contains(rule.Severity)
                select GetLabels(
                    rule.Name,
                    rule.Labels.Concat(external.RemoveRange(AlertDispatcher.TemplateOnlyLabels))
                ),
            ],
            [],
            !ReplacesLinks(external)
        )
        {
            Relabelings = alerting?.Relabelings ?? [],
        };
    }

    /// <summary>Returns the labels that keep Alertmanager from merging the same page of two senders.</summary>
    public List<string> FindDifferentLabels(AlertSetup other, string cluster) =>
        [
            .. (
                from own in GetSent(cluster)
                join theirs in other.GetSent(cluster) on own.Name equals theirs.Name
                from label in own.Labels.Except(theirs.Labels).Concat(theirs.Labels.Except(own.Labels))
                select label.Key
            ).Distinct(),
        ];

    private IEnumerable<(string Name, ImmutableSortedDictionary<string, string> Labels)> GetSent(string cluster) =>
        from page in GetPages(cluster)
        let sent = AlertRelabeling.Apply(Relabelings, page)
        where sent is not null
        select (page["alertname"], sent);

    public static Dictionary<string, string> GetLabels(string alert, IEnumerable<KeyValuePair<string, string>> labels)
    {
        var shortName = alert.Replace(BuiltInRules.Prefix, "", StringComparison.Ordinal);
        var name = LabelNames.ToSnakeCase(shortName);
        KeyValuePair<string, string>[] ofSeries = shortName switch
        {
            nameof(PageKind.QuorumDown) or nameof(PageKind.MonitoringBlind) => [new("page", name)],
            _ when Enum.TryParse<PageKind>(shortName, out _) => [new("page", name), new("subject", "any subject")],
            _ => [],
        };
        return ofSeries.Prepend(new("alertname", alert)).Concat(labels).DistinctBy(label => label.Key).ToDictionary();
    }

    public static bool ReplacesLinks(IReadOnlyDictionary<string, string> external) =>
        external.ContainsKey("docs_url") && external.ContainsKey("grafana_url");
}
