namespace Clustermgr.Sources.Volumes;

/// <summary>How many units volumes have on some unavailable disks.</summary>
/// <param name="Disks">The disks that were counted, and those of <paramref name="UnlistedIdcs"/>.</param>
/// <param name="Counts">Volumes by their damage; some may have <see cref="CodeMode.Unread"/>.</param>
/// <param name="UnlistedIdcs">IDCs with too many unavailable disks to read their unit lists.</param>
public sealed record LostUnits(
    ImmutableHashSet<ulong> Disks,
    ImmutableDictionary<VolumeDamage, long> Counts,
    ImmutableArray<string> UnlistedIdcs
)
{
    public static readonly LostUnits None = new([], [], []);

    /// <summary>Whether the units were counted for exactly these disks.</summary>
    public bool Covers(IReadOnlyDictionary<ulong, string> disks) =>
        disks.Count == Disks.Count && disks.Keys.All(Disks.Contains);
}
