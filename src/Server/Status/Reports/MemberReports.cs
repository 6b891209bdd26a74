using Clustermgr.Analysis;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Members;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Reports;

/// <summary>Builds the tables of members and of raft peers, for the terminal and the status page.</summary>
internal static class MemberReports
{
    public static ReportTable Members(ClusterAnalysis analysis) =>
        new TableBuilder<MemberRecord>(analysis.Snapshot.Members)
            .Add(UiMessages.Member, member => Name(analysis, member))
            .Add(UiMessages.Role, member => member.Reading is { } stat ? Role(stat) : ReportCell.Unknown)
            .AddNumber(UiMessages.Node, member => ReportCell.Id(member.NodeId), dropOrder: 2)
            .AddNumber(UiMessages.Follows, member => Follows(member.Reading?.Raft.Leader), dropOrder: 3)
            .AddNumber(UiMessages.Term, member => ReportCell.Id(member.Reading?.Raft.Term), dropOrder: 4)
            .AddNumber(UiMessages.Commit, Commit, dropOrder: 6, isVolatile: true)
            .AddNumber(UiMessages.Applied, member => Applied(member.Reading?.Raft), dropOrder: 5, isVolatile: true)
            .AddNumber(UiMessages.Lag, member => Lag(analysis, member), dropOrder: 1, isVolatile: true)
            .AddAge(UiMessages.LastAnswer, member => analysis.Snapshot.ToWallClock(member.LastAnswer))
            .Add(UiMessages.LastPoll, member => Outcome(analysis.Snapshot, member))
            .Add(UiMessages.SafeToRestart, member => SafeToRestart(analysis, member))
            .Build("members", cssClass: member => GetLevel(analysis, member) == StatusLevel.Page ? "down" : "");

    /// <summary>Builds the table of the leader's raft peers. It is empty if no leader responded.</summary>
    public static ReportTable Peers(ClusterAnalysis analysis) =>
        new TableBuilder<PeerView>(analysis.Raft.Peers)
            .Add(UiMessages.RaftAddress, peer => ReportCell.From(peer.Row.Host))
            .AddNumber(UiMessages.Node, peer => ReportCell.Id(peer.Row.Id))
            .Add(UiMessages.Role, Role, dropOrder: 1)
            .Add(UiMessages.State, peer => ReportCell.From(Progress(peer.Row).Aggregate(Messages.List)))
            .AddNumber(UiMessages.Match, peer => ReportCell.Id(peer.Row.Match), dropOrder: 2, isVolatile: true)
            .AddNumber(UiMessages.Lag, peer => ReportCell.Count(peer.LagEntries))
            .Add(UiMessages.Active, peer => ReportCell.YesNo(peer.Active))
            .Build("peers", key: peer => $"{peer.Row.Id}");

    private static Incident? FindIncident(ClusterAnalysis analysis, MemberRecord member) =>
        analysis.Incidents.FirstOrDefault(incident => incident.Subjects.Contains(member.Name));

    private static StatusLevel GetLevel(ClusterAnalysis analysis, MemberRecord member) =>
        member.Outcome is null ? StatusLevel.Unknown
        : member.Up && FindIncident(analysis, member) is null ? StatusLevel.Good
        : StatusLevel.Page;

    private static ReportCell Name(ClusterAnalysis analysis, MemberRecord member)
    {
        var (icon, name) = (StateIcon.GetIcon(GetLevel(analysis, member)), HtmlText.Address(member.Name));
        var reason = FindIncident(analysis, member) is { } incident
            ? HtmlText.Highlight(GetReason(incident, member.Name))
            : null;
        var html = Tag.Span("named", icon, Tag.Plain("span", name, " ", reason));
        return new(member.Name) { Html = html };
    }

    private static ReportCell Follows(ulong? leader) =>
        leader == 0 ? ReportCell.State("none", isOdd: true) : ReportCell.Id(leader);

    private static ReportCell Commit(MemberRecord member) => ReportCell.Id(member.Reading?.Raft.Commit);

    private static ReportCell Lag(ClusterAnalysis analysis, MemberRecord member) =>
        ReportCell.Count(analysis.Raft.GetLag(member));

    private static ReportCell SafeToRestart(ClusterAnalysis analysis, MemberRecord member)
    {
        var safe = analysis.Raft.SafeToRestart[analysis.Snapshot.Members.IndexOf(member)];
        var isRemoved = analysis.Raft.GetHealth(member).Raft == RaftStanding.Removed;
        return isRemoved ? ReportCell.From(UiMessages.RemovedStopIt, isOdd: true)
            : safe == false && member.Outcome == Clustermgr.Client.Outcome.Refused ? ReportCell.From(UiMessages.StartIt)
            : ReportCell.YesNo(safe);
    }

    /// <summary>Returns the incident's description without the leading member name, which the row already
    /// shows.</summary>
    private static Message GetReason(Incident incident, string member) =>
        incident.Fault?.WithoutSubject(member) ?? Message.Verbatim("");

    private static ReportCell Role(StatReading stat)
    {
        var role = Message.ForState(LabelNames.ToLabel(stat.Raft.State).Replace('_', '-'));
        return Role(
            stat.ReadOnly == true ? Messages.List(role, Message.ForState("read-only")) : role,
            stat.Raft.State == RaftState.Leader
        );
    }

    private static ReportCell Role(PeerView peer) =>
        peer.IsLeader ? Role(Message.ForState("leader"), leads: true) : ReportCell.State(peer.Role);

    private static ReportCell Role(Message role, bool leads) =>
        leads ? new($"{role}") { Html = Tag.Span("strong", role) } : ReportCell.From(role);

    /// <summary>Formats the applied index, with its distance from the commit index if it lags.</summary>
    private static ReportCell Applied(RaftReading? raft) =>
        ReportCell.Id(raft?.Applied) with
        {
            Html =
                raft is { Commit: { } commit, Applied: { } applied } && commit > applied
                    ? Markup.Join([
                        $"{applied} ",
                        Tag.Plain("small", "(", UiMessages.Behind(HtmlText.Count(commit - applied)), ")"),
                    ])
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
        var detail = Message.ForDetail(word, member.Detail);
        var since = snapshot.ToWallClock(member.Since) is { } time ? Markup.Join([", ", TimeText.For(time)]) : null;
        var state = Message.ForState(word).WithEnglish(word.Replace('_', ' '));
        return new(word) { Html = Markup.Join([HtmlText.Highlight(state), detail, since]) };
    }

    private static IEnumerable<Message> Progress(PeerReading peer) =>
        new[]
        {
            Message.ForState(LabelNames.ToLabel(peer.State)),
            peer.Paused == true ? Message.ForState("paused") : null,
            peer.PendingSnapshot is { } snapshot and not 0 ? UiMessages.SnapshotPending(snapshot) : null,
        }.OfType<Message>();
}
