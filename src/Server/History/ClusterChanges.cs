using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Client;
using Clustermgr.Formatting;
using Clustermgr.Parsing;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <summary>Lists the changes between two analyses of a cluster. An ongoing failure is not a change.</summary>
internal static class ClusterChanges
{
    public static List<ClusterChange> Between(ClusterAnalysis before, ClusterAnalysis after)
    {
        var old = before.Snapshot;
        var now = after.Snapshot;
        List<ClusterChange> changes = [];
        for (var i = 0; i < Math.Min(old.Members.Length, now.Members.Length); i++)
        {
            Add(MemberChange(old.Members[i], now.Members[i], now.At));
            Add(SchemaChange(old.Members[i], now.Members[i]));
        }
        Add(LeaderChange(old, now));
        Add(QuorumChange(old.LinearizableReadUp, now.LinearizableReadUp));
        if (old.Disks.Disks != now.Disks.Disks)
        {
            changes.AddRange(DiskChanges(old.Disks, now.Disks));
        }
        if (
            old.HostChunks is not null
            && now.HostChunks is not null
            && !ReferenceEquals(old.HostChunks, now.HostChunks)
        )
        {
            changes.AddRange(ReadOnlyChanges(old, now));
        }
        if (!ReferenceEquals(old.DiskIo, now.DiskIo))
        {
            changes.AddRange(HealthChanges(before.Storage.Health, after.Storage.Health, now));
        }
        for (var i = 0; old.Switches != now.Switches && i < now.Switches.Length; i++)
        {
            Add(SwitchChange(old.Switches[i], now.Switches[i]));
        }
        return changes;

        void Add(ClusterChange? change)
        {
            if (change is not null)
            {
                changes.Add(change);
            }
        }
    }

    private static ClusterChange? MemberChange(MemberRecord old, MemberRecord now, DateTimeOffset at)
    {
        if (now.Outcome is null || now.ReportedOutcome == old.ReportedOutcome)
        {
            return null;
        }
        var lasted = old.Since is { } since ? DurationText.FormatRough(at - since) : null;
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
        return new("member", now.Name, !now.Up, text) { IsKept = old.Outcome is not null && old.Up != now.Up };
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
        return new("member", now.Name, true, text) { Part = "schema" };
    }

    private static ClusterChange? LeaderChange(ClusterSnapshot old, ClusterSnapshot now)
    {
        if (now.LastNamedLeader is not { } leader || leader == old.LastNamedLeader)
        {
            return null;
        }
        var was = old.LastNamedLeader is { } before and not 0 ? FormatName(old, before) : null;
        if (leader == 0)
        {
            return new("leader", "", true, was is null ? UiMessages.NoLeader : UiMessages.LeaderLost(was))
            {
                IsKept = was is not null,
            };
        }
        var (name, term) = (FormatName(now, leader), Leadership.HighestTerm(now));
        var text = was is null ? UiMessages.LeaderIs(name, term) : UiMessages.LeaderChanged(was, name, term);
        return new("leader", "", false, text) { IsKept = old.LastNamedLeader is not null };
    }

    private static ClusterChange? QuorumChange(bool? wasUp, bool? isUp) =>
        (wasUp, isUp) switch
        {
            (not false, false) => new("quorum", "", true, UiMessages.QuorumReadsFail),
            (false, true) => new("quorum", "", false, UiMessages.QuorumReadsWork),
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
                var previous = Message.ForState(other.State.Name);
                var lasted = DurationText.FormatRough(record.Since - other.Since);
                var isFinished = record.State is DiskState.Repaired or DiskState.Dropped;
                state = UiMessages.StateWas(state, isFinished ? UiMessages.ForAtLeast(previous, lasted) : previous);
            }

