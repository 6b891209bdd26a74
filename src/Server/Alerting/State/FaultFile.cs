using ClustermgrExporter.Polling;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Alerting.State;

internal sealed record FaultDocument(int Version, ImmutableArray<SavedFaults> Clusters);

/// <summary>Saves <see cref="SavedFaults"/> within five seconds of a change.</summary>
internal sealed class FaultFile(StorageDirectory storage, ClusterRegistry registry, TimeProvider time)
    : ClusterFile<FaultDocument>(
        new(storage, Name, FaultJson.Default.FaultDocument),
        registry,
        TimeSpan.FromSeconds(5),
        time
    )
{
    public const string Name = "faults.json";

    protected override void Restore(FaultDocument document)
    {
        Require(document.Clusters.All(cluster => cluster.IsPlausible), "it has an impossible value");
        var writtenAt = File.WrittenAt;
        Registry.Restored = [.. document.Clusters.Select(cluster => cluster with { FileTime = writtenAt })];
    }

    protected override FaultDocument Create() =>
        new(
            StoredVersion.Current,
            [.. Registry.Clusters.Select(poller => SavedFaults.From(poller.Publication.Analysis))]
        );
}
