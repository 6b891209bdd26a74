using System.Text.Json.Serialization;
using Clustermgr.Analysis;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Paging;
using Clustermgr.Formatting;
using Clustermgr.Sources;

namespace ClustermgrExporter.Polling;

/// <summary>An immutable view of one cluster's analysis and alerts, so that readers never see a partial update. Metrics
/// are rendered per scrape, because most analyses are replaced before any scrape reads them.</summary>
[JsonConverter(typeof(NeverSerialized))]
internal sealed record ClusterStatus(ClusterAnalysis Analysis, RenderFault? Fault = null)
{
    /// <summary>The result of the last evaluation of the alert rules; null before the first.</summary>
    public AlertList? Evaluated { get; init; }

    public ImmutableArray<Ticket> Tickets { get; init; } = [];

    public ClusterSnapshot Snapshot => Analysis.Snapshot;

    public ImmutableArray<Incident> Incidents => Analysis.Incidents;

    /// <summary>The pending and firing alerts, worst first. Empty until every member has been polled, because partial
    /// data would look like a failure.</summary>
    public ImmutableArray<Alert> Alerts => IsEvaluated ? Evaluated!.Alerts : [];

    public ClusterVerdict Verdict => ClusterVerdict.FromStatus(this);

    /// <summary>The cluster's status as text, or a "not polled yet" message before the first evaluation.</summary>
    public Message VerdictMessage => IsEvaluated ? Verdict.Words : Messages.NotPolledYet;

    public string VerdictText => $"{VerdictMessage}";

    public int Pages => Alerts.Count(alert => alert.Severity == Severity.Page);

    public int FiringPages => Alerts.Count(alert => alert is { Severity: Severity.Page, FiresAt: null });

    /// <summary>Whether somebody is being woken. Without a rules file, the exporter's pages stand in for the built-in
    /// alerts, except for those that compare samples over time.</summary>
    public bool IsPaging =>
        Evaluated is { AreRulesBuiltIn: true }
            ? !Analysis.Paging.Open.IsEmpty
                || Alerts.Any(alert =>
                    alert
                        is {
                            FiresAt: null,
                            Name: "WritableSpaceCritical" or "CommitWentBack" or "BlobsLost" or "TestPage"
                        }
                )
            : FiringPages > 0;

    /// <summary>Whether the cluster has recovered while its alerts are still firing.</summary>
    public bool IsOver =>
        Incidents.IsEmpty
        && Alerts.Where(alert => alert.FiresAt is null).ToList() is { Count: > 0 } firing
        && firing.TrueForAll(alert =>
            alert.FiredAt is not null
            && (
                alert.FindCondition(Analysis) is { } condition
                    ? Analysis.Diagnosis.GetState(condition) == ConditionState.No
                    : FindPage(alert) is { State: PageState.Recovering or PageState.Resolved }
            )
        );

    /// <summary>A sort key that ranks clusters by impact, then by the number of alerts; 0 if healthy. A cluster whose
    /// state is unknown ranks as if its clients were at risk.</summary>
    public int Urgency
    {
        get
        {
            var verdict = Verdict.Kind;
            if (verdict == VerdictKind.Healthy)
            {
                return 0;
            }
            var impact =
                Incidents is [var worst, ..] ? worst.Impact
                : verdict == VerdictKind.Unknown ? Impact.ClientsSoon
                : Impact.None;
            if (impact == Impact.None && Pages > 0 && !IsOver)
            {
                impact = Impact.LessRedundancy;
            }
            return GetUrgency(impact) + (10 * FiringPages) + Alerts.Length + Incidents.Length;
        }
    }

    private bool IsEvaluated => Snapshot.PolledOnce && Evaluated is not null;

    public static int GetUrgency(Impact impact) => 1000 * (1 + (int)Impact.None - (int)impact);

    /// <summary>Ticket alerts that are hours from firing and belong to no incident. Views collapse them.</summary>
    public ImmutableArray<Alert> DistantTickets =>
        [
            .. Alerts.Where(alert =>
                alert.Severity == Severity.Ticket
                && alert.IsLongPending(Snapshot.WallClockAt)
                && FindIncident(alert) is null
            ),
        ];

    /// <summary>Summarizes tickets, as in "3 tickets pending, the first fires in 23 h: TaskSwitchOff (…)".</summary>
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

    /// <summary>Finds the incident of an alert, by its condition or by its page.</summary>
    public Incident? FindIncident(Alert alert) =>
        Analysis.FindIncident(alert.FindCondition(Analysis))
        ?? Incidents.FirstOrDefault(incident => incident.Cause == FindPage(alert)?.Cause);

    /// <summary>Returns an alert's text without the incident's title and remediation, which are shown
    /// separately.</summary>
    public string GetDetail(Alert alert) =>
        alert.FindCondition(Analysis) is { } own
        && Analysis.FindOwnIncident(own) is { } incident
        && alert.IncidentTitle == incident.Title
            ? Analysis.Diagnosis.Holding.FirstOrDefault(own.IsSameAs)?.Text ?? ""
        : FindPage(alert) is { } page && page.Title == FindIncident(alert)?.Title
            ? (page.Key.Subject.Length > 0 ? $"{page.Key.Subject}." : "")
        : FindPage(alert) is { } other && FindIncident(alert) is not null ? $"{other.Title}."
        : alert.Sentence;

    private Page? FindPage(Alert alert) =>
        Analysis.Paging.Open.FirstOrDefault(page =>
            $"{page.Key.Kind}" == alert.Name && page.Key.Subject == alert.Labels.GetValueOrDefault("subject", "")
        );
}
