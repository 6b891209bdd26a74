using System.Numerics;
using Clustermgr.Sources.Services;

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
