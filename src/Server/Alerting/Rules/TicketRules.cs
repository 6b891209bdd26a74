using Clustermgr.Analysis.Conditions;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;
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

    /// <summary>The rule of each ticket that a row of <see cref="ConditionKind"/> declares.</summary>
    private static readonly ImmutableArray<Rule> OfConditions =
    [
        .. ConditionKind.All.Where(kind => kind.Ticket is not null).Select(kind => CreateRule(kind, kind.Ticket!)),
    ];

    public static AlertRules Shipped => field ??= Load(Read());

    /// <summary>Returns tickets.yaml: the tickets that need numbers over time.</summary>
    public static string Read() => EmbeddedFile.Read(File);

    /// <summary>Returns the rules of all tickets.</summary>
    /// <param name="text">That of <see cref="Read"/>, with the site's thresholds.</param>
    public static AlertRules Load(string text) => new([.. AlertRules.Parse(text, File).All, .. OfConditions]);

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

    /// <summary>Builds the rule <c>best{condition="NAME"} == 1</c>. If the ticket bridges gaps, the series is read with
    /// last_over_time.</summary>
    private static Rule CreateRule(ConditionKind kind, TicketSettings ticket)
    {
        var condition = new Selector(
            "cluster:clustermgr_condition:best",
            [new("condition", name => name == kind.Name, kind.Name)],
            offset: 0
        );
        Expression state = ticket.Bridges is { } range
            ? new RangeExpression("last_over_time", condition, Parse(range).TotalSeconds)
            : condition;
        return new(
            BuiltInRules.Prefix + kind.ShortName,
            IsAlert: true,
            new BinaryExpression("==", state, new NumberExpression(1), Matching.AllLabels, returnsBool: false),
            Parse(ticket.For),
            Parse(ticket.KeepFiringFor),
            Labels: [],
            Annotations: []
        );

        static TimeSpan Parse(string duration) => DurationText.ParseUnbounded(duration)!.Value;
    }
}
