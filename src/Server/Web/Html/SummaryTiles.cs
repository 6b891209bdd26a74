using Clustermgr.Analysis;
using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Members;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Web.Html;

/// <summary>Renders the tiles at the top of a cluster's page.</summary>
internal static class SummaryTiles
{
    /// <summary>Free space that lasts less than this is highlighted, as there is too little time to buy
    /// disks.</summary>
    private static readonly TimeSpan LowTimeLeft = TimeSpan.FromDays(14);

    private static readonly TimeSpan MaxTimeLeft = TimeSpan.FromDays(365);

    public static Markup Render(ClusterAnalysis analysis, SpaceForecast? spaceLasts)
    {
        var (up, members) = analysis.Raft.CountMembers();
        var broken = DiskFacts.CountOutOfService(analysis.Storage);
        var silent = DiskFacts.Sum(analysis.Storage, analysis.Storage.CountExpired);
        var reads = analysis.Snapshot.LinearizableReadUp;
        var quorum = HtmlText.OrUnknown(reads, ok => ok ? Message.ForState("ok") : UiMessages.Failing);
        return Markup.Join([
            analysis.AreWritesSlow
                ? Tile(
                    UiMessages.ClientsCanWrite,
                    UiMessages.ButSlow(analysis.Clients.ForViews.Writes!.Word),
                    null,
                    highlight: true
                )
                : Clients(UiMessages.ClientsCanWrite, analysis, analysis.Clients.ForViews.Writes),
            analysis.Clients.ForViews.Reads is { } answer ? Clients(UiMessages.ClientsCanRead, analysis, answer) : null,
            Requests(analysis.Clients.Requests),
            RequestTime(analysis),
            Leader(analysis.Raft.DescribeLeader()),
            Tile(UiMessages.MembersUp, UiMessages.PartOf(up, members), null, up < members),
            Margin(analysis),
            Tile(UiMessages.QuorumReads, quorum, null, reads == false),
            Tile(
                UiMessages.BrokenDisks,
                HtmlText.Count(broken),
                silent is null ? null : UiMessages.ExpiredDisks(HtmlText.Count(silent)),
                broken > 0,
                highlightDetail: silent > 0
            ),
            Switches(analysis.Snapshot),
            Writable(analysis, spaceLasts),
        ]);
    }

    /// <summary>Whether the cluster cannot tolerate another member failure. That is normal with a single
    /// member.</summary>
    public static bool IsMarginLow(int? margin, int members) => margin <= 0 && members > 1;

    private static Markup Clients(Message label, ClusterAnalysis analysis, ClientAnswer? answer) =>
        Tile(
            label,
            HtmlText.OrUnknown(answer?.Word),
            answer is { Obstacle: null, Tried: { } tried }
                    ? UiMessages.Tried(
                        TimeText.Ago(analysis.Snapshot.ToWallClock(tried.At)),
                        HtmlText.Count((long)tried.Took.TotalMilliseconds)
                    )
                : answer is { Failing.IsEmpty: false, LastWorkedAt: { } worked }
                    ? UiMessages.LastWorked(answer.Reason, TimeText.Ago(analysis.Snapshot.ToWallClock(worked)))
                : answer?.Reason,
            answer?.Obstacle is not null
        );

    private static Markup Leader(LeaderFacts? leader)
    {
        if (leader is null)
        {
            return Tile(UiMessages.Leader, UiMessages.NoneKnown, null, highlight: true);
        }
        var where = UiMessages.NodeAndTerm(leader.NodeId, leader.Term);
        var silent = leader.Answers == false;
        return Tile(
            UiMessages.Leader,
            leader.Member is { } member ? HtmlText.Address(member) : UiMessages.NodeId(leader.NodeId),
            silent ? UiMessages.DoesNotAnswer(where) : where,
            silent
        );
    }

    private static Markup Margin(ClusterAnalysis analysis) =>
        Tile(
            UiMessages.FaultTolerance,
            analysis.Raft.QuorumMargin < 0 ? UiMessages.QuorumIsLost : HtmlText.Count(analysis.Raft.QuorumMargin),
            analysis is not { Raft.Voters: { } voters, Raft.Quorum: { } quorum } ? null
                : voters == 1 ? UiMessages.OneVoter(quorum)
                : UiMessages.Voters(voters, quorum),
            IsMarginLow(analysis.Raft.QuorumMargin, analysis.Snapshot.Members.Length)
        );

