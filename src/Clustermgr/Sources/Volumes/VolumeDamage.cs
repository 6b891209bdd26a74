using System.Numerics;

namespace Clustermgr.Sources.Volumes;

/// <summary>Some units of one volume.</summary>
/// <param name="Positions">One bit for the position of each unit in the stripe.</param>
public readonly record struct UnitSet(int Count, ulong Positions)
{
    public UnitSet Add(int position) => new(Count + 1, Positions | (1UL << position));

    /// <summary>Whether a volume of this code mode has all these positions.</summary>
    public bool Fits(CodeMode mode) => Positions >> mode.Units == 0;

    /// <summary>Local parity comes last in a stripe. It helps only within its IDC, so its loss costs neither data nor
    /// writes.</summary>
    public int CountWithoutLocalParity(CodeMode? mode) =>
        mode is null ? Count : Count - BitOperations.PopCount(Positions >> (mode.Data + mode.Parity));
}

/// <summary>How many units a volume lacks.</summary>
/// <param name="Missing">Units that cannot be read, local parity included.</param>
/// <param name="Lost">The same without local parity.</param>
/// <param name="Unwritable">Units that cannot be written, without local parity.</param>
public readonly record struct VolumeDamage(int CodeMode, int Missing, int Lost, int Unwritable)
{
    /// <summary>Null for a code mode that is unknown here.</summary>
    public CodeMode? Mode => Services.CodeMode.Find(CodeMode);

    public string ModeName => Services.CodeMode.GetName(CodeMode);

    /// <inheritdoc cref="CodeMode.DataLeft"/>
    public int? DataLeft => Mode?.DataLeft(Lost);

    /// <inheritdoc cref="CodeMode.WritesLeft"/>
    public int? WritesLeft => Mode?.WritesLeft(Unwritable);

    /// <param name="unlocated">Further units that cannot be read, at unknown positions.</param>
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

    /// <summary>The volumes that can lose the fewest further units, the worst first.</summary>
    public static ImmutableArray<DamagedVolume> TakeWorst(IEnumerable<DamagedVolume> volumes) =>
        [
            .. volumes
                .OrderBy(volume => volume.Damage.DataLeft ?? int.MaxValue)
                .ThenByDescending(volume => volume.Damage.Missing)
                .ThenBy(volume => volume.Id)
                .Take(MaxListed),
        ];
}
