using System.Runtime.InteropServices;

namespace ClustermgrExporter.History;

/// <summary>Holds the recorded incidents of all clusters, within limits on age and size.</summary>
internal sealed class IncidentArchive(TimeProvider time)
{
    public const int MaxBytes = 24 << 20,
        MaxPerCluster = 200;

    public static readonly TimeSpan MaxAge = TimeSpan.FromDays(30);

    private readonly ConcurrentDictionary<string, IncidentRecorder> _recorders = [];
    private readonly Lock _adding = new();

    /// <summary>Finished incidents, in the order in which they ended. Age alone never evicts an incident, because the
    /// wall clock may be wrong.</summary>
    public ImmutableArray<ArchivedIncident> Finished { get; private set; } = [];

    public IEnumerable<IncidentRecorder> Recorders => _recorders.Values;

    public IncidentRecorder GetRecorder(string cluster) =>
        _recorders.GetOrAdd(cluster, name => new(name, Add) { IsFinished = IsFinished });

    public void Restore(SavedCluster saved) =>
        // A crash between writing the two history files can leave an incident both open and finished.
        _recorders[saved.Name] = new(
            saved.Name,
            Add,
            saved with
            {
                Incidents = saved.Incidents.RemoveAll(open => IsFinished(open.Id)),
            }
        )
        {
            IsFinished = IsFinished,
        };

    /// <summary>Keeps recording the given clusters, and closes the open incidents of all others.</summary>
    public void Keep(IEnumerable<string> clusters)
    {
        foreach (var removed in _recorders.Keys.Except(clusters))
        {
            _recorders.TryRemove(removed, out var recorder);
            recorder?.CloseAll();
        }
    }

    /// <summary>Lists finished and ongoing incidents, newest first. A null cluster selects all clusters.
    /// The finished ones lack their timeline.</summary>
    public IEnumerable<IncidentRecord> List(string? cluster = null) =>
        Finished
            .Select(incident => incident.Record)
            .Where(record => (cluster ?? record.Cluster) == record.Cluster && time.GetUtcNow() - record.End < MaxAge)
            .Concat(
                _recorders
                    .Where(recorder => (cluster ?? recorder.Key) == recorder.Key)
                    .SelectMany(recorder => recorder.Value.Save()?.Incidents ?? [])
            )
            .OrderByDescending(record => record.Begin);

    /// <summary>Completes records from <see cref="List"/>, one at a time.</summary>
    public IEnumerable<IncidentRecord> AddTimelines(IEnumerable<IncidentRecord> records)
    {
        var finished = Finished.ToDictionary(incident => (incident.Record.Cluster, incident.Record.Id));
        return records.Select(record =>
            record.Ongoing ? record : finished.GetValueOrDefault((record.Cluster, record.Id))?.WithTimeline() ?? record
        );
    }

    /// <summary>Returns a test for whether a cluster may have lost incidents to a limit.</summary>
    public Predicate<string> FindFull()
    {
        var isFull = Finished.Sum(incident => (long)incident.Line.Length) > MaxBytes * 0.99;
        var counts = Finished.CountBy(incident => incident.Record.Cluster).ToDictionary();
        return cluster => isFull || counts.GetValueOrDefault(cluster) >= MaxPerCluster;
    }

    public void Add(IncidentRecord record) =>
        Add([new(record, new HistoryLine(HistoryFiles.Version, record).Serialize())]);

    /// <summary>Adds new incidents. When the archive is full, expired incidents are evicted first, then the oldest with
    /// the least impact, so that a flapping cluster cannot evict the record of an outage.</summary>
    public void Add(IEnumerable<ArchivedIncident> incidents)
    {
        lock (_adding)
        {
            var all = Finished
                .Concat(incidents)
                .DistinctBy(incident => (incident.Record.Cluster, incident.Record.Id))
                .ToList();
            var (bytes, perCluster) = (0L, new Dictionary<string, int>());
            var kept = Enumerable
                .Reverse(all)
                .OrderBy(incident => (time.GetUtcNow() - incident.Record.End >= MaxAge, incident.Record.Impact))
                .Where(incident =>
                    ++CollectionsMarshal.GetValueRefOrAddDefault(perCluster, incident.Record.Cluster, out _)
                        <= MaxPerCluster
                    && (bytes += incident.Line.Length) <= MaxBytes
                )
                .ToHashSet(ReferenceEqualityComparer.Instance);
            Finished = [.. all.Where(kept.Contains)];
        }
    }

    private bool IsFinished(string id) => Finished.Any(incident => incident.Record.Id == id);
}
