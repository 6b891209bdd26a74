using ClustermgrExporter.Alerting;

namespace ClustermgrExporter.Polling;

/// <summary>Reports that the lines of a family are missing because of a bug in this program.</summary>
internal delegate void RenderFault(string family, Exception fault);

/// <summary>What is known of one cluster at a moment: the facts, what is broken, and the alerts. Immutable, so nobody
/// sees half of a poll.</summary>
/// <param name="Analysis">Rendered anew by every scrape: of a dozen analyses between two scrapes only one is
/// read.</param>
/// <param name="Fault">Called for a family that could not be written.</param>
internal sealed record ClusterPage(ClusterAnalysis Analysis, RenderFault? Fault = null)
{
    /// <summary>What the rules say; null until they were evaluated.</summary>
    public AlertList? Evaluated { get; init; }

    public ClusterSnapshot Snapshot => Analysis.Snapshot;

    public ImmutableArray<Incident> Incidents => Analysis.Incidents;

    /// <summary>Pending and firing, worst first; none before every member was polled, since partial data looks like a
    /// fault.</summary>
    public ImmutableArray<Alert> Alerts => IsJudged ? Evaluated!.Alerts : [];

    public ClusterVerdict Verdict => ClusterVerdict.FromPage(this);

    /// <summary>The verdict for people; before the first one it says so.</summary>
    public Message VerdictMessage => IsJudged ? Verdict.Words : Messages.NotPolledYet;

    public string VerdictText => $"{VerdictMessage}";

    /// <summary>How many alerts wake somebody, now or soon.</summary>
    public int Pages => Alerts.Count(alert => alert.Severity == Severity.Page);

    public int FiringPages => Alerts.Count(alert => alert is { Severity: Severity.Page, FiresAt: null });

    /// <summary>Whether nothing is broken any more, and only alerts are still firing.</summary>
    public bool IsOver =>
        Incidents.IsEmpty
        && Alerts.Where(alert => alert.FiresAt is null).ToList() is { Count: > 0 } firing
        && firing.TrueForAll(alert =>
            alert.FiredAt is not null
            && alert.FindCondition(Analysis) is { } condition
            && Analysis.GetState(condition) == ConditionState.No
        );

    /// <summary>Orders clusters by whom it hurts, and then by how much is broken; 0 for a healthy one. One that cannot
    /// be judged may be hurt.</summary>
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

    private bool IsJudged => Snapshot.PolledOnce && Evaluated is not null;

    public static int GetUrgency(Impact impact) => 1000 * (1 + (int)Impact.None - (int)impact);

    /// <summary>Those that are not due for hours, and follow from no incident: they share one line.</summary>
    public ImmutableArray<Alert> DistantTickets =>
        [
            .. Alerts.Where(alert =>
                alert.Severity == Severity.Ticket
                && alert.IsDistant(Snapshot.WallClockAt)
                && Analysis.FindIncident(alert.FindCondition(Analysis)) is null
            ),
        ];

    /// <summary>"3 tickets pending, the first fires in 23 h: TaskSwitchOff (blob_delete, …)".</summary>
    public Message DescribeDistant(ImmutableArray<Alert> tickets) =>
        Messages.DistantTickets(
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

    /// <summary>The text of an alert, where the title and the advice of its incident are shown too.</summary>
    public string GetDetail(Alert alert)
    {
        if (
            Analysis.FindIncident(alert.FindCondition(Analysis)) is not { Fault: not null } incident
            || !alert.Sentence.StartsWith(incident.Title, StringComparison.Ordinal)
        )
        {
            return alert.Sentence;
        }
        return (
            Analysis.Holding.FirstOrDefault(alert.FindCondition(Analysis)!.IsSameAs) is { Text.Length: > 0 } condition
                ? condition.Text
                : alert.Sentence.Replace(incident.Describe([]), "", StringComparison.Ordinal)
        ).Trim();
    }
}
