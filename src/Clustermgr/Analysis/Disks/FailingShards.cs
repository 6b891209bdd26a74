using Clustermgr.Analysis.Hosts;
using Clustermgr.Sources.Disks;

namespace Clustermgr.Analysis.Disks;

/// <summary>A blobnode that fails shard requests, although CubeFS counts all its disks as normal.</summary>
/// <param name="Disk">Null unless the counters identify the disk.</param>
public sealed record FailingShards(HostState Host, DiskChunks? Disk)
{
    /// <summary>Below the share of one disk in a large host.</summary>
    private const double MinShare = 0.005;

    private const double PeerFactor = 5;
    private const int MinPeers = 3;

    /// <summary>Leaves out overload that the peers share, and hosts whose fault is known already.</summary>
    internal static ImmutableArray<FailingShards> Find(DiskAnalysis analysis)
    {
        var all = analysis.Snapshot.DiskIo.Shards;
        if (!all.Values.Any(shards => Exceeds(shards, MinShare)))
        {
            return [];
        }
        var shares = all
            .Values.Select(shards => shards.Last.Add(shards.Previous).FailedShare)
            .OfType<double>()
            .Order()
            .ToList();
        return
        [
            .. from entry in all
            where
                shares.Count > MinPeers
                && Exceeds(entry.Value, Math.Max(MinShare, PeerFactor * shares[(shares.Count - 1) / 2]))
            where
                !analysis.Health.Unhealthy.Any(disk => disk.Disk.Host == entry.Key)
                && !analysis
                    .Snapshot.DiskIo.ByHost.GetValueOrDefault(entry.Key, [])
                    .Any(io =>
                        io.Stalls.Any(stall => stall.Samples > 1) && !analysis.Snapshot.Disks.HasLeftService(io.Id)
                    )
            let host = analysis.Services.Hosts.Find(entry.Key)
            where host is { Liveness: not Liveness.Slow }
            let disks = analysis.Snapshot.LastHostChunks?.GetDisks(entry.Key) ?? []
            orderby entry.Key
            select new FailingShards(
                host,
                disks.Where(disk => disk.Id == entry.Value.Disk).Cast<DiskChunks?>().FirstOrDefault()
            ),
        ];
    }

    /// <summary>One window with failures is too little to blame a host, but shows that it has not recovered.</summary>
    internal static bool HasJustFailed(DiskAnalysis analysis, string host) =>
        analysis.Snapshot.DiskIo.Shards.GetValueOrDefault(host)?.Last.FailedShare >= MinShare;

    private static bool Exceeds(ShardRequests shards, double share) =>
        shards.Last.Add(shards.Previous).Fails(share)
        && shards.Last.FailedShare >= share
        && shards.Previous.FailedShare >= share;
}
