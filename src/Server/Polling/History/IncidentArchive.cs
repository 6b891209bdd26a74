using System.Collections.Concurrent;

namespace ClustermgrExporter.Polling.History;

/// <summary>The incidents of all clusters, also of those that have left the configuration.</summary>
internal sealed class IncidentArchive(TimeProvider time)
{
    public const int MaxBytes = 8 << 20,
        MaxPerCluster = 200;

    public static readonly TimeSpan MaxAge = TimeSpan.FromDays(30);

    private readonly ConcurrentDictionary<string, IncidentRecorder> _recorders = [];
    private readonly Lock _adding = new();
    private volatile ImmutableList<(IncidentRecord Record, int Bytes)> _finished = [];

    /// <summary>In the order in which they ended.</summary>
    public IEnumerable<IncidentRecord> Finished => _finished.Select(one => one.Record).Where(IsRecent);

    public IEnumerable<IncidentRecorder> Recorders => _recorders.Values;

    public IncidentRecorder GetRecorder(string cluster) => _recorders.GetOrAdd(cluster, name => new(name, Add));

    public void Restore(SavedCluster saved) =>
        // A kill between the writes of the two files leaves an incident in both.
        _recorders[saved.Name] = new(
            saved.Name,
            Add,
            saved with
            {
                Incidents = saved.Incidents.RemoveAll(open => Finished.Any(over => over.Id == open.Id)),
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
            .Where(record => (cluster ?? record.Cluster) == record.Cluster)
            .Concat(
                _recorders
                    .Where(one => (cluster ?? one.Key) == one.Key)
                    .SelectMany(one => one.Value.Save()?.Incidents ?? [])
            )
            .OrderByDescending(record => record.Begin);

    /// <summary>Where there is no room, the oldest with the least impact goes: a flapping cluster must not push out an
    /// outage.</summary>
    public void Add(IncidentRecord record)
    {
        var bytes = JsonSerializer.SerializeToUtf8Bytes(record, HistoryJson.Default.IncidentRecord).Length;
        lock (_adding)
        {
            var all = _finished.Add((record, bytes)).RemoveAll(one => !IsRecent(one.Record));
            if (all.FindAll(one => one.Record.Cluster == record.Cluster) is { Count: > MaxPerCluster } own)
            {
                all = all.Remove(own.MaxBy(one => one.Record.Impact));
            }
            while (all.Sum(one => one.Bytes) > MaxBytes)
            {
                all = all.Remove(all.MaxBy(one => one.Record.Impact));
            }
            _finished = all;
        }
    }

    /// <summary>Takes those of a file, which were bounded when it was written.</summary>
    public void Restore(IEnumerable<(IncidentRecord Record, int Bytes)> finished) => _finished = [.. finished];

    private bool IsRecent(IncidentRecord record) => time.GetUtcNow() - record.End < MaxAge;
}
