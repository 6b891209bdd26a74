using Clustermgr.Client;
using Clustermgr.Sources;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <summary>The changes of all clusters and of the exporter, which outlast a restart. Thread-safe.</summary>
internal sealed class ChangeJournal(EventSequence sequence, TimeProvider time)
{
    public const int MaxPerSubject = 100,
        MaxBytes = 8 << 20;

    /// <summary>The name under which the exporter's own changes are kept.</summary>
    private const string Own = "";

    /// <summary>By cluster, oldest first.</summary>
    private readonly Dictionary<string, List<(ClusterEvent Event, int Bytes)>> _changes = [];
    private readonly Dictionary<string, ClusterFacts> _facts = [];

    /// <summary>The restored facts that this process has not seen yet.</summary>
    private readonly HashSet<(string Cluster, string Key)> _unconfirmed = [];
    private DateTimeOffset? _lastObservedAt;
    private int _bytes;

    /// <summary>Rises with each change of what <see cref="Save"/> returns.</summary>
    public int Revision { get; private set; }

    public void Restore(ChangeDocument document)
    {
        lock (sequence.Gate)
        {
            foreach (var facts in document.Clusters)
            {
                _facts[facts.Cluster] = facts;
                _unconfirmed.UnionWith(facts.Values.Keys.Select(key => (facts.Cluster, key)));
            }
            foreach (var change in document.Changes)
            {
                sequence.Skip(change.Id);
                Add(change.ToEvent());
            }
        }
    }

    /// <param name="watched">The facts of other clusters are forgotten.</param>
    public ChangeDocument Save(IEnumerable<string> watched)
    {
        lock (sequence.Gate)
        {
            return new(
                1,
                [.. watched.Append(Own).Select(_facts.GetValueOrDefault).OfType<ClusterFacts>()],
                [.. _changes.Values.SelectMany(list => list, (_, kept) => StoredChange.From(kept.Event))]
            );
        }
    }

    /// <param name="lastObservedAt">When the previous process last saw a cluster; null if none has.</param>
    public void AddStart(DateTimeOffset? lastObservedAt)
    {
        _lastObservedAt = lastObservedAt;
        var version = BuildVersion.Current.Version;
        var text = lastObservedAt is { } last
            ? UiMessages.ExporterRestarted(version, IncidentMarkdown.FormatTime(last))
            : UiMessages.ExporterStarted(version);
        AddOwn(new(ClusterChange.Exporter, "", false, text) { After = lastObservedAt ?? DateTimeOffset.UnixEpoch });
    }

    public void AddReload() => AddOwn(new(ClusterChange.Exporter, "configuration", false, UiMessages.Reloaded));

    /// <param name="entry">An event with its wall-clock time.</param>
    public void Add(ClusterEvent entry)
    {
        var bytes = JsonSerializer
            .SerializeToUtf8Bytes(StoredChange.From(entry), HistoryJson.Default.StoredChange)
            .Length;
        lock (sequence.Gate)
        {
            var list = _changes.GetValueOrDefault(entry.Cluster) ?? (_changes[entry.Cluster] = []);
            list.Add((entry, bytes));
            _bytes += bytes;
            Revision++;
            if (list.Count(kept => GetSubject(kept.Event) == GetSubject(entry)) > MaxPerSubject)
            {
                Drop(list, GetSubject(entry));
            }
            while (_bytes > MaxBytes)
            {
                MakeRoom();
            }
        }
    }

    /// <summary>Returns the last 30 days of a cluster and of the exporter, or of all clusters for null.</summary>
    public List<ClusterEvent> List(string? cluster)
    {
        var oldest = time.GetUtcNow() - IncidentArchive.MaxAge;
        lock (sequence.Gate)
        {
            return
            [
                .. from name in cluster is null ? _changes.Keys : (IEnumerable<string>)[cluster, Own]
                from kept in _changes.GetValueOrDefault(name) ?? []
                where kept.Event.At > oldest
                select kept.Event,
            ];
        }
    }

