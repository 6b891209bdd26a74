using ClustermgrExporter.Formatting;
using ClustermgrExporter.Metrics.Classic;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Rules;

/// <summary>The rules that only deliver the exporter's pages and tickets.</summary>
internal static class CompactRules
{
    /// <summary>Rules that only Prometheus needs.</summary>
    public static readonly ImmutableArray<string> NotEvaluated =
    [
        Ticket.AlertName,
        "cluster:clustermgr_retired:bool",
        "cubefs_cluster:clustermgr_watched:bool",
        "cubefs_cluster:clustermgr_unwatched:bool",
        "cubefs_cluster:clustermgr_unwatched:count",
    ];

    private static readonly string[] TicketSources = ["shared.yaml", "scheduler-down.yaml", "tickets.yaml"];

    /// <summary>The compact rules deliver tickets, but do not decide them. The exporter does, by these rules.</summary>
    public static string ReadTickets() => string.Concat(TicketSources.Select(file => EmbeddedFile.Read(file)));

    public static AlertRules ParseTickets(string text) => AlertRules.Parse(text, "tickets.yaml");

    /// <summary>Selects the rules that an exporter evaluates in addition to the compact ones.</summary>
    public static IEnumerable<Rule> SelectTickets(AlertRules tickets, List<Rule> compact, string severity) =>
        from rule in tickets.All
        where !compact.Exists(own => own.Name == rule.Name)
        where
            rule.IsAlert
                ? rule.Traits.IsDeliveredAsTicket(tickets.GetSeverity(rule.Severity))
                : !ClassicPages.IsOwnRecord(rule)
        select rule with
        {
            Labels = [.. rule.Labels.Select(label => label.Key == "severity" ? new(label.Key, severity) : label)],
        };
}
