namespace Clustermgr.Sources.Disks;

/// <summary>The bad shards of a disk. A blobnode can forget them when it restarts or begins a new inspection. The
/// highest count that it has reported then stays.</summary>
/// <param name="Volumes">The volumes of the bad shards; empty if the blobnode does not name them.</param>
public sealed record DiskDamage(long BadShards, ImmutableHashSet<uint> Volumes, DateTimeOffset ReportedAt)
{
    public static readonly TimeSpan Retention = TimeSpan.FromDays(7);

    /// <summary>The start time that one process reports moves with its clock.</summary>
    private const double StartJitterSeconds = 2;

    /// <summary>When the disk was created, by the first list of disks after the report; null until then.</summary>
    public DateTimeOffset? DiskCreatedAt { get; init; }

    /// <summary>The start time of the blobnode that had this count only in memory, as master does while data_inspect is
    /// off. Null if the count outlasts a restart, or if the version never keeps it.</summary>
    public double? KeptByProcess { get; init; }

    /// <summary>Consecutive samples in which a finished inspection had found nothing.</summary>
    internal int CleanSamples { get; private init; }

    internal static DiskDamage? Add(DiskDamage? known, DiskCounters counters, DateTimeOffset at)
    {
        if (counters.StoredBadShards is { } stored)
        {
            var isForgotten =
                stored < known?.BadShards
                && known.KeptByProcess is { } start
                && Math.Abs(counters.StartedAt - start) > StartJitterSeconds
                && at - known.ReportedAt <= Retention;
            return isForgotten ? known! with { Volumes = known.Volumes.Union(counters.DamagedVolumes) }
                : stored == 0 ? null
                : new(stored, [.. counters.DamagedVolumes], at)
                {
                    DiskCreatedAt = known?.DiskCreatedAt,
                    KeptByProcess = counters.IsInspectionOn ? null : counters.StartedAt,
                };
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
                KeptByProcess = known.KeptByProcess,
                CleanSamples = clean,
            };
    }
}
