namespace ClustermgrExporter.Storage;

internal sealed record FaultDocument(int Version, ImmutableArray<SavedFaults> Clusters);
