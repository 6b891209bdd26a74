using Clustermgr.Analysis;
using Clustermgr.Sources.Stat;

namespace ClustermgrExporter.History;

/// <summary>The statistics that the status page plots, at one point in time. Unknown values are null.</summary>
internal readonly record struct Sample
{
    // Each cluster keeps 360 samples. Nullable fields would nearly double their size, so the flags are packed together.
    private readonly (bool Term, bool Lag, bool Total, bool Writable, bool Used) _known;
    private readonly (Half Median, Half P99) _writeSeconds,
        _readSeconds;
    private readonly ulong _term,
        _lagEntries;
    private readonly long _utcTicks,
        _totalBytes,
        _writableBytes,
        _usedBytes;

    public Sample(DateTimeOffset at, ulong? term, ulong? lagEntries, long? total, long? writable, long? used)
    {
        At = at;
        _known = (term.HasValue, lagEntries.HasValue, total.HasValue, writable.HasValue, used.HasValue);
        (_term, _lagEntries) = (term ?? 0, lagEntries ?? 0);
        (_totalBytes, _writableBytes, _usedBytes) = (total ?? 0, writable ?? 0, used ?? 0);
    }

    public DateTimeOffset At
    {
        get => new(_utcTicks, TimeSpan.Zero);
        init => _utcTicks = value.UtcTicks;
    }

    public ulong? Term => _known.Term ? _term : null;

    /// <summary>The lag of the slowest voter, as reported by the leader.</summary>
    public ulong? LagEntries => _known.Lag ? _lagEntries : null;

    /// <summary>The capacity of blobnodes. All byte counts exclude shardnodes.</summary>
    public long? TotalBytes => _known.Total ? _totalBytes : null;

    public long? WritableBytes => _known.Writable ? _writableBytes : null;

    public long? UsedBytes => _known.Used ? _usedBytes : null;

    /// <summary>The time that the writes of the last five minutes took. Infinite above the last bucket.</summary>
    public (double? Median, double? P99) WriteSeconds
    {
        get => Unpack(_writeSeconds);
        private init => _writeSeconds = Pack(value);
    }

    public (double? Median, double? P99) ReadSeconds
    {
        get => Unpack(_readSeconds);
        private init => _readSeconds = Pack(value);
    }

    public bool KnowsTheSameAs(Sample other) => _known == other._known;

    public static Sample FromAnalysis(ClusterAnalysis analysis)
    {
        var space = analysis.Raft.Leader?.Reading?.Blobnodes;
        var lag = analysis
            .Raft.Peers.Where(peer => peer is { IsLeader: false, IsVoter: true })
            .Max(peer => peer.LagEntries);
        var recent = analysis.Clients.Requests.Latency.GetRecent(analysis.Snapshot.At);
        return new(
            DateTimeOffset.FromUnixTimeSeconds(analysis.Snapshot.At.ToUnixTimeSeconds()),
            Leadership.HighestTerm(analysis.Snapshot),
            lag,
            space?.Total,
            space?.Writable,
            space?.Used
        )
        {
            WriteSeconds = (recent.Writes.FindQuantile(0.5), recent.Writes.FindQuantile(0.99)),
            ReadSeconds = (recent.Reads.FindQuantile(0.5), recent.Reads.FindQuantile(0.99)),
        };
    }

    /// <summary>No request takes no time, so 0 stands for an unknown value.</summary>
    private static (Half, Half) Pack((double? Median, double? P99) seconds) =>
        ((Half)(seconds.Median ?? 0), (Half)(seconds.P99 ?? 0));

    private static (double?, double?) Unpack((Half Median, Half P99) seconds) =>
        (
            seconds.Median > Half.Zero ? (double)seconds.Median : null,
            seconds.P99 > Half.Zero ? (double)seconds.P99 : null
        );
}
