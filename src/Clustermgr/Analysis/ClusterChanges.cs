namespace Clustermgr.Analysis;

/// <summary>An event that happened between two snapshots of a cluster.</summary>
/// <param name="Kind">leader, member, quorum, disk, switch, clients or finding.</param>
/// <param name="Subject">The member, disk or switch; empty for the whole cluster.</param>
/// <param name="Bad">True for a failure; false for a recovery or a neutral change.</param>
/// <param name="Text">Describes the event. For a disk, the text follows the disk id.</param>
public sealed record ClusterChange(string Kind, string Subject, bool Bad, Message Text)
{
    public const string Disk = "disk",
        Clients = "clients",
        Alert = "finding";

    /// <summary>The text of the event, readable without the subject in front of it.</summary>
    public string Sentence => Kind == Disk ? $"disk {Text}" : $"{Text}";

    /// <summary>Which part of the subject changed, when several parts change independently.</summary>
    public string Part { get; init; } = "";
}

/// <summary>Lists the changes between two analyses of a cluster. An ongoing failure is not a change.</summary>
public static class ClusterChanges
{
    public static IEnumerable<ClusterChange> Between(ClusterAnalysis before, ClusterAnalysis after)
    {
        var old = before.Snapshot;
        var now = after.Snapshot;
        ClusterChange?[] changes =
        [
            .. old
                .Members.Zip(now.Members)
                .SelectMany(member =>
                    new[]
                    {
                        MemberChange(member.First, member.Second, now.At),
                        SchemaChange(member.First, member.Second),
                    }
                ),
            LeaderChange(old, now),
            QuorumChange(old.LinearizableReadUp, now.LinearizableReadUp),
            .. old.Disks.Disks == now.Disks.Disks ? [] : DiskChanges(old.Disks, now.Disks),
            .. ReferenceEquals(old.DiskIo, now.DiskIo) ? [] : HealthChanges(before.Health, after.Health, now),
            .. old.Switches.Zip(now.Switches, SwitchChange),
        ];
        return changes.OfType<ClusterChange>();
    }

    private static ClusterChange? MemberChange(MemberRecord old, MemberRecord now, DateTimeOffset at)
    {
        if (now.Outcome is null || now.ReportedOutcome == old.ReportedOutcome)
        {
            return null;
        }
        var lasted = old.Since is { } since ? DurationText.FormatRough(at - since) : null;
        if (now.Up)
        {
            return new(
                "member",
                now.Name,
                false,
                lasted is null
                    ? Messages.MemberUp(now.NodeId)
                    : Messages.MemberUpAgain(now.NodeId, lasted, LabelNames.ToLabel(old.Outcome!.Value))
            );
        }
        var why = $"{LabelNames.ToLabel(now.Outcome.Value)}: {now.Detail}";
        if (old.ReportedOutcome is not null and not Outcome.Ok)
        {
            return new("member", now.Name, true, Messages.MemberStillDown(lasted, why));
        }
        return new(
            "member",
            now.Name,
            true,
            lasted is null ? Messages.MemberNeverUp(why) : Messages.MemberWentDown(lasted, why)
        );
    }

    private static ClusterChange? SchemaChange(MemberRecord old, MemberRecord now) =>
        now.Reading is not { SchemaFindings: [var first, ..] } || old.Reading?.SchemaFindings.FirstOrDefault() == first
            ? null
            : new(
                "member",
                now.Name,
                true,
                first.Kind == SchemaFindingKind.UnknownField
                    ? Messages.UnknownField(first.Path)
                    : Messages.MissingField(first.Path)
            )
            {
                Part = "schema",
            };

    private static ClusterChange? LeaderChange(ClusterSnapshot old, ClusterSnapshot now)
    {
        if (now.LastNamedLeader is not { } leader || leader == old.LastNamedLeader)
        {
            return null;
        }
        var was = old.LastNamedLeader is { } before and not 0 ? FormatName(old, before) : null;
        if (leader == 0)
        {
            return new("leader", "", true, was is null ? Messages.NoLeader : Messages.LeaderLost(was));
        }
        var term = Leadership.HighestTerm(now);
        return new(
            "leader",
            "",
            false,
            was is null
                ? Messages.LeaderIs(FormatName(now, leader), term)
                : Messages.LeaderChanged(was, FormatName(now, leader), term)
        );
    }

