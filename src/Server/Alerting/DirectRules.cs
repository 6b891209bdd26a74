using ClustermgrExporter.Web;

namespace ClustermgrExporter.Alerting;

/// <summary>Selects the shipped rules that the exporter evaluates itself.</summary>
internal static class DirectRules
{
    public static readonly HashSet<string> ExporterMetrics = new(
        ExporterSeries.All.Select(family => family.Name),
        StringComparer.Ordinal
    );

    /// <summary>Prefix of the names of all alerts.</summary>
    public const string Prefix = "Clustermgr";

    private const string Watchdog = "ClustermgrWatchdog";

    /// <summary>Value of the label cluster for alerts that are about no single cluster.</summary>
    public const string AllClusters = "all clusters";

    /// <summary>Alerts that only Prometheus can raise: that the exporter is gone, and how it is scraped.</summary>
    public static readonly ImmutableArray<string> NotSent =
    [
        "ClustermgrExporterAbsent",
        "ClustermgrShardMismatch",
        "ClustermgrLabelClash",
        "ClustermgrScrapeTooSlow",
    ];

    public const string ShippedFile = "clustermgr.rules.yaml";

    private static readonly Lazy<AlertRules> Shipped = new(() => AlertRules.Parse(ReadShippedText(), ShippedFile));

    /// <summary>The rules of the file that is built into this program.</summary>
    public static AlertRules LoadShipped() => Shipped.Value;

    /// <summary>The rules of a valid configuration.</summary>
    /// <param name="skipped">How many rules of a site's file cannot be evaluated here.</param>
    public static AlertRules Load(ExporterConfig config, out int skipped)
    {
        var problems = new ConfigProblems(config.Rules?.Path ?? "");
        var rules = config.Rules is { } site ? SiteRules.Parse(site.Text, problems) : LoadShipped();
        skipped = problems.ToResult(null).Warnings.Length;
        return rules.WithPageSeverities(config.PageSeverities);
    }

    public static string ReadShippedText() => Assets.ReadText(ShippedFile);

    /// <summary>The rules that are evaluated for each cluster, with its own series.</summary>
    public static AlertRules SelectClusterRules(AlertRules rules) =>
        rules.Where(rule => IsSent(rule) && !IsExporterRule(rule, rules.All) && !CountsSidecars(rule));

    /// <summary>Only Prometheus knows whether every voter has a sidecar.</summary>
    private static bool CountsSidecars(Rule rule) =>
        !rule.IsAlert && rule.Labels.Contains(new("condition", ConditionKind.VoterMismatch.Name));

    /// <summary>The rules that are evaluated once, with the exporter's own series.</summary>
    public static AlertRules SelectExporterRules(AlertRules rules) =>
        rules.Where(rule => IsSent(rule) && IsExporterRule(rule, rules.All));

    /// <summary>Whether it is the name of a built-in alert that the exporter evaluates.</summary>
    public static bool IsShippedAlert(string name) =>
        !NotSent.Contains(name) && LoadShipped().All.Any(rule => rule.IsAlert && rule.Name == name);

    public static bool IsWatchdog(Rule rule) => rule.Name == Watchdog;

    /// <summary>The cluster of a saved alert; "" for the exporter's own.</summary>
    public static string GetCluster(SavedAlert alert) =>
        alert.Labels.GetValueOrDefault("cluster", "") is var cluster && cluster == AllClusters
        || IsOnExporterSeries(alert.Labels.GetValueOrDefault("alertname", ""))
            ? ""
            : alert.Labels.GetValueOrDefault("cluster", "");

    private static bool IsSent(Rule rule) => !NotSent.Contains(rule.Name);

    /// <summary>Whether its result comes from the exporter's own series, itself or through recording rules. A rule
    /// about a cluster may read them too.</summary>
    public static bool IsExporterRule(Rule rule, IReadOnlyCollection<Rule> all)
    {
        var seen = new HashSet<Rule>();
        while (
            seen.Add(rule)
            && !rule.Metrics.IsEmpty
            && all.FirstOrDefault(other => !other.IsAlert && other.Name == rule.Metrics[0]) is { } source
        )
        {
            rule = source;
        }
        return rule.Metrics.IsEmpty
            ? rule.IsAlert
            : ExporterMetrics.Contains(rule.Metrics[0])
                || rule.Metrics[0].StartsWith("clustermgr_exporter_", StringComparison.Ordinal);
    }

    /// <summary>Whether it reads series of clusters although it is evaluated without them.</summary>
    /// <param name="missing">Series that are empty everywhere.</param>
    public static bool MixesSeries(Rule rule, IReadOnlyCollection<Rule> all, ImmutableArray<string> missing) =>
        IsExporterRule(rule, all)
        && !IsOnExporterSeries(rule.Name)
        && !rule
            .Metrics.Except(missing)
            .All(metric =>
                ExporterMetrics.Contains(metric)
                || all.Any(other => !other.IsAlert && other.Name == metric && IsExporterRule(other, all))
            );

    private static bool IsOnExporterSeries(string alert) =>
        alert
            is "ClustermgrClusterUnwatched"
                or "ClustermgrConfigNotLoaded"
                or "ClustermgrExporterImpaired"
                or "ClustermgrExporterCertificateExpires"
                or "ClustermgrRulesOutdated"
                or "ClustermgrExporterOutdated";
}
