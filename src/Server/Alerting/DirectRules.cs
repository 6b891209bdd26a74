using Clustermgr.Analysis.Conditions;
using Clustermgr.Configuration;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.Telemetry;

namespace ClustermgrExporter.Alerting;

/// <summary>Loads the alert rules and selects those that the exporter evaluates without Prometheus.</summary>
internal static class DirectRules
{
    public static readonly HashSet<string> ExporterMetrics = new(
        ExporterSeries.All.Select(family => family.Name),
        StringComparer.Ordinal
    );

    public const string Prefix = "Clustermgr";

    private const string Watchdog = "ClustermgrWatchdog";

    /// <summary>The value of the cluster label on alerts that are not about a single cluster.</summary>
    public const string AllClusters = "all clusters";

    /// <summary>Alerts that only Prometheus can raise, because they are about scraping the exporter.</summary>
    public static readonly ImmutableArray<string> NotSent =
    [
        "ClustermgrExporterAbsent",
        "ClustermgrShardMismatch",
        "ClustermgrLabelClash",
        "ClustermgrNameClash",
        "ClustermgrScrapeTooSlow",
    ];

    public const string ShippedFile = "clustermgr.rules.yaml";

    private static readonly Lazy<AlertRules> Shipped = new(() => AlertRules.Parse(ReadShippedText(), ShippedFile));

    public static AlertRules LoadShipped() => Shipped.Value;

    /// <summary>Loads the rules file of a validated configuration, or the built-in rules if it names no file.</summary>
    /// <param name="skipped">The number of custom rules that the exporter cannot evaluate.</param>
    public static AlertRules Load(ExporterConfig config, out int skipped)
    {
        var problems = new ConfigProblems(config.Rules?.Path ?? "");
        var rules = config.Rules is { } site ? CustomRules.Parse(site.Text, problems) : LoadShipped();
        skipped = problems.ToResult(null).Warnings.Length;
        return rules with { PageSeverities = config.PageSeverities, AreBuiltIn = config.Rules is null };
    }

    public static string ReadShippedText() => EmbeddedFile.Read(ShippedFile);

    public static AlertRules SelectClusterRules(AlertRules rules) =>
        rules.Where(rule =>
            IsSent(rule) && !IsExporterRule(rule, rules.All) && !CountsSidecars(rule) && IsUsed(rule, rules.All)
        );

    /// <summary>False for a series that is recorded only for dashboards, which cannot query the exporter.</summary>
    private static bool IsUsed(Rule rule, ImmutableArray<Rule> all) =>
        rule.IsAlert || all.Any(other => other.MayRead(rule.Name));

    /// <summary>Whether the rule compares voters with sidecars; only Prometheus sees all sidecars.</summary>
    private static bool CountsSidecars(Rule rule) =>
        !rule.IsAlert && rule.Labels.Contains(new("condition", ConditionKind.VoterMismatch.Name));

    /// <summary>Selects the rules that are evaluated once, on the exporter's own series.</summary>
    public static AlertRules SelectExporterRules(AlertRules rules) =>
        rules.Where(rule => IsSent(rule) && IsExporterRule(rule, rules.All));

    /// <summary>Whether the name belongs to a built-in alert that the exporter evaluates itself.</summary>
    public static bool IsShippedAlert(string name) =>
        !NotSent.Contains(name) && LoadShipped().All.Any(rule => rule.IsAlert && rule.Name == name);

    public static bool IsWatchdog(Rule rule) => rule.Name == Watchdog;

    /// <summary>False for the alerts that only Alertmanager needs. Outage repeats its worst symptom.</summary>
    public static bool IsShown(Rule rule) => !IsWatchdog(rule) && rule.ShortName != "Outage";

    /// <summary>Returns the cluster of a saved alert, or an empty string for an alert about the exporter.</summary>
    public static string GetCluster(SavedAlert alert) =>
        alert.Labels.GetValueOrDefault("cluster", "") is var cluster and not AllClusters
        && !IsOnExporterSeries(alert.Labels.GetValueOrDefault("alertname", ""))
            ? cluster
            : "";

    private static bool IsSent(Rule rule) => !NotSent.Contains(rule.Name);

    /// <summary>Whether the rule is about the exporter: its first metric, followed through recording rules, is one of
    /// the exporter's own. Later metrics do not count, because rules about a cluster may read those too.</summary>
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

    /// <summary>Whether a rule about the exporter also reads cluster series, which its evaluator does not
    /// have.</summary>
    /// <param name="missing">Metrics to ignore because the exporter does not have them at all.</param>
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
