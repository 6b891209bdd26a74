using ClustermgrExporter.Polling;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Alerting.State;

internal sealed record FaultDocument(int Version, ImmutableArray<SavedFaults> Clusters);

/// <summary>Saves <see cref="SavedFaults"/> within five seconds of a change.</summary>
internal sealed class FaultFile(StorageDirectory storage, ClusterRegistry registry, TimeProvider time)
    : ClusterFile<FaultDocument>(
        Name,
        FaultJson.Default.FaultDocument,
        storage,
        registry,
        TimeSpan.FromSeconds(5),
        time
    )
{
    public const string Name = "faults.json";

    protected override void Restore(FaultDocument document)
    {
        Require(document.Version == Version, $"its version is not {Version}");
        Require(document.Clusters.All(cluster => cluster.IsPlausible), "it has an impossible value");
        var writtenAt = WrittenAt;
        Registry.Restored = [.. document.Clusters.Select(cluster => cluster with { FileTime = writtenAt })];
    }

    protected override FaultDocument Create() =>
        new(Version, [.. Registry.Clusters.Select(poller => SavedFaults.From(poller.Publication.Analysis))]);
}
