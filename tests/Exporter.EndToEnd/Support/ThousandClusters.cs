namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>Tests that run alone: an exporter of a thousand clusters needs up to a core to keep up with its
/// polls.</summary>
[CollectionDefinition(nameof(ThousandClusters), DisableParallelization = true)]
public sealed class ThousandClusters;
