using Clustermgr.Analysis;
using Clustermgr.Sources.Stat;

namespace ClustermgrExporter.Polling.History;

/// <summary>The statistics that the status page plots, at one point in time. Unknown values are null.</summary>
internal readonly record struct Sample
{
    // Each cluster keeps 360 samples. Nullable fields would double their size, so unknown values are stored as -1.
    private const long Unknown = -1;

    private readonly long _utcTicks,
        _term,
        _lagEntries,
        _totalBytes,
        _writableBytes,
        _usedBytes;

    public Sample(DateTimeOffset at, ulong? term, ulong? lagEntries, long? total, long? writable, long? used)
    {
        At = at;
        (_term, _lagEntries) = ((long?)term ?? Unknown, (long?)lagEntries ?? Unknown);
        (_totalBytes, _writableBytes, _usedBytes) = (total ?? Unknown, writable ?? Unknown, used ?? Unknown);
    }

    public DateTimeOffset At
    {
        get => new(_utcTicks, TimeSpan.Zero);
        init => _utcTicks = value.UtcTicks;
    }

    public ulong? Term => (ulong?)Read(_term);

    /// <summary>The lag of the slowest voter, as reported by the leader.</summary>
    public ulong? LagEntries => (ulong?)Read(_lagEntries);

    /// <summary>The capacity of blobnodes. All byte counts exclude shardnodes.</summary>
    public long? TotalBytes => Read(_totalBytes);

    public long? WritableBytes => Read(_writableBytes);

    public long? UsedBytes => Read(_usedBytes);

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

    private static long? Read(long stored) => stored == Unknown ? null : stored;
}
