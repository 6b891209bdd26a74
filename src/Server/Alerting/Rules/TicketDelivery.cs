using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Rules;

/// <summary>Gives the exporter's tickets the labels that the rule ClustermgrTicket gives them in Prometheus.</summary>
/// <param name="Labels">The labels of that rule.</param>
/// <param name="Rules">The names of the rules that decide tickets.</param>
internal sealed record TicketDelivery(ImmutableArray<KeyValuePair<string, string>> Labels, HashSet<string> Rules)
{
    public static readonly TicketDelivery None = new([], []);

    public ImmutableSortedDictionary<string, string> GetLabels(ActiveAlert ticket, string subject) =>
        new Dictionary<string, string>(Labels)
        {
            ["alertname"] = Ticket.AlertName,
            ["cluster"] = ticket.Labels["cluster"],
            ["cubefs_cluster"] = ticket.Labels["cluster"],
            ["ticket"] = ticket.Rule.ShortName,
            ["subject"] = subject,
            ["host"] = ticket.Labels["host"],
            ["disk_id"] = ticket.Labels["disk_id"],
        }
            .Where(label => label.Value.Length > 0)
            .ToImmutableSortedDictionary(StringComparer.Ordinal);
}
