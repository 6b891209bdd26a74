using Clustermgr.Configuration;
using ClustermgrExporter.Formatting;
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

    public const string File = "clustermgr.rules.yaml";

    public const string PageSeverity = "critical",
        TicketSeverity = "warning";

    private const string Watchdog = "ClustermgrWatchdog";

    private static readonly Lazy<AlertRules> Shipped = new(() =>
    {
        var all = AlertRules.Parse(Read(), File).All;
        var rules = TicketRules.Combine(
            [.. all.Where(rule => !TicketRules.NotEvaluated.Contains(rule.Name))],
            all.Single(rule => rule.Name == Ticket.AlertName),
            TicketRules.Shipped
        );
        return MarkPages(rules, ExporterConfig.DefaultPageSeverities);
    });

    /// <summary>Returns the text of the rules for Prometheus.</summary>
    public static string Read() => EmbeddedFile.Read(File);

    /// <summary>Returns the rules of a configuration that says nothing about rules.</summary>
    public static AlertRules LoadShipped() => Shipped.Value;

    /// <summary>Loads the rules of a validated configuration.</summary>
    public static AlertRules Load(ExporterConfig config) =>
        MarkPages(
            config.Rules is null && config.RuleSettings == RuleSettings.Default
                ? LoadShipped()
                : CustomRules.Load(config, new(""), new("")),
            config.PageSeverities
        );

    private static AlertRules MarkPages(AlertRules rules, ImmutableArray<string> severities)
    {
        var pages =
            from rule in rules.All
            where Enum.TryParse<PageKind>(rule.ShortName, out _) && severities.Contains(rule.Severity)
            select new Alert(rule.ShortName, Severity.Page, "", "")
            {
                SeverityLabel = rule.Severity,
                Labels = rule
                    .Labels.ToImmutableSortedDictionary(StringComparer.Ordinal)
                    .SetItem("alertname", rule.Name),
            };
        return rules with { PageSeverities = severities, PagesWithoutFor = [.. pages] };
    }

    /// <summary>Selects the alerts about a cluster, and only the recording rules that they need.</summary>
    public static AlertRules SelectClusterRules(AlertRules rules)
    {
        var candidates = rules.All.Where(rule => !rule.NeedsPrometheus && !IsExporterRule(rule, rules.All)).ToList();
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

    /// <summary>Selects the rules that are evaluated once, on the exporter's own series.</summary>
    public static AlertRules SelectExporterRules(AlertRules rules) =>
        rules.Where(rule => !rule.NeedsPrometheus && IsExporterRule(rule, rules.All));

    /// <summary>Whether the name belongs to a built-in alert that the exporter evaluates itself.</summary>
    public static bool IsShippedAlert(string name) =>
        LoadShipped().All.Any(rule => rule.IsAlert && rule.Name == name && !rule.NeedsPrometheus);

    public static bool IsWatchdog(Rule rule) => rule.Name == Watchdog;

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
        && !rule
            .Metrics.Except(missing)
            .All(metric =>
                ExporterMetrics.Contains(metric)
                || all.Any(other => !other.IsAlert && other.Name == metric && IsExporterRule(other, all))
            );
}
