using ClustermgrExporter.History;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Polling;

/// <summary>Keeps the log of changes. It must start after the incident history, which has the last
/// observation.</summary>
internal sealed class ChangeFile(StorageDirectory storage, ClusterRegistry registry, TimeProvider time)
    : ClusterFile<ChangeDocument>(
        "changes.json",
        HistoryJson.Default.ChangeDocument,
        storage,
        registry,
        TimeSpan.FromSeconds(10),
        time
    )
{
    protected override int? Revision => Registry.Changes.Revision;

    protected override bool Restore()
    {
        var isReadable = base.Restore();
        Registry.Changes.AddStart(Registry.Incidents.Recorders.Max(recorder => recorder.Save()?.ObservedAt));
        return isReadable;
    }

    protected override void Restore(ChangeDocument document)
    {
        Require(document.Version == Version, $"its version is not {Version}");
        Require(document.Clusters.All(facts => facts.Values.Values.All(value => value is not null)), "a value is null");
        Registry.Changes.Restore(document);
    }

    protected override ChangeDocument Create() =>
        Registry.Changes.Save(Registry.Clusters.Select(poller => poller.Cluster.Name));
}
