namespace ClustermgrExporter.Web.Html;

internal static class KeyFigures
{
    private static readonly TimeSpan RateWindow = TimeSpan.FromHours(1);

    /// <summary>Not enough to buy disks.</summary>
    private static readonly TimeSpan ShortTime = TimeSpan.FromDays(14);

    private static readonly TimeSpan MaxTimeLeft = TimeSpan.FromDays(365);

    /// <param name="samples">Oldest first.</param>
    public static Markup Render(ClusterAnalysis analysis, ImmutableArray<Sample> samples)
    {
        var (up, members) = ClusterFacts.CountMembers(analysis);
        var broken = ClusterFacts.CountBroken(analysis);
        var silent = ClusterFacts.Disks(analysis, idc => idc.Silent);
        var reads = analysis.Snapshot.LinearizableReadUp;
        return Markup.From(
            $"""
            <dl class="essentials" data-key="essentials">
            {Clients("Clients can write", analysis, analysis.Writes)}{(
                analysis.Reads is { } answer ? Clients("Clients can read", analysis, answer) : null
            )}
            {Leader(ClusterFacts.Leader(analysis))}
            {Tile("Members up", Markup.FromText($"{up} of {members}"), "", up < members)}
            {Margin(analysis)}
            {Tile("Quorum reads", HtmlText.OrUnknown(reads, up => up ? "ok" : "failing"), "", reads == false)}
            {Tile(
                "Broken disks",
                HtmlText.Count(broken),
                silent is null
                    ? null
                    : HtmlText.Highlight(silent > 0, Markup.From($"{HtmlText.Count(silent)} silent (no heartbeat)")),
                broken > 0
            )}
            {Switches(analysis.Snapshot)}
            {Writable(analysis, samples)}
            </dl>
            """
        );
    }

    /// <summary>Whether the margin is a problem. A margin of 0 is normal for a single member.</summary>
    public static bool IsMarginLow(int? margin, int members) => margin <= 0 && members > 1;

    private static Markup Clients(string label, ClusterAnalysis analysis, ClientAnswer? answer) =>
        Tile(
            label,
            HtmlText.OrUnknown(answer?.Word),
            answer is { Obstacle: null, Tried: { } tried }
                    ? Markup.From(
                        $"tried {TimeText.Ago(analysis.Snapshot.ToWallClock(tried.At))} in {HtmlText.Count((long)tried.Took.TotalMilliseconds)} ms"
                    )
                : answer is { Failing.IsEmpty: false, LastWorkedAt: { } worked }
                    ? Markup.From(
                        $"{answer.Reason}; the last one worked {TimeText.Ago(analysis.Snapshot.ToWallClock(worked))}"
                    )
                : answer?.Reason is { Length: > 0 } reason ? Markup.FromText(reason)
                : null,
            answer?.Obstacle is not null
        );

    private static Markup Leader(LeaderFacts? leader)
    {
        if (leader is null)
        {
            return Tile("Leader", Markup.FromText("none known"), "", highlight: true);
        }
        var where = $"node {leader.NodeId}, term {leader.Term}";
        var silent = leader.Answers == false;
        return Tile(
            "Leader",
            leader.Member is { } member ? HtmlText.Address(member) : Markup.FromText($"node {leader.NodeId}"),
            silent ? $"{where}, does not answer" : where,
            silent
        );
    }

    private static Markup Margin(ClusterAnalysis analysis)
    {
        var needed = analysis.Quorum is { } quorum ? $"{quorum} needed" : "quorum not known";
        return Tile(
            "Spare members",
            HtmlText.Count(analysis.QuorumMargin),
            analysis.Voters is { } voters ? $"{HtmlText.Count(voters, "voter")}, {needed}" : "",
            IsMarginLow(analysis.QuorumMargin, analysis.Snapshot.Members.Length)
        );
    }

    private static Markup Switches(ClusterSnapshot snapshot)
    {
        var states = TaskSwitches
            .GetPresent(snapshot)
            .Select(entry => TaskSwitches.GetState(entry.Key, entry.Reading))
            .ToList();
        if (states.TrueForAll(state => state == SwitchState.Unknown))
        {
            return Tile("Switches on", HtmlText.Unknown, "", highlight: false);
        }
        var rest = Enum.GetValues<SwitchState>()
            .Where(state => state != SwitchState.Enabled && states.Contains(state))
            .Select(state => $"{states.Count(other => other == state)} {LabelNames.ToLabel(state)}");
        return Tile(
            "Switches on",
            Markup.FromText($"{states.Count(state => state == SwitchState.Enabled)} of {states.Count}"),
            string.Join(", ", rest),
            states.Contains(SwitchState.Ineffective)
        );
    }

    private static Markup Writable(ClusterAnalysis analysis, ImmutableArray<Sample> samples)
    {
        var space = analysis.Leader?.Reading?.Blobnodes;
        var share =
            space is { Total: 0 } ? "no disk yet"
            : ClusterFacts.GetCapacity(analysis) is { } capacity && space?.Writable is { } writable
                ? $"{HtmlText.Percent(writable, capacity)} of the {ByteSizeText.Format(capacity)} "
                    + "that user data can fill"
            : "";
        var left = GetTimeLeft(analysis, samples);
        return Tile(
            "Writable",
            HtmlText.Bytes(space?.Writable),
            left is { } time ? $"{share}; full in {FormatTimeLeft(time)} at the last hour's rate" : share,
            space is { Writable: 0, Total: > 0 } || left < ShortTime
        );
    }

    /// <summary>Time until no user data fits, by the rate of the last hour as the rules calculate it; null without an
    /// hour of figures, and while nothing is filled.</summary>
    public static TimeSpan? GetTimeLeft(ClusterAnalysis analysis, ImmutableArray<Sample> samples)
    {
        var from = analysis.Snapshot.WallClockAt - RateWindow;
        var before = samples.LastOrDefault(sample => sample.At <= from);
        if (
            before.UsedBytes is not { } was
            || analysis.Leader?.Reading?.Blobnodes
                is not { Used: { } used, Writable: { } writable, Total: { } total and > 0 }
            || ClusterFacts.GetCapacity(analysis) is not { } capacity
            || used <= was
        )
        {
            return null;
        }
        var perSecond =
            ((double)used - was) / (analysis.Snapshot.WallClockAt - before.At).TotalSeconds * capacity / total;
        return TimeSpan.FromSeconds(Math.Min(writable / perSecond, MaxTimeLeft.TotalSeconds));
    }

    private static string FormatTimeLeft(TimeSpan left) =>
        left >= MaxTimeLeft ? "more than a year"
        : left.TotalHours < 1 ? "less than an hour"
        : left.TotalHours < 48 ? $"{(int)left.TotalHours} h"
        : $"{(int)left.TotalDays} days";

    private static Markup Tile(string label, Markup value, string more, bool highlight) =>
        Tile(label, value, more.Length > 0 ? Markup.FromText(more) : null, highlight);

    private static Markup Tile(string label, Markup value, Markup? more, bool highlight) =>
        Markup.From(
            $"""
            <div class="tile{(highlight ? " ill" : "")}" data-key="{label}"><dt>{label}</dt><dd><b>{value}</b>{(
                more is null ? null : Markup.From($"<small>{more}</small>")
            )}</dd></div>
            """
        );
}
