using Clustermgr.Client;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.History;

/// <summary>The events of all clusters and of the exporter. Thread-safe, and readers never see IDs out of
/// order.</summary>
internal sealed class EventLog(TimeProvider time)
{
    private const int MaxBytes = 8 << 20;

    // Event texts are truncated because they may quote a server response of any length.
    private const int MaxSubjectLength = 120,
        MaxSentenceLength = 480;

    /// <summary>The name under which the exporter's own events are kept.</summary>
    private const string Own = "";

    private readonly Lock _lock = new();
    private readonly EventSequence _sequence = new();
    private readonly Dictionary<string, ClusterLog> _logs = [];

    public ulong LastId => _sequence.Last;

    /// <summary>Wall-clock time minus monotonic time, as the pollers last saw it.</summary>
    public TimeSpan WallOffset { get; set; }

    /// <summary>The size of the stored changes.</summary>
    public int Bytes { get; private set; }

    /// <summary>Rises with each change of what <see cref="Save"/> returns.</summary>
    public int Revision { get; private set; }

    public void Restore(ChangeDocument document)
    {
        lock (_lock)
        {
            foreach (var stored in document.Clusters)
            {
                var log = GetLog(stored.Cluster);
                (log.Facts, log.Since, log.DroppedUntil) = (stored.ToFacts(), stored.Since, stored.DroppedUntil);
            }
            foreach (var change in document.Changes)
            {
                _sequence.Skip(change.Id);
                Add(change.ToEvent());
            }
        }
    }

    /// <param name="watched">The facts of other clusters are forgotten.</param>
    public ChangeDocument Save(IEnumerable<string> watched)
    {
        lock (_lock)
        {
            return new(
                StoredVersion.Current,
                [
                    .. from name in watched.Append(Own)
                    let log = GetLog(name)
                    let since = log.Since ?? log.DroppedUntil
                    where since is not null
                    select StoredFacts.From(name, since.Value, log),
                ],
                [.. _logs.Values.SelectMany(log => log.Changes).Select(StoredChange.From)]
            );
        }
    }

    /// <param name="lastObservedAt">When the previous process last saw a cluster; null if none has.</param>
    public void AddStart(DateTimeOffset? lastObservedAt)
    {
        var version = BuildVersion.Current.Version;
        var text = lastObservedAt is { } last
            ? UiMessages.ExporterRestarted(version, IncidentMarkdown.FormatTime(last))
            : UiMessages.ExporterStarted(version);
        lock (_lock)
        {
            foreach (var log in _logs.Values.Where(log => log.Since is not null))
            {
                log.Facts = log.Facts.Resume(lastObservedAt ?? log.Since!.Value);
            }
            AddOwn(new(EventType.Gap, "", false, text) { After = lastObservedAt ?? DateTimeOffset.UnixEpoch });
        }
    }

    public void AddReload() => AddOwn(new(EventType.Reload, "configuration", false, UiMessages.Reloaded));

    /// <param name="at">The time on the monotonic clock, which gives the ID.</param>
    /// <param name="wallOffset">Converts that time to wall-clock time.</param>
    public void Add(string cluster, ClusterChange change, DateTimeOffset at, TimeSpan wallOffset = default)
    {
        var kept = change with
        {
            Subject = Truncate(change.Subject, MaxSubjectLength),
            Text = $"{change.Text}" is { Length: > MaxSentenceLength } text
                ? Message.Verbatim(Truncate(text, MaxSentenceLength))
                : change.Text,
        };
        lock (_lock)
        {
            Add(new(_sequence.Next(at), at + wallOffset, cluster, kept) { SteadyAt = at });
        }
    }

    /// <summary>Returns what was last known of a cluster, which counts as watched from now on.</summary>
    public ClusterFacts Watch(string cluster)
    {
        lock (_lock)
        {
            var log = GetLog(cluster);
            Revision += log.Since is null ? 1 : 0;
            log.Since ??= time.GetUtcNow();
            return log.Facts;
        }
    }

    public void SetFacts(string cluster, ClusterFacts facts)
    {
        lock (_lock)
        {
            var log = GetLog(cluster);
            Revision += facts.IsStoredAs(log.Facts) ? 0 : 1;
            log.Facts = facts;
        }
    }

