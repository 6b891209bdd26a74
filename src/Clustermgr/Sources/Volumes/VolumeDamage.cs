using Clustermgr.Sources.Services;

namespace Clustermgr.Sources.Volumes;

/// <summary>The number of unavailable units of a volume.</summary>
/// <param name="Missing">Unreadable units, including local parity.</param>
/// <param name="Lost">Unreadable units, excluding local parity.</param>
/// <param name="Unwritable">Unwritable units, excluding local parity.</param>
public readonly record struct VolumeDamage(int CodeMode, int Missing, int Lost, int Unwritable)
{
    /// <summary>Null if the code mode is unknown or was not read.</summary>
    public CodeMode? Mode { get; private init; } = Services.CodeMode.Find(CodeMode);

    public string ModeName => CodeMode == Services.CodeMode.Unread ? "unknown" : Mode?.Name ?? $"{CodeMode}";

    public int? DataLeft => Mode?.DataLeft(Lost);

    public int? WritesLeft => Mode?.WritesLeft(Unwritable);

    /// <param name="unlocated">The number of additional unreadable units whose positions are unknown.</param>
    public static VolumeDamage Create(
        CodeModePolicies modes,
        int codeMode,
        UnitSet lost,
        UnitSet unwritable,
        int unlocated = 0
    )
    {
        var mode = modes.FindMode(codeMode);
        return new(
            codeMode,
            lost.Count + unlocated,
            lost.CountWithoutLocalParity(mode) + unlocated,
            unwritable.CountWithoutLocalParity(mode) + unlocated
        )
        {
            Mode = mode,
        };
    }
}
