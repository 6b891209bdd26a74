using System.Buffers.Binary;
using System.Security.Cryptography;
using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Polling;

/// <summary>One of several exporters that divide the configured clusters by rendezvous hashing, without coordination.
/// Adding a shard moves only the clusters that the new shard takes over.</summary>
internal sealed record Shard(int Index, int Count)
{
    public const int MaxCount = 1000;

    /// <summary>Returns the shard that polls a cluster. Never change the hash: all exporter versions must
    /// agree.</summary>
    public static int Owner(string cluster, int count)
    {
        var text = new byte[sizeof(uint) + Encoding.UTF8.GetByteCount(cluster)];
        Encoding.UTF8.GetBytes(cluster, text.AsSpan(sizeof(uint)));
        return Enumerable.Range(0, count).MaxBy(GetWeight);

        ulong GetWeight(int shard)
        {
            BinaryPrimitives.WriteInt32BigEndian(text, shard);
            return BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(text));
        }
    }

    public ConfigResult SelectClusters(ConfigResult loaded) =>
        loaded.Config is not { } config
            ? loaded
            : loaded with
            {
                Config = config with
                {
                    Clusters = [.. config.Clusters.Where(cluster => Owner(cluster.Name, Count) == Index)],
                    Share = new ClusterShare(Index, Count, config.Clusters.Length),
                },
                Reload = loaded.Reload is { } again ? () => SelectClusters(again()) : null,
            };
}
