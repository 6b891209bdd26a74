using Clustermgr.Analysis.Conditions;
using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Rules;

/// <summary>Loads the alert rules and selects those that the exporter evaluates without Prometheus.</summary>
internal static class BuiltInRules
{
    public static readonly HashSet<string> ExporterMetrics = new(
        ExporterSeries.All.Select(family => family.Name),
        StringComparer.Ordinal
    );

    public const string Prefix = "Clustermgr";

    private const string Watchdog = "ClustermgrWatchdog";

    private static readonly Lazy<AlertRules> Shipped = new(() =>
        AlertRules.Parse(RuleProfile.Classic.ReadRules(), RuleProfile.Classic.File)
    );

    public static AlertRules LoadShipped() => Shipped.Value;

    /// <summary>Loads the rules of a validated configuration.</summary>
    public static AlertRules Load(ExporterConfig config)
    {
        var problems = new ConfigProblems(config.Rules?.Path ?? "");
        var areBuiltIn = config.Rules is null && config.RuleSettings == RuleSettings.Default;
        var rules = areBuiltIn
            ? LoadShipped() with
            {
                Profile = RuleProfile.Unnamed,
            }
            : CustomRules.Load(config, problems, new(""));

        var pages =
            from rule in rules.Profile == RuleProfile.Compact ? rules.All : []
            where Enum.TryParse<PageKind>(rule.ShortName, out _) && config.PageSeverities.Contains(rule.Severity)
            select new Alert(rule.ShortName, Severity.Page, "", "")
            {
                SeverityLabel = rule.Severity,
                Labels = rule
                    .Labels.ToImmutableSortedDictionary(StringComparer.Ordinal)
                    .SetItem("alertname", rule.Name),
            };
        return rules with { PageSeverities = config.PageSeverities, PagesWithoutFor = [.. pages] };
    }

    /// <summary>Selects the alerts about a cluster, and only the recording rules that they need.</summary>
    public static AlertRules SelectClusterRules(AlertRules rules)
    {
        var candidates = rules
            .All.Where(rule => IsSent(rule) && !IsExporterRule(rule, rules.All) && !CountsSidecars(rule))
            .ToList();
        var needed = candidates.FindAll(rule => rule.IsAlert);
        candidates.RemoveAll(rule => rule.IsAlert);
        for (var i = 0; i < needed.Count; i++)
        {
            var read = candidates.FindAll(record => needed[i].MayRead(record.Name));
            needed.AddRange(read);
            candidates.RemoveAll(read.Contains);
        }
        return rules.Where(needed.ToHashSet().Contains);
    }

    /// <summary>Whether the rule compares voters with sidecars; only Prometheus sees all sidecars.</summary>
    private static bool CountsSidecars(Rule rule) =>
        !rule.IsAlert && rule.Labels.Contains(new("condition", ConditionKind.VoterMismatch.Name));

    /// <summary>Selects the rules that are evaluated once, on the exporter's own series.</summary>
    public static AlertRules SelectExporterRules(AlertRules rules) =>
        rules.Where(rule => IsSent(rule) && IsExporterRule(rule, rules.All));

    /// <summary>Whether the name belongs to a built-in alert that the exporter evaluates itself.</summary>
    public static bool IsShippedAlert(string name) =>
        LoadShipped().All.Any(rule => rule.IsAlert && rule.Name == name && IsSent(rule));

    public static bool IsWatchdog(Rule rule) => rule.Name == Watchdog;

    private static bool IsSent(Rule rule) => !rule.Traits.NeedsPrometheus;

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
        && !rule.Traits.IsAboutExporter
        && !rule
            .Metrics.Except(missing)
            .All(metric =>
                ExporterMetrics.Contains(metric)
                || all.Any(other => !other.IsAlert && other.Name == metric && IsExporterRule(other, all))
            );
}