            var isNew = !old.FailedAt.ContainsKey(record.Disk.Id) && now.FailedAt.ContainsKey(record.Disk.Id);
            yield return DiskEnters(record.Disk, state, record.State is DiskState.Broken or DiskState.Repairing) with
            {
                // A list that is read for the first time, or again after an outage, has old states too.
                IsKept =
                    other is not null
                    || (
                        old.Counts.ContainsKey(record.State)
                        && !old.FirstSeen.ContainsKey((record.Disk.Id, record.State))
                    ),
                FailedOn = isNew ? record.Disk.Host : null,
            };
        }
        if (now.Truncated)
        {
            yield break; // a disk that is missing from a truncated list may still be in its state
        }
        // Skip disks whose list is stale: their state is unknown.
        foreach (var record in was.Values.Where(record => now.Has(record.State)))
        {
            yield return DiskLeaves(record.Disk, Message.ForState(record.State.Name)) with
            {
                IsKept = true,
            };
        }
    }

    private static IEnumerable<ClusterChange> ReadOnlyChanges(ClusterSnapshot old, ClusterSnapshot now)
    {
        var (before, after) = (old.ReadOnlyDisks.ToList(), now.ReadOnlyDisks.ToList());
        var state = Message.ForState("read-only");
        return
        [
            .. from added in after.ExceptBy(before.Select(one => one.Disk.Id), one => one.Disk.Id)
            select Create(added.Disk.Id, UiMessages.DiskIs(state, added.Host.Host, added.Disk.Path, added.Host.Idc)),
            .. from gone in before.ExceptBy(after.Select(one => one.Disk.Id), one => one.Disk.Id)
            where !now.Disks.All.Any(record => record.Disk.Id == gone.Disk.Id)
            select Create(gone.Disk.Id, UiMessages.DiskIsNoLonger(state, gone.Host.Host, gone.Disk.Path)),
        ];

        static ClusterChange Create(ulong disk, Message text) =>
            new(ClusterChange.Disk, $"{disk}", false, text) { Part = "read-only", IsKept = true };
    }

    private static IEnumerable<ClusterChange> HealthChanges(DiskHealths old, DiskHealths now, ClusterSnapshot snapshot)
    {
        var began = now.Unhealthy.ExceptBy(old.Unhealthy.Select(GetKey), GetKey);
        var ended = old
            .Unhealthy.ExceptBy(now.Unhealthy.Select(GetKey), GetKey)
            .Where(disk => !snapshot.Disks.HasLeftService(disk.Disk.Id));
        return ended
            .Select(disk => DiskLeaves(disk.Disk, GetState(disk)))
            .Concat(began.Select(disk => DiskEnters(disk.Disk, GetState(disk), isBad: true)))
            .Select(change => change with { Part = "health" });

        static (ulong, DiskHealth) GetKey(UnhealthyDisk disk) => (disk.Disk.Id, disk.Health);
        static Message GetState(UnhealthyDisk disk) => Message.ForState(LabelNames.ToLabel(disk.Health));
    }

    public static ClusterChange DiskEnters(DiskReading disk, Message state, bool isBad) =>
        new(ClusterChange.Disk, $"{disk.Id}", isBad, UiMessages.DiskIs(state, disk.Host, disk.Path, disk.Idc));

    private static ClusterChange DiskLeaves(DiskReading disk, Message state) =>
        new(ClusterChange.Disk, $"{disk.Id}", false, UiMessages.DiskIsNoLonger(state, disk.Host, disk.Path));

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
        var text = UiMessages.SwitchIs(Message.ForState(LabelNames.ToLabel(state)), raw);
        var was = Message.ForState(LabelNames.ToLabel(TaskSwitches.GetState(now.Key, old.LastKnown)));
        return new("switch", now.Key, state == SwitchState.Ineffective, first ? text : UiMessages.StateWas(text, was))
        {
            IsKept = !first,
        };
    }

    public static Message FormatName(ClusterSnapshot snapshot, ulong node)
    {
        var name = snapshot.Members.FirstOrDefault(member => member.NodeId == node)?.Name
            ?? snapshot.Members.FirstOrDefault(member => member.Reading?.Raft.Leader == node)?.Reading!.LeaderHost;
        return string.IsNullOrEmpty(name) ? UiMessages.NodeId(node) : UiMessages.NamedNode(name, node);
    }
}
