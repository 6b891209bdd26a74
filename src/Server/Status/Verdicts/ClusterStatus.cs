using System.Text.Json.Serialization;
using Clustermgr.Analysis;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Paging;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Verdicts;

/// <summary>An immutable view of one cluster's analysis and alerts, so that readers never see a partial update. Metrics
/// are rendered per scrape, because most analyses are replaced before any scrape reads them.</summary>
[JsonConverter(typeof(NeverSerialized))]
internal sealed record ClusterStatus(ClusterAnalysis Analysis, RenderFault? Fault = null)
{
    private Lazy<ImmutableArray<Alert>>? _alerts;

    /// <summary>A copy links its alerts again, because it may have another analysis.</summary>
    private ClusterStatus(ClusterStatus original)
    {
        (Analysis, Fault, Evaluated, Tickets) = (
            original.Analysis,
            original.Fault,
            original.Evaluated,
            original.Tickets
        );
    }

    /// <summary>The result of the last evaluation of the alert rules; null before the first.</summary>
    public AlertList? Evaluated { get; init; }

    public ImmutableArray<Ticket> Tickets { get; init; } = [];

    public ClusterSnapshot Snapshot => Analysis.Snapshot;

    public ImmutableArray<Incident> Incidents => Analysis.Incidents;

    /// <summary>The pending and firing alerts, worst first. Empty until every member has been polled, because partial
    /// data would look like a failure.</summary>
    public ImmutableArray<Alert> Alerts => IsEvaluated ? (_alerts ??= new(() => Evaluated!.Link(Analysis))).Value : [];

    public ClusterVerdict Verdict => ClusterVerdict.FromStatus(this);

    /// <summary>The cluster's status as text, or a "not polled yet" message before the first evaluation.</summary>
    public Message VerdictMessage => IsEvaluated ? Verdict.Words : Messages.NotPolledYet;

    public string VerdictText => $"{VerdictMessage}";

    public AlertCounts Counts => AlertCounts.Of(Alerts.Select(alert => (alert.IsPage, alert.IsFiring)));

    /// <summary>Whether somebody is being woken for a fault that is not over, or clients are at risk.</summary>
    public bool IsCritical =>
        !IsOver
        && (
            Incidents is [{ IsUrgent: true }, ..]
            || (
                Alerts.Any(alert => alert is { IsPage: true, IsFiring: true, IsTestPage: false })
                && Incidents is not [{ IsOver: true }]
            )
        );

    /// <summary>Whether the cluster has recovered while its alerts are still firing.</summary>
    public bool IsOver =>
        Incidents.IsEmpty
        && Alerts.Where(alert => alert.IsFiring).ToList() is { Count: > 0 } firing
        && firing.TrueForAll(alert =>
            alert.FiredAt is not null
            && (
                alert.Condition is { } condition
                    ? Analysis.Diagnosis.GetState(condition) == ConditionState.No
                    : alert.Page is { State: PageState.Recovering or PageState.Resolved }
            )
        );

    public int Urgency => Counts.GetUrgency(Verdict.Kind, Incidents.FirstOrDefault()?.Impact, IsOver);

    public IEnumerable<Alert> GetPages(Incident incident) =>
        Alerts.Where(alert => alert.IsPage && alert.Incident == incident);

    private bool IsEvaluated => Snapshot.PolledOnce && Evaluated is not null;

    /// <summary>Ticket alerts that are hours from firing and belong to no incident. Views collapse them.</summary>
    public ImmutableArray<Alert> DistantTickets =>
        [
            .. Alerts.Where(alert =>
                !alert.IsPage && alert.IsLongPending(Snapshot.WallClockAt) && alert.Incident is null
            ),
        ];

    /// <param name="isPreview">True for a provisional result, which leaves the tickets as they are.</param>
    public ClusterStatus WithAlerts(AlertList alerts, bool isPreview) =>
        this with
        {
            Evaluated = alerts,
            Tickets = isPreview ? Tickets : Ticket.From(alerts, Tickets, Snapshot.At),
        };

    /// <summary>Summarizes tickets, as in "3 tickets pending, due in 23 h or more: TaskSwitchOff (…)".</summary>
    public Message DescribeDistant(ImmutableArray<Alert> tickets) =>
        UiMessages.DistantTickets(
            Message.ForCount(tickets.Length, "ticket", Pluralizer.Count(tickets.Length, "ticket")),
            Math.Round((tickets.Min(ticket => ticket.FiresAt)!.Value - Snapshot.WallClockAt).TotalHours),
            string.Join(
                ", ",
                tickets
                    .GroupBy(ticket => ticket.Name, ticket => ticket.Subject)
                    .Select(same =>
                        $"{same.Key} ({string.Join(", ", same)})".Replace(" ()", "", StringComparison.Ordinal)
                    )
            )
        );

    /// <summary>Returns an alert's text without the incident's title and remediation, which are shown
    /// separately.</summary>
    public string GetDetail(Alert alert)
    {
        if (
            alert.Condition is { } own
            && Analysis.FindOwnIncident(own) is { } incident
            && alert.IncidentTitle == incident.Title
        )
        {
            return Analysis.Diagnosis.Holding.FirstOrDefault(own.IsSameAs)?.Text ?? "";
        }
        return alert is { Page: { } page, Incident: not null }
            ? $"{PageText.Create(page, Analysis.Snapshot).Title}."
            : alert.Sentence;
    }
}