    private static Markup Switches(ClusterSnapshot snapshot)
    {
        var states = TaskSwitches
            .GetPresent(snapshot)
            .Select(entry => TaskSwitches.GetState(entry.Key, entry.Reading))
            .ToList();
        if (states.TrueForAll(state => state == SwitchState.Unknown))
        {
            return Tile(UiMessages.SwitchesOn, HtmlText.Unknown, null, highlight: false);
        }
        var rest = Enum.GetValues<SwitchState>()
            .Where(state => state != SwitchState.Enabled && states.Contains(state))
            .Select(state =>
                UiMessages.InState(states.Count(other => other == state), Message.ForState(LabelNames.ToLabel(state)))
            );
        return Tile(
            UiMessages.SwitchesOn,
            UiMessages.PartOf(states.Count(state => state == SwitchState.Enabled), states.Count),
            rest.DefaultIfEmpty(Message.Verbatim("")).Aggregate(Messages.List),
            states.Contains(SwitchState.Ineffective)
        );
    }

    private static Markup Writable(ClusterAnalysis analysis, SpaceForecast? forecast)
    {
        var space = analysis.Raft.Leader?.Reading?.Blobnodes;
        var share =
            space is { Total: 0 } ? UiMessages.NoDiskYet
            : DiskFacts.GetCapacity(analysis.Storage) is { } capacity && space?.Writable is { } writable
                ? UiMessages.WritableShare(
                    HtmlText.Percent(writable, capacity),
                    ByteSizeText.Format(capacity),
                    space is { Used: { } used, Total: { } total } ? HtmlText.Percent(used, total) : "-"
                )
            : Message.Verbatim("");
        TimeSpan? left = forecast is { Seconds: var seconds }
            ? TimeSpan.FromSeconds(Math.Min(seconds, MaxTimeLeft.TotalSeconds))
            : null;
        return Tile(
            UiMessages.Writable,
            HtmlText.Bytes(space?.Writable),
            SpaceForecast.IsFull(analysis) is true ? UiMessages.Clauses(share, UiMessages.ItIsFull)
                : left is not { } time ? share
                : forecast!.IsByLastHour ? UiMessages.FullIn(share, FormatTimeLeft(time))
                : UiMessages.FullInByDay(share, FormatTimeLeft(time)),
            space is { Writable: 0, Total: > 0 } || left < LowTimeLeft
        );
    }

    private static Message FormatTimeLeft(TimeSpan left) =>
        left >= MaxTimeLeft ? UiMessages.OverAYear
        : left.TotalHours < 1 ? UiMessages.UnderAnHour
        : left.TotalHours < 48 ? UiMessages.Hours((int)left.TotalHours)
        : Messages.Days((int)left.TotalDays);

    private static Markup Tile(
        Message label,
        Markup value,
        Message? detailText,
        bool highlight,
        bool highlightDetail = false
    )
    {
        var detail = $"{detailText}".Length == 0 ? null : HtmlText.Highlight(highlightDetail, detailText!);
        return new TileTemplate
        {
            Label = label,
            Value = value,
            Detail = detail,
            IsHighlighted = highlight,
        };
    }

    private static Markup Requests(ClientRequests measured)
    {
        var requests = new RequestsDocument(measured);
        return Tile(
            UiMessages.FailedRequests,
            requests.FormatFailures() ?? Message.Verbatim("–"),
            requests.Describe(),
            measured.Get(AccessState.Failing).Concat(measured.Get(AccessState.Down)).Any()
        );
    }

    private static Markup? RequestTime(ClusterAnalysis analysis)
    {
        var requests = new RequestsDocument(analysis.Clients.Requests);
        return requests.DescribeLatency() is { } times
            ? Tile(UiMessages.WriteTime, requests.WriteLatency!.DescribeMedian(), times, analysis.AreWritesSlow)
            : null;
    }
}
