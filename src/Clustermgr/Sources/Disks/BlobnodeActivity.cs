namespace Clustermgr.Sources.Disks;

/// <summary>When a blobnode started, and how fast it stores shards.</summary>
/// <param name="StartedAt">In Unix seconds, by the blobnode's clock.</param>
/// <param name="ClientBytes">Null if the blobnode does not count the bytes of clients apart.</param>
public sealed record BlobnodeActivity(double StartedAt, CounterRate Shards, CounterRate? ClientBytes)
{
    public static BlobnodeActivity Add(BlobnodeActivity? before, BlobnodeCounters counters, DateTimeOffset at) =>
        new(
            counters.StartedAt,
            CounterRate.Add(before?.Shards, counters.StoredShards, at),
            counters.ClientBytes is { } bytes ? CounterRate.Add(before?.ClientBytes, bytes, at) : null
        );
}

/// <summary>How fast a counter has grown between its last samples, per second.</summary>
/// <param name="Last">Null after the first sample.</param>
public readonly record struct CounterRate(DateTimeOffset At, long Total, double? Last, double? Previous)
{
    /// <summary>The higher rate, because writes come in bursts.</summary>
    public double? Peak => Previous > Last ? Previous : Last;

    public static CounterRate Add(CounterRate? before, long total, DateTimeOffset at) =>
        before is { } known && known.At < at
            ? new(at, total, Math.Max(0, total - known.Total) / (at - known.At).TotalSeconds, known.Last ?? 0)
            : new(at, total, null, null);
}
