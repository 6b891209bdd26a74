using Clustermgr.Analysis;
using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Status.Reports;

/// <summary>Builds the summary of a cluster for <c>status</c>: client access, leader, quorum, disks and
/// switches.</summary>
internal static class SummaryRows
{
    private const string NotKnown = "unknown";

    /// <summary>Returns the rows as label and text. Most rows are omitted if no member responds.</summary>
    /// <param name="notes">Sentences that explain what could not be queried.</param>
    public static IEnumerable<(string Word, string Text)> List(
        ClusterAnalysis analysis,
        ImmutableArray<string> notes,
        SpaceForecast? forecast = null
    )
    {
        var snapshot = analysis.Snapshot;
        var isBlind = !snapshot.Members.Any(member => member.Up);
        if (analysis.Clients.ForViews.Writes is not null || !isBlind)
        {
            yield return (
                "writes",
                analysis.Clients.ForViews.Writes is not { } writes ? NotKnown
                : analysis.AreWritesSlow ? $"{UiMessages.ButSlow(writes.Word)}"
                : Describe(writes, snapshot)
            );
        }
        if (analysis.Clients.ForViews.Reads is { } reads)
        {
            yield return ("reads", Describe(reads, snapshot));
        }
        var requests = new RequestsDocument(analysis.Clients.Requests);
        yield return (
            "requests",
            $"{(requests.FormatFailures() is { } share ? $"{share} fail; " : "")}{requests.Describe()}"
        );
        if (requests.DescribeLatency() is { } latency)
        {
            yield return ("latency", $"{latency}");
        }
        if (!isBlind)
        {
            yield return ("leader", Leader(analysis));
            yield return (
                "voters",
                analysis.Raft.Voters is { } voters ? $"{voters}, quorum {analysis.Raft.Quorum}" : NotKnown
            );
            yield return ("tolerance", analysis.Raft.QuorumMargin is { } margin ? Margin(margin) : NotKnown);
            yield return (
                "quorum",
                snapshot.LinearizableReadUp switch
                {
                    true => "ok, linearizable reads succeed",
                    false => "none, linearizable reads fail",
                    null => NotKnown,
                }
            );
            yield return ("disks", Disks(analysis));
            if (SpaceForecast.IsFull(analysis) is true)
            {
                yield return ("space", "it is full");
            }
            else if (forecast is not null)
            {
                var rate = forecast.IsByLastHour ? UiMessages.ByLastHour : UiMessages.ByBusiestDay;
                var time = forecast.IsOverAYear ? "over a year" : FormattableString.Invariant($"{forecast.Days} days");
                yield return ("full in", $"{time}, at the rate of {rate}");
            }
            yield return ("switches", Switches(TaskSwitches.GetRelevant(snapshot)));
            if (
                snapshot.Settings.SchedulerInterval > TimeSpan.Zero
                && (snapshot.Scheduler.LeaderAnswers is false || snapshot.Disks.Disks.Any(disk => disk.IsUnderWay))
            )
            {
                yield return ("tasks", $"scheduler: {snapshot.Scheduler.Describe()}");
            }
            if (new SchedulerDocument(analysis).DescribeWork() is { } work)
            {
                yield return ("work", $"{work}");
            }
            if (analysis.Raft.Leader is null)
            {
                yield return ("note", "lag, disks by IDC, space and volumes need a leader, and none answers");
            }
            if (analysis.Raft.Leader is { Reading.IsUncounted: true })
            {
                yield return ("note", "disks by IDC and space are unknown until the leader has counted the disks");
            }
        }
        foreach (var note in notes)
        {
            yield return ("note", note);
        }
    }

    /// <summary>Describes whether clients can write or read, as in "yes, tried 12 s ago in 18 ms".</summary>
    private static string Describe(ClientAnswer answer, ClusterSnapshot snapshot) =>
        answer is { Obstacle: null, Tried: { } tried }
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{answer.Word}, tried {(snapshot.At - tried.At).TotalSeconds:0} s ago in {tried.Took.TotalMilliseconds:0} ms"
            )
        : answer is { Failing.IsEmpty: false, LastWorkedAt: { } worked }
            ? $"{answer.Describe()}; the last one worked {DurationText.FormatRough(snapshot.At - worked)} ago"
        : answer.Describe();

    private static string Margin(int margin) =>
        margin < 0 ? $"quorum lost, {Pluralizer.Count(-margin, "more voter")} needed"
        : margin == 0 ? "no voter can fail"
        : $"{Pluralizer.Count(margin, "voter")} can fail";

    private static string Leader(ClusterAnalysis analysis)
    {
        if (analysis.Raft.DescribeLeader() is not { } leader)
        {
            return NotKnown;
        }
        var name = leader.Member is { } member ? $"{member} (node {leader.NodeId})" : $"node {leader.NodeId}";
        return $"{name}, term {leader.Term}{(leader.Answers is true ? "" : ", as reported by a follower")}";
    }

    private static string Disks(ClusterAnalysis analysis)
    {
        var disks = analysis.Snapshot.Disks;
        var kinds = DiskStates.Listed;
        var unread = kinds.Where(kind => !disks.Has(kind)).Select(LabelNames.ToLabel).ToList();
        if (unread.Count == kinds.Length)
        {
            return NotKnown;
        }
        var states = kinds
            .Select(state => (State: state, Disks: disks.All.Count(disk => disk.State == state)))
            .Where(entry => entry.Disks > 0)
            .Select(entry => $"{entry.Disks} {entry.State.Name}");
        var more = disks.Lists.Values.Any(list => list.Truncated) ? " or more" : "";
        var silent = DiskFacts.Sum(analysis.Storage, analysis.Storage.CountExpired) is > 0 and { } count
            ? $"{count} without heartbeat; "
            : "";
        var unhealthy = string.Concat(
            analysis
                .Storage.Health.Unhealthy.CountBy(disk => disk.Health)
                .Select(same => $"{same.Value} {LabelNames.ToLabel(same.Key)}; ")
        );
        var readOnly = analysis.Snapshot.ReadOnlyDisks.Count() is > 0 and var closed ? $"{closed} read-only; " : "";
        return $"{unhealthy}{silent}{readOnly}{disks.All.Length}{more} not normal{AppendList(": ", states)}"
            + AppendList("; not read: ", unread);
    }

    private static string Switches(IEnumerable<SwitchRecord> switches)
    {
        var states = switches
            .Select(entry => (entry.Key, State: TaskSwitches.GetState(entry.Key, entry.Reading)))
            .ToList();
        var off = states
            .Where(entry => entry.State is not (SwitchState.Enabled or SwitchState.Unknown))
            .Select(entry => $"{entry.Key} {LabelNames.ToLabel(entry.State)}")
            .ToList();
        var unread = states.Where(entry => entry.State == SwitchState.Unknown).Select(entry => entry.Key).ToList();
        if (unread.Count == states.Count)
        {
            return NotKnown;
        }
        return $"{off.Count} off{AppendList(": ", off)}{AppendList("; not read: ", unread)}";
    }

    private static string AppendList(string words, IEnumerable<string> list) =>
        string.Join(", ", list) is { Length: > 0 } joined ? words + joined : "";
}
