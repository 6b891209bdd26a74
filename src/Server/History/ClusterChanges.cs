using Clustermgr.Client;
using Clustermgr.Formatting;
using Clustermgr.Parsing;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <summary>Lists the changes between two observations of a cluster. An ongoing failure is not a change.</summary>
internal static class ClusterChanges
{
    public static List<ClusterChange> Between(ClusterObservation before, ClusterObservation after)
    {
        var (old, known) = (before.Snapshot, before.Facts);
        var (now, facts) = (after.Snapshot, after.Facts);
        List<ClusterChange> changes = [];
        for (var i = 0; i < Math.Min(old.Members.Length, now.Members.Length); i++)
        {
            Add(MemberChange(old.Members[i], now.Members[i], now.At));
            Add(SchemaChange(old.Members[i], now.Members[i]));
        }
        Add(LeaderChange(before, now), Doubts.Leader);
        Add(QuorumChange(known.HasQuorum, facts.HasQuorum));
        DiskChanges.Add(before, after, changes);
        for (var i = 0; old.Switches != now.Switches && i < now.Switches.Length; i++)
        {
            Add(SwitchChange(old.Switches[i], now.Switches[i], known), now.Switches[i].Key);
        }
        known.Processes.AddRestarts(old, now, changes);
        Add(MembershipChange(known.Members, facts.Members), Doubts.Members);
        changes.AddRange(known.Gaps == facts.Gaps ? [] : ListEndedGaps(known, facts));
        return changes;

        void Add(ClusterChange? change, string topic = "")
        {
            if (change is not null)
            {
                changes.Add(known.Doubts.Qualify(topic, change));
            }
        }
    }

    private static ClusterChange? MemberChange(MemberRecord old, MemberRecord now, DateTimeOffset at)
    {
        if (now.Outcome is null || now.ReportedOutcome == old.ReportedOutcome)
        {
            return null;
        }
        var lasted = old.Since is { } since ? DurationText.Describe(at - since) : null;
        lasted = lasted is null || old.HasChanged ? lasted : UiMessages.AtLeast(lasted);
        var outcome = LabelNames.ToLabel(now.Outcome.Value);
        var why = UiMessages.Failure(Message.ForState(outcome), Message.ForDetail(outcome, now.Detail));
        var text = (now.Up, lasted) switch
        {
            (true, null) => UiMessages.MemberUp(now.NodeId),
            (true, _) => UiMessages.MemberUpAgain(
                now.NodeId,
                lasted,
                Message.ForState(LabelNames.ToLabel(old.Outcome!.Value))
            ),
            _ when old.ReportedOutcome is not (null or Outcome.Ok) => UiMessages.MemberStillDown(lasted, why),
            (_, null) => UiMessages.MemberNeverUp(why),
            _ => UiMessages.MemberWentDown(lasted, why),
        };
        var isChange = old.Outcome is not null && old.Up != now.Up;
        return new(isChange ? EventType.MemberChanged : EventType.MemberSeen, now.Name, !now.Up, text);
    }

    private static ClusterChange? SchemaChange(MemberRecord old, MemberRecord now)
    {
        if (
            now.Reading is not { SchemaFindings: [var first, ..] }
            || old.Reading?.SchemaFindings.FirstOrDefault() == first
        )
        {
            return null;
        }
        var isUnknown = first.Kind == SchemaFindingKind.UnknownField;
        var text = isUnknown ? UiMessages.UnknownField(first.Path) : UiMessages.MissingField(first.Path);
        return new(EventType.MemberSeen, now.Name, true, text) { Part = "schema" };
    }

    private static ClusterChange? MembershipChange(ImmutableArray<RaftNode> before, ImmutableArray<RaftNode> after) =>
        before.IsEmpty || before == after
            ? null
            : new(
                EventType.MemberChanged,
                "",
                false,
                UiMessages.StateWas(
                    UiMessages.MembersAre(string.Join(", ", after)),
                    Message.Verbatim(string.Join(", ", before))
                )
            );

    private static ClusterChange? LeaderChange(ClusterObservation before, ClusterSnapshot now)
    {
        var old = before.Snapshot;
        if (now.LastNamedLeader is not { } leader || leader == old.LastNamedLeader)
        {
            return null;
        }
        var previous = old.LastNamedLeader ?? before.Facts.Leader;
        var isChange = previous is not null && previous != leader;
        var type = isChange ? EventType.LeaderChanged : EventType.LeaderSeen;
        var was = isChange && previous is { } node and > 0 ? FormatName(old.PolledOnce ? old : now, node) : null;
        if (leader == 0)
        {
            return new(type, "", true, was is null ? UiMessages.NoLeader : UiMessages.LeaderLost(was));
        }
        var (name, term) = (FormatName(now, leader), Leadership.HighestTerm(now));
        return new(
            type,
            "",
            false,
            was is null ? UiMessages.LeaderIs(name, term) : UiMessages.LeaderChanged(was, name, term)
        );
    }

    private static ClusterChange? QuorumChange(bool? wasUp, bool? isUp) =>
        (wasUp, isUp) switch
        {
            (not false, false) => new(EventType.Quorum, "", true, UiMessages.QuorumReadsFail),
            (false, true) => new(EventType.Quorum, "", false, UiMessages.QuorumReadsWork),
            _ => null,
        };

    private static ClusterChange? SwitchChange(SwitchRecord old, SwitchRecord now, ClusterFacts known)
    {
        // Switches become unknown when the quorum is lost, and that loss is logged separately.
        if (now.Reading is not { } reading || old.LastKnown == reading)
        {
            return null;
        }
        var state = TaskSwitches.GetState(now.Key, reading);
        var isBad = state == SwitchState.Ineffective;
        var text = UiMessages.SwitchIs(GetName(state), reading.Raw is { } value ? $" (\"{value}\")" : "");
        return known.Switches.TryGetValue(now.Key, out var was) && (was != state || old.LastKnown is not null)
                ? new(EventType.SwitchChanged, now.Key, isBad, UiMessages.StateWas(text, GetName(was)))
            : isBad ? new(EventType.SwitchSeen, now.Key, isBad, text)
            : null;

        static Message GetName(SwitchState state) => Message.ForState(LabelNames.ToLabel(state));
    }

    private static IEnumerable<ClusterChange> ListEndedGaps(ClusterFacts before, ClusterFacts after) =>
        from gap in before.Gaps
        where !after.Gaps.ContainsKey(gap.Key)
        orderby gap.Key
        let since = IncidentMarkdown.FormatTime(gap.Value)
        let text = gap.Key == GapKind.Cluster ? UiMessages.WatchedAgain(since) : UiMessages.ReadAgain(since)
        select new ClusterChange(EventType.Gap, GapRules.ToSubject(gap.Key), false, text) { After = gap.Value };

    private static Message FormatName(ClusterSnapshot snapshot, ulong node)
    {
        var name = snapshot.Members.FirstOrDefault(member => member.NodeId == node)?.Name
            ?? snapshot.Members.FirstOrDefault(member => member.Reading?.Raft.Leader == node)?.Reading!.LeaderHost;
        return string.IsNullOrEmpty(name) ? UiMessages.NodeId(node) : UiMessages.NamedNode(name, node);
    }
}
