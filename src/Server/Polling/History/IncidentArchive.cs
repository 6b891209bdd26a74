using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace ClustermgrExporter.Polling.History;

/// <param name="Line">Its line in the history file, with any fields that only a later release knows.</param>
internal sealed record ArchivedIncident(IncidentRecord Record, byte[] Line);

/// <summary>The incidents of all clusters, also of those that have left the configuration.</summary>
internal sealed class IncidentArchive(TimeProvider time)
{
    public const int MaxBytes = 8 << 20,
        MaxPerCluster = 200;

    public static readonly TimeSpan MaxAge = TimeSpan.FromDays(30);

    private readonly ConcurrentDictionary<string, IncidentRecorder> _recorders = [];
    private readonly Lock _adding = new();

    /// <summary>In the order in which they ended. Their age is no reason to drop them: the wall clock may be
    /// wrong.</summary>
    public ImmutableArray<ArchivedIncident> Finished { get; private set; } = [];

    public IEnumerable<IncidentRecorder> Recorders => _recorders.Values;

    public IncidentRecorder GetRecorder(string cluster) => _recorders.GetOrAdd(cluster, name => new(name, Add));

    public void Restore(SavedCluster saved) =>
        // A kill between the writes of the two files leaves an incident in both.
        _recorders[saved.Name] = new(
            saved.Name,
            Add,
            saved with
            {
                Incidents = saved.Incidents.RemoveAll(open => Finished.Any(over => over.Record.Id == open.Id)),
            }
        );

    /// <summary>Ends the incidents of all other clusters.</summary>
    public void Keep(IEnumerable<string> clusters)
    {
        foreach (var gone in _recorders.Keys.Except(clusters))
        {
            _recorders.TryRemove(gone, out var recorder);
            recorder?.CloseAll();
        }
    }

    /// <summary>Finished and ongoing ones, the newest first.</summary>
    /// <param name="cluster">Null for all.</param>
    public IEnumerable<IncidentRecord> List(string? cluster = null) =>
        Finished
            .Select(incident => incident.Record)
            .Where(record => (cluster ?? record.Cluster) == record.Cluster && time.GetUtcNow() - record.End < MaxAge)
            .Concat(
                _recorders
                    .Where(one => (cluster ?? one.Key) == one.Key)
                    .SelectMany(one => one.Value.Save()?.Incidents ?? [])
            )
            .OrderByDescending(record => record.Begin);

    public void Add(IncidentRecord record) =>
        Add([new(record, new HistoryLine(HistoryFiles.Version, record).Serialize())]);

    /// <summary>Adds the incidents that are not known yet. Where there is no room, those that are too old to be listed
    /// go first, then the oldest with the least impact: a flapping cluster must not push out an outage.</summary>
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
}
