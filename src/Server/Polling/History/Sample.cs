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
    // A nullable number takes twice the space, which adds up to 14 MiB for the samples of 1,000 clusters.
    private readonly ulong _term = Term ?? ulong.MaxValue;
    private readonly ulong _lag = LagEntries ?? ulong.MaxValue;
    private readonly long _total = TotalBytes ?? long.MinValue;
    private readonly long _writable = WritableBytes ?? long.MinValue;
    private readonly long _used = UsedBytes ?? long.MinValue;

    public ulong? Term => _term == ulong.MaxValue ? null : _term;

    public ulong? LagEntries => _lag == ulong.MaxValue ? null : _lag;

    public long? TotalBytes => _total == long.MinValue ? null : _total;

    public long? WritableBytes => _writable == long.MinValue ? null : _writable;

    public long? UsedBytes => _used == long.MinValue ? null : _used;

    public static Sample FromAnalysis(ClusterAnalysis analysis)
    {
        var space = analysis.Leader?.Reading?.Blobnodes;
        var lag = analysis.Peers.Where(peer => peer is { IsLeader: false, IsVoter: true }).Max(peer => peer.LagEntries);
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
