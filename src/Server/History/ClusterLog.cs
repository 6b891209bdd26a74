using System.Runtime.InteropServices;

namespace ClustermgrExporter.History;

/// <summary>The part of the <see cref="EventLog"/> that is about one cluster, or about the exporter itself.</summary>
internal sealed class ClusterLog
{
    /// <summary>Of the changes of one subject, and of all events that are not stored.</summary>
    public const int MaxPerSubject = 100,
        MaxRecent = 200;

    private readonly List<(ClusterEvent Event, int Bytes)> _entries = [];
    private readonly Dictionary<Group, int> _counts = [];

    /// <summary>Oldest first.</summary>
    public IEnumerable<ClusterEvent> Events => _entries.Select(entry => entry.Event);

    public IEnumerable<ClusterEvent> Changes => Events.Where(entry => entry.Change.Type.IsStored);

    public int ChangeCount => _entries.Count - _counts.GetValueOrDefault(Group.Recent);

    public ClusterFacts Facts { get; set; } = ClusterFacts.None;

    /// <summary>Since when the cluster has been watched; null if it is not.</summary>
    public DateTimeOffset? Since { get; set; }

    /// <summary>Changes up to this time may have been deleted for lack of room; null if none was.</summary>
    public DateTimeOffset? DroppedUntil { get; set; }

    /// <returns>By how many bytes the stored changes have grown.</returns>
    public int Add(ClusterEvent entry)
    {
        var group = Group.Of(entry);
        var bytes = group == Group.Recent ? 0 : StoredChange.From(entry).CountBytes();
        _entries.Add((entry, bytes));
        var count = ++CollectionsMarshal.GetValueRefOrAddDefault(_counts, group, out _);
        return count > (group == Group.Recent ? MaxRecent : MaxPerSubject) ? bytes - Drop(group) : bytes;
    }

    /// <returns>The bytes that are free now.</returns>
    public int DropOldestChange() => Drop(Group.Of(Changes.First()));

    /// <inheritdoc cref="DropOldestChange"/>
    public int DropFromBusiestSubject() =>
        Drop(_counts.Where(group => group.Key != Group.Recent).MaxBy(group => group.Value).Key);

    public void KeepOnlyChanges()
    {
        _entries.RemoveAll(entry => !entry.Event.Change.Type.IsStored);
        _counts.Remove(Group.Recent);
    }

    private int Drop(Group group)
    {
        var index = _entries.FindIndex(entry => Group.Of(entry.Event) == group);
        var (dropped, bytes) = _entries[index];
        _entries.RemoveAt(index);
        if (--_counts[group] == 0)
        {
            _counts.Remove(group);
        }
        // Without the entry of a start, the time before it is not known to be observed. A reload says nothing of that.
        if (group != Group.Recent && dropped.Change.Type != EventType.Reload && !(DroppedUntil > dropped.At))
        {
            DroppedUntil = dropped.At;
        }
        return bytes;
    }

    /// <summary>Events that push each other out.</summary>
    private readonly record struct Group(string? Kind, string? Subject)
    {
        public static Group Recent => default;

        public static Group Of(ClusterEvent entry) =>
            entry.Change.Type.IsStored ? new(entry.Change.Kind, entry.Change.Subject) : Recent;
    }
}
