using ClustermgrExporter.Polling;
using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Alerting;

/// <summary>The rules that only deliver the exporter's pages and tickets.</summary>
internal static class CompactRules
{
    public const string File = "clustermgr-compact.rules.yaml";
    public const string TicketAlert = "ClustermgrTicket";

    /// <summary>The series of other rules files from which the compact rules take over open pages.</summary>
    public const string ClassicVote = "cluster_page:clustermgr_page:min";

    /// <summary>Rules that only Prometheus needs.</summary>
    public static readonly ImmutableArray<string> NotEvaluated =
    [
        TicketAlert,
        "cluster:clustermgr_retired:bool",
        // A site may still have a rules file that records these under the label cluster.
        .. from level in (string[])["cubefs_cluster", "cluster"]
        from name in (string[])["watched:bool", "unwatched:bool", "unwatched:count"]
        select $"{level}:clustermgr_{name}",
    ];

    public static string ReadText() => EmbeddedFile.Read(File);

    /// <summary>The compact rules deliver tickets, but do not decide them. So an exporter that evaluates them also
    /// needs the built-in ticket rules.</summary>
    public static IEnumerable<Rule> AddTickets(List<Rule> compact, string severity) =>
        compact.Concat(
            from rule in DirectRules.LoadShipped().All
            where !compact.Exists(own => own.Name == rule.Name)
            where
                !rule.IsAlert
                || Ticket.IsDelivered(rule.ShortName, DirectRules.LoadShipped().GetSeverity(rule.Severity))
                    && !DirectRules.IsWatchdog(rule)
            select rule with
            {
                Labels = [.. rule.Labels.Select(label => label.Key == "severity" ? new(label.Key, severity) : label)],
            }
        );
}
