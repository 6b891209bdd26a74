namespace Clustermgr.Analysis.Disks;

/// <summary>The health of a disk, with its measurements. An idle, hung or failed disk has no latencies.</summary>
/// <param name="PeerLatencySeconds">The median of disks of a similar size; null if there are too few.</param>
public sealed record DiskMeasurement(
    DiskHealth Health,
    double? LatencySeconds = null,
    double? PeerLatencySeconds = null,
    long? BadShards = null
)
{
    /// <summary>The volumes of the bad shards; null or empty if they are not known.</summary>
    public ImmutableHashSet<uint>? DamagedVolumes { get; init; }

    /// <summary>Formats the disk's latency and its peers' median as "300 ms (8 ms)"; null without a latency.</summary>
    public string? FormatLatencies() =>
        LatencySeconds is null ? null : $"{Format(LatencySeconds)} ({Format(PeerLatencySeconds)})";

    public static string Format(double? seconds) =>
        seconds is null ? "-" : string.Create(CultureInfo.InvariantCulture, $"{seconds * 1000:0.#} ms");
}
