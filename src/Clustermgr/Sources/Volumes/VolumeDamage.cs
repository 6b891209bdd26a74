using System.Numerics;

namespace Clustermgr.Sources.Volumes;

/// <param name="Positions">A bit mask of the units' positions in the stripe.</param>
public readonly record struct UnitSet(int Count, ulong Positions)
{
    public UnitSet Add(int position) => new(Count + 1, Positions | (1UL << position));

    /// <summary>Whether all these positions exist in a volume of the given code mode.</summary>
    public bool Fits(CodeMode mode) => Positions >> mode.Units == 0;

    /// <summary>Local parity units come last in a stripe. They help only within their IDC, so losing them affects
    /// neither data nor writes.</summary>
    public int CountWithoutLocalParity(CodeMode? mode) =>
        mode is null ? Count : Count - BitOperations.PopCount(Positions >> (mode.Data + mode.Parity));
}

/// <summary>The number of unavailable units of a volume.</summary>
/// <param name="Missing">Unreadable units, including local parity.</param>
/// <param name="Lost">Unreadable units, excluding local parity.</param>
/// <param name="Unwritable">Unwritable units, excluding local parity.</param>
public readonly record struct VolumeDamage(int CodeMode, int Missing, int Lost, int Unwritable)
{
    /// <summary>Null if the code mode is site-specific or was not read.</summary>
    public CodeMode? Mode => Services.CodeMode.Find(CodeMode);

    public string ModeName => Services.CodeMode.GetName(CodeMode);

    public int? DataLeft => Mode?.DataLeft(Lost);

    public int? WritesLeft => Mode?.WritesLeft(Unwritable);

    /// <param name="unlocated">The number of additional unreadable units whose positions are unknown.</param>
    public static VolumeDamage Create(int codeMode, UnitSet lost, UnitSet unwritable, int unlocated = 0)
    {
        var mode = Services.CodeMode.Find(codeMode);
        return new(
            codeMode,
            lost.Count + unlocated,
            lost.CountWithoutLocalParity(mode) + unlocated,
            unwritable.CountWithoutLocalParity(mode) + unlocated
        );
    }
}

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
