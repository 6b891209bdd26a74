using Clustermgr.Analysis;
using Clustermgr.Sources.Stat;

namespace ClustermgrExporter.Polling.History;

/// <summary>The statistics that the status page plots, at one point in time. Unknown values are null.</summary>
/// <param name="LagEntries">The lag of the slowest voter, as reported by the leader.</param>
/// <param name="TotalBytes">The capacity of blobnodes. All byte counts exclude shardnodes.</param>
internal readonly record struct Sample(
    DateTimeOffset At,
    ulong? Term,
    ulong? LagEntries,
    long? TotalBytes,
    long? WritableBytes,
    long? UsedBytes
)
{
    public static Sample FromAnalysis(ClusterAnalysis analysis)
    {
        var space = analysis.Raft.Leader?.Reading?.Blobnodes;
        var lag = analysis
            .Raft.Peers.Where(peer => peer is { IsLeader: false, IsVoter: true })
            .Max(peer => peer.LagEntries);
        return new(
            DateTimeOffset.FromUnixTimeSeconds(analysis.Snapshot.At.ToUnixTimeSeconds()),
            Leadership.HighestTerm(analysis.Snapshot),
            lag,
            space?.Total,
            space?.Writable,
            space?.Used
        );
    }
}
