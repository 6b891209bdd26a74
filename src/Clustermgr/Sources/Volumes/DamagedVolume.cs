namespace Clustermgr.Sources.Volumes;

public readonly record struct DamagedVolume(ulong Id, VolumeDamage Damage)
{
    public const int MaxListed = 20;

    public static ImmutableArray<DamagedVolume> TakeWorst(IEnumerable<DamagedVolume> volumes) =>
        [
            .. volumes
                .OrderBy(volume => volume.Damage.DataLeft ?? int.MaxValue)
                .ThenByDescending(volume => volume.Damage.Missing)
                .ThenBy(volume => volume.Id)
                .Take(MaxListed),
        ];
}
