using ClustermgrExporter.History;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Polling;

/// <summary>Keeps the log of changes. It must start after the incident history, which has the last
/// observation.</summary>
internal sealed class ChangeFile(StorageDirectory storage, ClusterRegistry registry, TimeProvider time)
    : ClusterFile<ChangeDocument>(
        new(storage, "changes.json", HistoryJson.Default.ChangeDocument),
        registry,
        TimeSpan.FromSeconds(10),
        time
    )
{
    private int? _savedRevision;

    protected override bool Restore()
    {
        var isReadable = base.Restore();
        Registry.EventLog.AddStart(Registry.Incidents.Recorders.Max(recorder => recorder.Save()?.ObservedAt));
        return isReadable;
    }

    protected override void Restore(ChangeDocument document)
    {
        Require(document.Clusters.All(facts => facts.Values.Values.All(value => value is not null)), "a value is null");
        Registry.EventLog.Restore(document);
    }

    protected override ChangeDocument Create() =>
        Registry.EventLog.Save(Registry.Clusters.Select(poller => poller.Cluster.Name));

    protected override void WriteIfDue(bool isFinal)
    {
        if (Registry.EventLog.Revision is var revision && revision != _savedRevision)
        {
            _savedRevision = File.TryWrite(Create()) ? revision : null;
        }
    }
}
