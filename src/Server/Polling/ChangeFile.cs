using ClustermgrExporter.History;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Polling;

/// <summary>Keeps the log of changes. It must start after the incident history, which has the last
/// observation.</summary>
internal sealed class ChangeFile(StorageDirectory storage, ClusterRegistry registry, TimeProvider time)
    : ClusterFile<ChangeDocument>(
        new(storage, "changes.json", HistoryJson.Default.ChangeDocument),
        registry,
        CheckInterval,
        time
    )
{
    /// <summary>A large file is written so rarely that this is the most, on average.</summary>
    private const double MaxBytesPerSecond = 40_000;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(10);

    private int? _savedRevision;
    private long? _writtenAt;
    private DateTimeOffset? _restoredUpTo;

    private TimeSpan Pause => TimeSpan.FromSeconds(Registry.EventLog.Bytes / MaxBytesPerSecond);

    protected override bool Restore()
    {
        var isReadable = base.Restore();
        var last = Registry.Incidents.Recorders.Max(recorder => recorder.Save()?.ObservedAt);
        // A crash within the pause after a write has lost the changes since that write.
        var mayLackChanges = last > _restoredUpTo && last - _restoredUpTo <= Pause + CheckInterval;
        Registry.EventLog.AddStart(mayLackChanges ? _restoredUpTo : last);
        return isReadable;
    }

    protected override void Restore(ChangeDocument document)
    {
        Require(document.Clusters.All(facts => facts.Values.Values.All(value => value is not null)), "a value is null");
        Registry.EventLog.Restore(document);
        _restoredUpTo = document.SavedAt;
    }

    protected override ChangeDocument Create()
    {
        var now = Time.GetUtcNow();
        return Registry.EventLog.Save(Registry.Clusters.Select(poller => poller.Cluster.Name)) with { SavedAt = now };
    }

    protected override void WriteIfDue(bool isFinal)
    {
        var revision = Registry.EventLog.Revision;
        var isPausing = _writtenAt is { } at && Time.GetElapsedTime(at) < Pause;
        if (isFinal || (revision != _savedRevision && !isPausing))
        {
            _savedRevision = File.TryWrite(Create()) ? revision : null;
            _writtenAt = Time.GetTimestamp();
        }
    }
}
