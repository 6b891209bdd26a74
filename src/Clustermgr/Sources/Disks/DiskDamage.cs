namespace Clustermgr.Sources.Disks;

/// <summary>The most bad shards that a blobnode has reported for a disk. The blobnode forgets them when it restarts,
/// and on master with each round of its inspection.</summary>
/// <param name="Volumes">The volumes of the bad shards; empty if the blobnode does not name them.</param>
public sealed record DiskDamage(long BadShards, ImmutableHashSet<uint> Volumes, DateTimeOffset ReportedAt)
{
    public static readonly TimeSpan Retention = TimeSpan.FromDays(7);

    /// <summary>When the disk was created, by the first list of disks after the report; null until then.</summary>
    public DateTimeOffset? DiskCreatedAt { get; init; }

    /// <summary>Consecutive samples in which a finished inspection had found nothing.</summary>
    internal int CleanSamples { get; private init; }

    internal static DiskDamage? Add(DiskDamage? known, DiskCounters counters, DateTimeOffset at)
    {
        if (known is null || at - known.ReportedAt > Retention)
        {
            return counters.BadShards == 0 ? null : new(counters.BadShards, [.. counters.DamagedVolumes], at);
        }

        // The count and the progress come from two requests, and a round can begin or end between them.
        var clean = counters is { BadShards: 0, IsInspected: true } ? known.CleanSamples + 1 : 0;
        return clean > 1
            ? null
            : new(
                Math.Max(known.BadShards, counters.BadShards),
                known.Volumes.Union(counters.DamagedVolumes),
                counters.BadShards >= known.BadShards ? at : known.ReportedAt
            )
            {
                DiskCreatedAt = known.DiskCreatedAt,
                CleanSamples = clean,
            };
    }
}
