using Clustermgr.Sources.Services;

namespace Clustermgr.Sources.Volumes;

/// <summary>Counts volumes by the number of units that they have on unavailable disks.</summary>
/// <param name="Disks">The disks that were counted, plus the unavailable disks in UnlistedIdcs.</param>
/// <param name="Counts">The number of volumes by damage. The code mode may be <see cref="CodeMode.Unread"/>.</param>
/// <param name="UnlistedIdcs">IDCs with too many unavailable disks to read their unit lists.</param>
public sealed record LostUnits(
    ImmutableDictionary<ulong, UnavailableDisk> Disks,
    ImmutableDictionary<VolumeDamage, long> Counts,
    ImmutableArray<string> UnlistedIdcs
) : ISourceRecord
{
    public static readonly LostUnits None = new([], [], []);

    /// <summary>Whether the units were counted for exactly these disks.</summary>
    public bool Covers(IReadOnlyDictionary<ulong, UnavailableDisk> disks) =>
        disks.Count == Disks.Count && disks.All(Disks.Contains);

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot) => snapshot;

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) =>
        // The new collector has no cached unit lists, so force a recount.
        snapshot with
        {
            LostUnits = snapshot.LostUnits with { Disks = [] },
        };
}
