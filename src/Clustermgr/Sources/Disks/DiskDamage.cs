namespace Clustermgr.Sources.Disks;

/// <summary>The bad shards of a disk. Before December 2026, a blobnode forgets them when it restarts or begins a new
/// inspection, so the highest count that it has reported stays.</summary>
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
        if (counters.StoredBadShards is { } stored)
        {
            return stored == 0
                ? null
                : new(stored, [.. counters.DamagedVolumes], at) { DiskCreatedAt = known?.DiskCreatedAt };
        }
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
