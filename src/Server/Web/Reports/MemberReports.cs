namespace ClustermgrExporter.Web.Reports;

internal static class MemberReports
{
    public static ReportTable Members(ClusterAnalysis analysis) =>
        new(
            "members",
            [
                ReportColumn.From(PageMessages.Member),
                ReportColumn.From(PageMessages.Role),
                ReportColumn.From(PageMessages.Node, isNumeric: true, dropOrder: 2),
                ReportColumn.From(PageMessages.Follows, isNumeric: true, dropOrder: 3),
                ReportColumn.From(PageMessages.Term, isNumeric: true, dropOrder: 4),
                ReportColumn.From(PageMessages.Commit, isNumeric: true, dropOrder: 6, isVolatile: true),
                ReportColumn.From(PageMessages.Applied, isNumeric: true, dropOrder: 5, isVolatile: true),
                ReportColumn.From(PageMessages.Lag, isNumeric: true, dropOrder: 1, isVolatile: true),
                ReportColumn.From(PageMessages.LastAnswer, isNumeric: true, isForPageOnly: true),
                ReportColumn.From(PageMessages.LastPoll),
                ReportColumn.From(PageMessages.SafeToRestart),
            ],
            [.. analysis.Snapshot.Members.Select((member, i) => Member(analysis, member, analysis.SafeToRestart[i]))]
        );

    /// <summary>Builds the table of the leader's raft peers. It is empty if no leader responded.</summary>
    public static ReportTable Peers(ClusterAnalysis analysis) =>
        new(
            "peers",
            [
                ReportColumn.From(PageMessages.RaftAddress),
                ReportColumn.From(PageMessages.Node, isNumeric: true),
                ReportColumn.From(PageMessages.Role, dropOrder: 1),
                ReportColumn.From(PageMessages.State),
                ReportColumn.From(PageMessages.Match, isNumeric: true, dropOrder: 2, isVolatile: true),
                ReportColumn.From(PageMessages.Lag, isNumeric: true),
                ReportColumn.From(PageMessages.Active),
            ],
            [.. analysis.Peers.Select(Peer)]
        );

    private static ReportRow Member(ClusterAnalysis analysis, MemberRecord member, bool? safe)
    {
        var raft = member.Reading?.Raft;
        var isRemoved = analysis.GetHealth(member).Raft == RaftStanding.Removed;
        var culprit = analysis.Incidents.FirstOrDefault(incident => incident.Subjects.Contains(member.Name));
        var level =
            member.Outcome is null ? StatusLevel.Unknown
            : member.Up && culprit is null ? StatusLevel.Good
            : StatusLevel.Page;
        return new(
            member.Name,
            [
                new(member.Name)
                {
                    Html = Markup.From(
                        $"""<span class="named">{StateIcon.GetIcon(level)}<span>{HtmlText.Address(member.Name)} {(
                            culprit is null ? null : HtmlText.Highlight(GetReason(culprit, member.Name))
                        )}</span></span>"""
                    ),
                },
                raft is null ? ReportCell.Unknown : Role(member, raft),
                ReportCell.Id(member.NodeId),
                raft?.Leader == 0 ? ReportCell.State("none", isOdd: true) : ReportCell.Id(raft?.Leader),
                ReportCell.Id(raft?.Term),
                ReportCell.Id(raft?.Commit),
                Applied(raft),
                ReportCell.Count(analysis.GetLag(member)),
                ReportCell.Ago(analysis.Snapshot.ToWallClock(member.LastAnswer)),
                Outcome(analysis.Snapshot, member),
                isRemoved ? ReportCell.From(PageMessages.RemovedStopIt, isOdd: true)
                : safe == false && member.NeedsStart ? ReportCell.From(PageMessages.StartIt)
                : ReportCell.YesNo(safe),
            ]
        )
        {
            Class = level == StatusLevel.Page ? "down" : "",
        };
    }

    /// <summary>Returns the incident's description without the leading member name, which the row already
    /// shows.</summary>
    private static Message GetReason(Incident incident, string member) =>
        (incident.Fault ?? Message.Verbatim("")).WithEnglish(
            incident.What.StartsWith($"{member} ", StringComparison.Ordinal)
                ? incident.What[(member.Length + 1)..]
                : incident.What
        );

    private static ReportCell Role(MemberRecord member, RaftReading raft)
    {
        var role = Message.ForState(LabelNames.ToLabel(raft.State).Replace('_', '-'));
        return Role(
            member.Reading?.ReadOnly == true ? Messages.List(role, Message.ForState("read-only")) : role,
            raft.State == RaftState.Leader
        );
    }

    private static ReportCell Role(Message role, bool leads) =>
        leads
            ? new($"{role}") { Html = Markup.From($"""<span class="strong">{role}</span>""") }
            : ReportCell.From(role);

    /// <summary>Formats the applied index, with its distance from the commit index if it lags.</summary>
    private static ReportCell Applied(RaftReading? raft) =>
        ReportCell.Id(raft?.Applied) with
        {
            Html =
                raft is { Commit: { } commit, Applied: { } applied } && commit > applied
                    ? Markup.From($"{applied} <small>({PageMessages.Behind(HtmlText.Count(commit - applied))})</small>")
                    : null,
        };

    private static ReportCell Outcome(ClusterSnapshot snapshot, MemberRecord member)
    {
        if (member.Outcome is not { } outcome)
        {
            return ReportCell.Unknown;
        }
        var word = LabelNames.ToLabel(outcome);
        if (member.Up)
        {
            return ReportCell.State(word);
        }
        var detail = member.Detail.Length > 0 ? $": {member.Detail}" : "";
        return new(word)
        {
            Html = Markup.From(
                $"""
                {HtmlText.Highlight(Message.ForState(word))}{detail}{(
                    snapshot.ToWallClock(member.Since) is { } since ? Markup.From($", {TimeText.For(since)}") : null
                )}
                """
            ),
        };
    }

    private static ReportRow Peer(PeerView peer)
    {
        var row = peer.Row;
        return new(
            $"{row.Id}",
            [
                ReportCell.From(row.Host),
                ReportCell.Id(row.Id),
                peer.IsLeader ? Role(Message.ForState("leader"), leads: true) : ReportCell.State(peer.Role),
                ReportCell.From(Progress(row).Aggregate(Messages.List)),
                ReportCell.Id(row.Match),
                ReportCell.Count(peer.LagEntries),
                ReportCell.YesNo(peer.Active),
            ]
        );
    }

    private static IEnumerable<Message> Progress(PeerReading peer) =>
        new[]
        {
            Message.ForState(LabelNames.ToLabel(peer.State)),
            peer.Paused == true ? Message.ForState("paused") : null,
            peer.PendingSnapshot is { } snapshot and not 0 ? PageMessages.SnapshotPending(snapshot) : null,
        }.OfType<Message>();
}
