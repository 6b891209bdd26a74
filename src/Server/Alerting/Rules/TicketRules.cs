using Clustermgr.Analysis.Conditions;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Rules;

/// <summary>The rules by which the exporter decides the tickets. The rules for Prometheus only deliver them.</summary>
internal static class TicketRules
{
    /// <summary>Rules that only Prometheus needs.</summary>
    public static readonly ImmutableArray<string> NotEvaluated =
    [
        Ticket.AlertName,
        "cluster:clustermgr_retired:bool",
        "cubefs_cluster:clustermgr_watched:bool",
        "cubefs_cluster:clustermgr_unwatched:bool",
    ];

    private const string File = "tickets.yaml";

    /// <summary>Returns tickets.yaml, followed by a rule for each ticket that <see cref="ConditionKind"/>
    /// declares.</summary>
    public static string Read() => EmbeddedFile.Read(File) + string.Concat(ConditionKind.All.Select(Format));

    public static AlertRules Parse(string text) => AlertRules.Parse(text, File);

    /// <summary>Returns what the exporter evaluates: the rules for Prometheus, and the tickets.</summary>
    /// <param name="delivery">The rule of ClustermgrTicket. A site that has dropped it gets no tickets.</param>
    public static AlertRules Combine(List<Rule> own, Rule? delivery, AlertRules tickets)
    {
        if (delivery is null)
        {
            return new(own);
        }
        List<Rule> added =
        [
            .. from rule in tickets.All
            where !own.Exists(other => other.Name == rule.Name)
            select rule.IsAlert
                ? rule with
                {
                    Labels = [new("severity", delivery.Severity)],
                    HasExternalTexts = true,
                }
                : rule,
        ];
        return new([.. own, .. added]) { Tickets = new(delivery.Labels, [.. added.Select(rule => rule.Name)]) };
    }

    private static string Format(ConditionKind kind)
    {
        if (kind.Ticket is not { } ticket)
        {
            return "";
        }
        var holds = $"cluster:clustermgr_condition:best{{condition=\"{kind.Name}\"}}";
        var threshold = ticket.Seconds is { } seconds
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"\n    # The condition compares with {seconds} # threshold: seconds"
            )
            : "";
        return $"""

              - alert: {BuiltInRules.Prefix}{kind.ShortName}{threshold}
                expr: {(ticket.Bridges is { } range ? $"last_over_time({holds}[{range}])" : holds)} == 1
                for: {ticket.For}
                keep_firing_for: {ticket.KeepFiringFor}

            """;
    }
}