    /// <summary>Returns from when on the starts of the exporter are known, and up to when changes may be
    /// lacking.</summary>
    public (DateTimeOffset WatchedSince, DateTimeOffset? DroppedUntil) GetCoverage(string cluster)
    {
        lock (sequence.Gate)
        {
            var facts = _facts.GetValueOrDefault(cluster);
            var (since, own) = (facts?.Since ?? time.GetUtcNow(), _facts.GetValueOrDefault(Own)?.DroppedUntil);
            return (own > since ? own.Value : since, facts?.DroppedUntil);
        }
    }

    /// <summary>Stores the facts of a cluster.</summary>
    /// <returns>The changes that no other event reports: those of the members, and those since the previous
    /// process.</returns>
    public List<ClusterChange> Observe(ClusterSnapshot snapshot, out bool knowsAll)
    {
        List<ClusterChange> changes = [];
        knowsAll = true;
        lock (sequence.Gate)
        {
            var stored = _facts.GetValueOrDefault(snapshot.Cluster);
            var facts = stored ?? new(snapshot.Cluster, snapshot.WallClockAt, []);
            foreach (var (key, value) in ClusterFacts.List(snapshot))
            {
                knowsAll &= value is not null;
                var isFirst = value is not null && _unconfirmed.Remove((snapshot.Cluster, key));
                var before = facts.Values.GetValueOrDefault(key);
                if (value is null || value == before)
                {
                    continue;
                }
                facts = facts with { Values = facts.Values.SetItem(key, value) };
                if (before is not null && (isFirst || key == ClusterFacts.Members))
                {
                    var after = isFirst ? _lastObservedAt ?? facts.Since : (DateTimeOffset?)null;
                    changes.AddRange(
                        ClusterFacts.Describe(key, before, value, snapshot).Select(change => Keep(change, after))
                    );
                }
            }
            Revision += ReferenceEquals(facts, stored) ? 0 : 1;
            _facts[snapshot.Cluster] = facts;
        }
        return changes;
    }

    private static ClusterChange Keep(ClusterChange change, DateTimeOffset? after) =>
        change with
        {
            IsKept = true,
            After = after,
            Text = after is { } last
                ? UiMessages.AtSomeTimeAfter(change.Text, IncidentMarkdown.FormatTime(last))
                : change.Text,
        };

    private static (string, string) GetSubject(ClusterEvent entry) => (entry.Change.Kind, entry.Change.Subject);

    private void AddOwn(ClusterChange change)
    {
        lock (sequence.Gate)
        {
            var now = time.GetUtcNow();
            Add(new(sequence.Next(now), now, Own, change with { IsKept = true }));
        }
    }

    /// <summary>Drops a change that is older than 30 days, or else one of the subject that has the most. Age alone
    /// drops nothing, because the clock may be wrong.</summary>
    private void MakeRoom()
    {
        var oldest = time.GetUtcNow() - IncidentArchive.MaxAge;
        if (_changes.Values.FirstOrDefault(list => list is [var first, ..] && first.Event.At <= oldest) is { } expired)
        {
            Drop(expired, GetSubject(expired[0].Event));
            return;
        }
        var longest = _changes.Values.MaxBy(list => list.Count)!;
        Drop(longest, longest.CountBy(kept => GetSubject(kept.Event)).MaxBy(subject => subject.Value).Key);
    }

    private void Drop(List<(ClusterEvent Event, int Bytes)> list, (string, string) subject)
    {
        var index = list.FindIndex(kept => GetSubject(kept.Event) == subject);
        var (dropped, bytes) = list[index];
        list.RemoveAt(index);
        _bytes -= bytes;
        // Without the entry of a start, the time before it is not known to be observed. A reload says nothing of that.
        if (dropped.Cluster != Own || dropped.Change.After is not null)
        {
            var facts = _facts.GetValueOrDefault(dropped.Cluster) ?? new(dropped.Cluster, time.GetUtcNow(), []);
            _facts[dropped.Cluster] =
                facts.DroppedUntil > dropped.At ? facts : facts with { DroppedUntil = dropped.At };
        }
    }
}