    /// <summary>Forgets the state of a cluster whose name has been given to other members.</summary>
    public void Replace(string cluster)
    {
        lock (_lock)
        {
            var log = GetLog(cluster);
            log.KeepOnlyChanges();
            SetFacts(cluster, ClusterFacts.None with { Members = log.Facts.Members, Gaps = log.Facts.Gaps });
        }
    }

    /// <summary>Begins a gap for each cluster that is no longer watched.</summary>
    public void Keep(IEnumerable<string> watched)
    {
        lock (_lock)
        {
            foreach (var log in _logs.Keys.Except(watched.Append(Own)).Select(GetLog))
            {
                log.KeepOnlyChanges();
                log.Facts = log.Facts.Leave(time.GetUtcNow());
            }
        }
    }

    /// <summary>Returns the events of some clusters and of the exporter, in the order of their IDs. Those of this
    /// process follow the wall clock if it was set since.</summary>
    public List<ClusterEvent> List(IEnumerable<string> clusters, ulong after = 0)
    {
        var oldest = time.GetUtcNow() - IncidentArchive.MaxAge;
        lock (_lock)
        {
            return
            [
                .. from entry in clusters.Append(Own).SelectMany(name => GetLog(name).Events)
                where entry.Id > after
                let at = entry.SteadyAt + WallOffset ?? entry.At
                where at > oldest || !entry.Change.Type.IsStored
                orderby entry.Id
                select at == entry.At ? entry : entry with { At = at },
            ];
        }
    }

    /// <summary>Returns the changes of a cluster and of the exporter, or of all clusters for null, newest first. Those
    /// after the period were recorded by a clock that ran ahead.</summary>
    public List<ClusterEvent> ListChanges(string? cluster, TimeRange period)
    {
        lock (_lock)
        {
            return
            [
                .. from log in cluster is null ? _logs.Values : (IEnumerable<ClusterLog>)[GetLog(cluster), GetLog(Own)]
                from entry in log.Changes
                where entry.At >= period.From && entry.At <= period.To && period.To - entry.At < IncidentArchive.MaxAge
                orderby (entry.At, entry.Id) descending
                select entry,
            ];
        }
    }

    public Coverage GetCoverage(string cluster)
    {
        lock (_lock)
        {
            var log = GetLog(cluster);
            var (since, own) = (log.Since ?? time.GetUtcNow(), GetLog(Own).DroppedUntil);
            return new(own > since ? own.Value : since, log.DroppedUntil, log.Facts.Gaps);
        }
    }

    private static string Truncate(string text, int maxLength) =>
        text.Length <= maxLength ? text : $"{text.AsSpan(0, maxLength)}…";

    private ClusterLog GetLog(string cluster) => _logs.GetValueOrDefault(cluster) ?? (_logs[cluster] = new());

    private void AddOwn(ClusterChange change) => Add(Own, change, time.GetUtcNow() - WallOffset, WallOffset);

    private void Add(ClusterEvent entry)
    {
        Bytes += GetLog(entry.Cluster).Add(entry);
        Revision += entry.Change.Type.IsStored ? 1 : 0;
        while (Bytes > MaxBytes)
        {
            Bytes -= MakeRoom();
        }
    }

    /// <summary>Drops a change that is older than 30 days, or else one of the subject that has the most. Age alone
    /// drops nothing, because the clock may be wrong.</summary>
    private int MakeRoom()
    {
        var oldest = time.GetUtcNow() - IncidentArchive.MaxAge;
        return _logs.Values.FirstOrDefault(log => log.Changes.FirstOrDefault()?.At <= oldest)?.DropOldestChange()
            ?? _logs.Values.MaxBy(log => log.ChangeCount)!.DropFromBusiestSubject();
    }
}

/// <param name="WatchedSince">From when on the starts of the exporter are known.</param>
/// <param name="DroppedUntil">Up to when changes may be lacking.</param>
/// <param name="OpenGaps">The gaps that have not ended, and so have no event yet.</param>
internal sealed record Coverage(
    DateTimeOffset WatchedSince,
    DateTimeOffset? DroppedUntil,
    ImmutableDictionary<GapKind, DateTimeOffset> OpenGaps
);