    private static ClusterChange? QuorumChange(bool? wasUp, bool? isUp) =>
        (wasUp, isUp) switch
        {
            (not false, false) => new("quorum", "", true, Messages.QuorumReadsFail),
            (false, true) => new("quorum", "", false, Messages.QuorumReadsWork),
            _ => null,
        };

    private static IEnumerable<ClusterChange> DiskChanges(DiskRecords old, DiskRecords now)
    {
        var was = old.Disks.ToDictionary(record => record.Disk.Id);
        foreach (var record in now.Disks)
        {
            if (was.Remove(record.Disk.Id, out var other) && other.State == record.State)
            {
                continue;
            }
            var state = Message.ForState(record.State.Name);
            if (other is not null)
            {
                state = Messages.StateWas(
                    state,
                    record.State is DiskState.Repaired or DiskState.Dropped
                        ? Messages.ForAtLeast(
                            Message.ForState(other.State.Name),
                            DurationText.FormatRough(record.Since - other.Since)
                        )
                        : Message.ForState(other.State.Name)
                );
            }

            yield return new(
                ClusterChange.Disk,
                $"{record.Disk.Id}",
                record.State is DiskState.Broken or DiskState.Repairing,
                Messages.DiskIs(state, record.Disk.Host, record.Disk.Path, record.Disk.Idc)
            );
        }
        if (now.Truncated)
        {
            yield break; // a disk that is missing from a truncated list may still be in its state
        }
        var read = now.Lists.Keys.ToHashSet(); // skip disks whose list is stale: their state is unknown
        foreach (var record in was.Values.Where(record => read.Contains(record.State)))
        {
            yield return new(
                ClusterChange.Disk,
                $"{record.Disk.Id}",
                false,
                Messages.DiskIsNoLonger(Message.ForState(record.State.Name), record.Disk.Host, record.Disk.Path)
            );
        }
    }

    private static IEnumerable<ClusterChange> HealthChanges(DiskHealths old, DiskHealths now, ClusterSnapshot snapshot)
    {
        var began = now.Unhealthy.ExceptBy(old.Unhealthy.Select(GetKey), GetKey);
        var ended = old
            .Unhealthy.ExceptBy(now.Unhealthy.Select(GetKey), GetKey)
            .Where(disk => !snapshot.Disks.HasLeftService(disk.Disk.Host, disk.Disk.Id));
        return
        [
            .. ended.Select(disk =>
                Create(disk, false, Messages.DiskIsNoLonger(GetState(disk), disk.Disk.Host, disk.Disk.Path))
            ),
            .. began.Select(disk =>
                Create(disk, true, Messages.DiskIs(GetState(disk), disk.Disk.Host, disk.Disk.Path, disk.Disk.Idc))
            ),
        ];

        static (ulong, DiskHealth) GetKey(UnhealthyDisk disk) => (disk.Disk.Id, disk.Health);
        static Message GetState(UnhealthyDisk disk) => Message.ForState(LabelNames.ToLabel(disk.Health));
        static ClusterChange Create(UnhealthyDisk disk, bool isBad, Message text) =>
            new(ClusterChange.Disk, $"{disk.Disk.Id}", isBad, text) { Part = "health" };
    }

    private static ClusterChange? SwitchChange(SwitchRecord old, SwitchRecord now)
    {
        // Switches become unknown when the quorum is lost, and that loss is logged separately.
        if (now.Reading is not { } reading || old.LastKnown == reading)
        {
            return null;
        }
        var state = TaskSwitches.GetState(now.Key, reading);
        var raw = reading.Raw is { } value ? $" (\"{value}\")" : "";
        var first = old.LastKnown is null;
        if (first && state != SwitchState.Ineffective)
        {
            return null; // the initial state is not a change
        }
        var text = Messages.SwitchIs(Message.ForState(LabelNames.ToLabel(state)), raw);
        return new(
            "switch",
            now.Key,
            state == SwitchState.Ineffective,
            first
                ? text
                : Messages.StateWas(
                    text,
                    Message.ForState(LabelNames.ToLabel(TaskSwitches.GetState(now.Key, old.LastKnown)))
                )
        );
    }

    private static Message FormatName(ClusterSnapshot snapshot, ulong node)
    {
        var name =
            snapshot.Members.FirstOrDefault(member => member.NodeId == node)?.Name
            ?? snapshot.Members.FirstOrDefault(member => member.Reading?.Raft.Leader == node)?.Reading!.LeaderHost;
        return string.IsNullOrEmpty(name) ? Messages.NodeId(node) : Messages.NamedNode(name, node);
    }
}
