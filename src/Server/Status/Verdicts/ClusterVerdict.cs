using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Paging;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Verdicts;

/// <summary>The state of a cluster in one line: healthy, with findings, or unknown.</summary>
internal sealed record ClusterVerdict(VerdictKind Kind, Message Words)
{
    /// <summary>Creates a verdict with untranslated text, for the command line.</summary>
    public ClusterVerdict(VerdictKind kind, string text)
        : this(kind, Message.Verbatim(text)) { }

    public string Text => $"{Words}";

    /// <summary>Derives the verdict. Missing data makes it unknown, regardless of which alerts fire.</summary>
    public static ClusterVerdict FromStatus(ClusterStatus status)
    {
        var analysis = status.Analysis;
        var sidecar = analysis.Snapshot.Settings.Role is LoneSidecar;
        var alerts = status.Alerts.RemoveAll(alert => alert.IsLongPending(analysis.Snapshot.WallClockAt));
        var worst = analysis.Incidents is [var first, ..] ? first.Headline.WithEnglish(first.InSentence) : null;
        if (FindUnknownReason(status, sidecar, alerts.IsEmpty) is { } reason)
        {
            return new(VerdictKind.Unknown, worst ?? UiMessages.Undetermined(reason));
        }
        var isUrgent = status.Incidents is [{ IsUrgent: true }, ..];
        if (
            alerts.IsEmpty
            && !isUrgent
            && !analysis.Diagnosis.Holding.Any(condition => condition.Kind.IsFindingWithoutAlert)
        )
        {
            // A pending alert is a finding, also for the exit code of status, however long it still waits.
            return !status.Alerts.IsEmpty
                ? new(VerdictKind.Findings, DescribeAlerts(status))
                : new(
                    VerdictKind.Healthy,
                    sidecar
                        ? UiMessages.OthersUnknown(Counted(analysis.Snapshot.Members.Length, "member"))
                        : UiMessages.Healthy
                );
        }
        if (worst is not null)
        {
            return new(VerdictKind.Findings, worst);
        }
        return new(VerdictKind.Findings, DescribeAlerts(status));
    }

    /// <summary>The dashboards have the same words for a cluster without an incident.</summary>
    private static Message DescribeAlerts(ClusterStatus status)
    {
        if (status.Alerts is [_, ..] && status.Alerts.All(alert => alert.IsTestPage))
        {
            return UiMessages.TestPageIsOpen;
        }
        var analysis = status.Analysis;
        if (
            analysis.Clients.ForViews is ({ Answer: ClientCan.Yes } or null, { Answer: ClientCan.Yes } or null)
            && (
                analysis.Diagnosis.Holds(ConditionKind.WriteRequestsFail)
                || analysis.Diagnosis.Holds(ConditionKind.ReadRequestsFail)
            )
        )
        {
            return UiMessages.RequestsHaveFailed;
        }
        if (status.Incidents.IsEmpty && status.ShowsFailingClients)
        {
            return UiMessages.LastRequestsFailed;
        }
        var (pages, pendingPages, tickets, pendingTickets) = status.Counts;
        var (firing, pending) = (Count(pages, tickets), Count(pendingPages, pendingTickets));
        if (status.IsOver)
        {
            return UiMessages.RecoveredStillFiring(firing!);
        }
        Message?[] parts =
        [
            firing is null ? null : UiMessages.AlertsFiring(firing),
            pending is null ? null : UiMessages.AlertsPending(pending),
        ];
        return firing is null && pending is null
            ? UiMessages.FaultSuspected
            : UiMessages.NothingWrongNow(parts.OfType<Message>().Aggregate(Messages.List));

        static Message? Count(int pages, int tickets) =>
            pages > 0 && tickets > 0 ? UiMessages.And(Counted(pages, "page"), Counted(tickets, "ticket"))
            : pages > 0 ? Counted(pages, "page")
            : tickets > 0 ? Counted(tickets, "ticket")
            : null;
    }

    private static Message Counted(int number, string noun) =>
        Message.ForCount(number, noun, Pluralizer.Count(number, noun));

    /// <summary>Returns why the cluster's status cannot be determined, or null if it can.</summary>
    private static Message? FindUnknownReason(ClusterStatus status, bool sidecar, bool isNothingFound)
    {
        if (status.Snapshot.AreAllMembersDown)
        {
            return sidecar ? UiMessages.MemberDoesNotAnswer : Messages.NoMemberAnswers;
        }
        if (!status.Snapshot.PolledOnce)
        {
            return UiMessages.NotPolledInTime;
        }
        if (status.Evaluated is not { } rules)
        {
            return UiMessages.RulesNotEvaluated;
        }
        if (rules.Failure.Length > 0)
        {
            return UiMessages.RuleFailed(rules.Failure);
        }
        return isNothingFound ? FindBlindSpot(status, rules, sidecar) : null;
    }

    /// <summary>Returns why a cluster without alerts still gets no all-clear.</summary>
    private static Message? FindBlindSpot(ClusterStatus status, AlertList rules, bool sidecar)
    {
        var held = status.Analysis.Paging.Open.FirstOrDefault(page =>
            page.State == PageState.Held && rules.Delivers(page)
        );
        if (held is not null && status.Incidents.IsEmpty)
        {
            return UiMessages.PageIsHeld($"{held.Key.Kind}");
        }
        if (sidecar && status.Snapshot.LinearizableReadUp is false)
        {
            return UiMessages.NoQuorumUnpolled;
        }
        if (!sidecar && status.Analysis.Raft is { Leader.Up: true, QuorumMargin: null, Peers.IsEmpty: false })
        {
            return UiMessages.VoterUnpolled;
        }
        return ForeignMembers.DescribeDoubt(status.Snapshot) is { } foreign ? Message.Verbatim(foreign) : null;
    }
}
