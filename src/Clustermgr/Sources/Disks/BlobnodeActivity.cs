namespace Clustermgr.Sources.Disks;

/// <summary>When a blobnode started, and how fast it stores shards.</summary>
/// <param name="StartedAt">In Unix seconds, by the blobnode's clock.</param>
/// <param name="Rates">Shards a second, between the last samples; null after the first.</param>
public sealed record BlobnodeActivity(
    double StartedAt,
    DateTimeOffset At,
    long Stored,
    (double Last, double Previous)? Rates
)
{
    /// <summary>The higher rate, because writes come in bursts.</summary>
    public double? ShardsPerSecond => Rates is var (last, previous) ? Math.Max(last, previous) : null;

    public static BlobnodeActivity Add(BlobnodeActivity? before, BlobnodeCounters counters, DateTimeOffset at) =>
        new(
            counters.StartedAt,
            at,
            counters.StoredShards,
            before?.At < at
                ? (
                    Math.Max(0, counters.StoredShards - before.Stored) / (at - before.At).TotalSeconds,
                    before.Rates?.Last ?? 0
                )
                : null
        );
}
