namespace ClustermgrExporter.Polling;

internal enum VerdictKind
{
    Healthy,
    Findings,

    /// <summary>The state is unknown: polls are incomplete, no member responds, or an alert rule failed.</summary>
    Unknown,
}

internal sealed record ClusterVerdict(VerdictKind Kind, Message Words)
{
    /// <summary>Creates a verdict with untranslated text, for the command line.</summary>
    public ClusterVerdict(VerdictKind kind, string text)
        : this(kind, Message.Verbatim(text)) { }

    public string Text => $"{Words}";

    /// <summary>Derives the verdict. Missing data makes it unknown, regardless of which alerts fire.</summary>
    public static ClusterVerdict FromPage(ClusterPage page)
    {
        var analysis = page.Analysis;
        var sidecar = analysis.Snapshot.Settings.Sidecar;
        var rules = page.Evaluated ?? AlertList.None;
        var alerts = rules.Alerts.RemoveAll(alert =>
            !rules.IsOneOffCheck && alert.IsLongPending(analysis.Snapshot.WallClockAt)
        );
        var worst = analysis.Incidents is [var first, ..] ? first.Headline.WithEnglish(first.InSentence) : null;
        if (FindUnknownReason(page, sidecar, alerts.IsEmpty) is { } reason)
        {
            return new(VerdictKind.Unknown, worst ?? PageMessages.CannotTell(reason));
        }
        if (alerts.IsEmpty && analysis.Diagnosis.Holding.All(condition => condition.Kind.HasAlert))
        {
            return new(
                VerdictKind.Healthy,
                rules.Alerts is { IsEmpty: false, Length: var distant } ? PageMessages.NothingWrongNow(Pending(distant))
                    : sidecar ? PageMessages.OthersUnknown(Counted(analysis.Snapshot.Members.Length, "member"))
                    : PageMessages.Healthy
            );
        }
        if (worst is not null)
        {
            return new(VerdictKind.Findings, worst);
        }
        var firing = rules.Alerts.RemoveAll(alert => alert.FiresAt is not null);
        var pages = firing.Count(alert => alert.Severity == Severity.Page);
        var tickets = firing.Length - pages;
        var now =
            pages > 0 && tickets > 0 ? PageMessages.And(Counted(pages, "page"), Counted(tickets, "ticket"))
            : pages > 0 ? Counted(pages, "page")
            : tickets > 0 ? Counted(tickets, "ticket")
            : null;
        if (page.IsOver)
        {
            return new(VerdictKind.Findings, PageMessages.RecoveredStillFiring(now!));
        }
        var pending = rules.Alerts.Length - firing.Length;
        Message?[] parts = [now, pending == 0 ? null : Pending(pending)];
        return new(VerdictKind.Findings, parts.OfType<Message>().Aggregate(PageMessages.NotHealthy, Messages.List));
    }

    private static Message Counted(int number, string noun) =>
        Message.ForCount(number, noun, Pluralizer.Count(number, noun));

    private static Message Pending(int alerts) => PageMessages.AlertsPending(Counted(alerts, "alert"));

    /// <summary>Returns why the cluster's status cannot be determined, or null if it can.</summary>
    private static Message? FindUnknownReason(ClusterPage page, bool sidecar, bool isNothingFound) =>
        page.Analysis.Snapshot.AreAllMembersDown
            ? (sidecar ? PageMessages.MemberDoesNotAnswer : Messages.NoMemberAnswers)
        : !page.Snapshot.PolledOnce ? PageMessages.NotPolledInTime
        : page.Evaluated is not { } rules ? PageMessages.RulesNotEvaluated
        : rules.Failure.Length > 0 ? PageMessages.RuleFailed(rules.Failure)
        : !isNothingFound ? null
        : sidecar && page.Snapshot.LinearizableReadUp is false ? PageMessages.NoQuorumUnpolled
        : !sidecar && page.Analysis is { Raft.Leader.Up: true, Raft.QuorumMargin: null, Raft.Peers.IsEmpty: false }
            ? PageMessages.VoterUnpolled
        : ForeignMembers.DescribeDoubt(page.Snapshot) is { } foreign ? Message.Verbatim(foreign)
        : null;
}
