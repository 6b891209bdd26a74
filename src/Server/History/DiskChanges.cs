using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <summary>The part of <see cref="ClusterChanges"/> that is about disks.</summary>
internal static class DiskChanges
{
    private const int MaxNewIds = 40;

    public static void Add(ClusterObservation before, ClusterObservation after, List<ClusterChange> changes)
    {
        var (old, now) = (before.Snapshot, after.Snapshot);
        if (before.Facts.Disks != after.Facts.Disks)
        {
            changes.AddRange(Qualify(before.Facts.Doubts, Doubts.Disks, ListStates(before, after)));
        }
        if (old.LastHostChunks is { } earlier && now.LastHostChunks is { } listed && !ReferenceEquals(earlier, listed))
        {
            var found = ListReadOnly(earlier, listed, [.. before.Facts.Disks, .. after.Facts.Disks])
                .Concat(ListNew(earlier, listed));
            changes.AddRange(Qualify(before.Facts.Doubts, Doubts.NormalDisks, found));
        }
        if (!ReferenceEquals(old.DiskIo, now.DiskIo))
        {
            changes.AddRange(ListHealth(before.Analysis.Storage.Health, after.Analysis.Storage.Health, now));
        }
    }

    private static IEnumerable<ClusterChange> Qualify(Doubts doubts, string topic, IEnumerable<ClusterChange> found) =>
        found.Select(change => doubts.Qualify(topic, change));

    private static IEnumerable<ClusterChange> ListStates(ClusterObservation before, ClusterObservation after)
    {
        var was = before.Facts.Disks.ToDictionary(record => record.Disk.Id);
        foreach (var record in after.Facts.Disks)
        {
            if (was.Remove(record.Disk.Id, out var other) && other.State == record.State)
            {
                continue;
            }
            var hasFailed = record.Task == TaskReading.DiskRepair && other?.Task != TaskReading.DiskRepair;
            var wasFailed = before.Facts.FailedDisks?.Contains(record.Disk.Id);
            // A list that is read for the first time has old states too.
            var isChange =
                other is not null
                || (hasFailed && wasFailed is false)
                || before.Snapshot.Disks.Counts.ContainsKey(record.State);
            if (isChange || after.Snapshot.Disks.Disks.Contains(record))
            {
                var isNewFailure = isChange && hasFailed && wasFailed is not true;
                var state = DescribeState(record, other, isTimeKnown: !before.Facts.Doubts.Has(Doubts.Disks));
                var isBad = isNewFailure || record.State is DiskState.Broken or DiskState.Repairing;
                yield return Enters(
                    isChange ? EventType.DiskChanged : EventType.DiskSeen,
                    record.Disk,
                    state,
                    isBad
                ) with
                {
                    FailedOn = isNewFailure ? record.Disk.Host : null,
                };
            }
        }
        foreach (var record in was.Values)
        {
            yield return Leaves(EventType.DiskChanged, record.Disk, Message.ForState(record.State.Name));
        }
    }

    private static Message DescribeState(DiskRecord record, DiskRecord? other, bool isTimeKnown)
    {
        var state = Message.ForState(record.State.Name);
        if (other is null)
        {
            return state;
        }
        var previous = Message.ForState(other.State.Name);
        return UiMessages.StateWas(
            state,
            isTimeKnown && !record.IsUnderWay
                ? UiMessages.ForAtLeast(previous, DurationText.Describe(record.Since - other.Since))
                : previous
        );
    }

    /// <param name="abnormal">A disk that is being dropped is read-only too, and has an event of its own.</param>
    private static IEnumerable<ClusterChange> ListReadOnly(HostChunks old, HostChunks now, DiskRecord[] abnormal)
    {
        var state = Message.ForState("read-only");
        return
        [
            .. from added in FindOnlyIn(now, old)
            select Create(added.Disk.Id, UiMessages.DiskIs(state, added.Host.Host, added.Disk.Path, added.Host.Idc)),
            .. from gone in FindOnlyIn(old, now)
            select Create(gone.Disk.Id, UiMessages.DiskIsNoLonger(state, gone.Host.Host, gone.Disk.Path)),
        ];

        IEnumerable<(HostSpace Host, DiskChunks Disk)> FindOnlyIn(HostChunks listing, HostChunks other) =>
            listing
                .FindReadOnly(DiskRecords.None)
                .Where(one =>
                    !other.ReadOnlyDisks.Contains(one.Disk.Id) && !abnormal.Any(record => record.Disk.Id == one.Disk.Id)
                );

        static ClusterChange Create(ulong disk, Message text) =>
            new(EventType.DiskChanged, $"{disk}", false, text) { Part = "read-only" };
    }

    /// <summary>One event for each host, under the lowest of its new IDs. clustermgr gives them in ascending
    /// order.</summary>
    private static IEnumerable<ClusterChange> ListNew(HostChunks old, HostChunks now)
    {
        var newest = old.NewestDisk;
        return from host in now.NewestDisk > newest ? now.Hosts.Values : []
            where old.Knows(host.Idc)
            let added = host.Listed.Where(disk => disk.Id > newest).OrderBy(disk => disk.Id).ToList()
            where added.Count > 0
            orderby added[0].Id
            let first = UiMessages.DiskIs(UiMessages.NewDisk, host.Host, added[0].Path, host.Idc)
            let others = string.Join(", ", added.Skip(1).Take(MaxNewIds).Select(disk => disk.Id))
            select new ClusterChange(
                EventType.DiskChanged,
                $"{added[0].Id}",
                false,
                added.Count == 1
                    ? first
                    : UiMessages.WithMoreDisks(
                        first,
                        added.Count - 1,
                        others + (added.Count > MaxNewIds + 1 ? ", …" : "")
                    )
            );
    }

    private static IEnumerable<ClusterChange> ListHealth(DiskHealths old, DiskHealths now, ClusterSnapshot snapshot)
    {
        var began = now.Unhealthy.ExceptBy(old.Unhealthy.Select(GetKey), GetKey);
        var ended = old
            .Unhealthy.ExceptBy(now.Unhealthy.Select(GetKey), GetKey)
            .Where(disk => !snapshot.Disks.HasLeftService(disk.Disk.Id));
        return ended
            .Select(disk => Leaves(EventType.DiskHealth, disk.Disk, GetState(disk)))
            .Concat(began.Select(disk => Enters(EventType.DiskHealth, disk.Disk, GetState(disk), isBad: true)))
            .Select(change => change with { Part = "health" });

        static (ulong, DiskHealth) GetKey(UnhealthyDisk disk) => (disk.Disk.Id, disk.Health);
        static Message GetState(UnhealthyDisk disk) => Message.ForState(LabelNames.ToLabel(disk.Health));
    }

    private static ClusterChange Enters(EventType type, DiskReading disk, Message state, bool isBad) =>
        new(type, $"{disk.Id}", isBad, UiMessages.DiskIs(state, disk.Host, disk.Path, disk.Idc));

    private static ClusterChange Leaves(EventType type, DiskReading disk, Message state) =>
        new(type, $"{disk.Id}", false, UiMessages.DiskIsNoLonger(state, disk.Host, disk.Path));
}
