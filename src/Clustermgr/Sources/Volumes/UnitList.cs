namespace Clustermgr.Sources.Volumes;

/// <summary>{volume_unit_infos:[…]} of /volume/unit/list: the units that are on one disk.</summary>
public sealed record UnitList(ImmutableArray<UnitId> Units)
{
    internal static UnitList? Parse(ReadOnlyMemory<byte> utf8, out string reason) =>
        JsonBody.Parse(
            utf8,
            new SchemaLog(strict: true),
            list => new UnitList(list.Rows("volume_unit_infos"u8, int.MaxValue, ReadUnit)),
            out reason
        );

    /// <summary>A vuid has 32 bits of volume, 8 of position and 24 of epoch.</summary>
    private static UnitId ReadUnit(JsonFields unit)
    {
        var vuid = unit.Unsigned("vuid"u8) ?? 0;
        return new((uint)(vuid >> 32), (byte)(vuid >> 24));
    }
}

public readonly record struct UnitId(uint Volume, byte Position);
