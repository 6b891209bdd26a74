namespace Clustermgr.Configuration;

/// <summary>This exporter's shard when several exporters divide the clusters among them.</summary>
/// <param name="Clusters">The number of clusters in all shards together.</param>
public sealed record ClusterShare(int Shard, int Count, int Clusters);
