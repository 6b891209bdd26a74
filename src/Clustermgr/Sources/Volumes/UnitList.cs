using Clustermgr.Formatting;
using Clustermgr.Parsing;

namespace Clustermgr.Sources.Volumes;

public sealed record UnitList(ImmutableArray<UnitId> Units)
{
    internal static Parsed<UnitList> Parse(ReadOnlyMemory<byte> utf8) =>
        JsonBody.Parse(utf8, new SchemaLog(strict: true), list => new UnitList(
            list.Rows("volume_unit_infos"u8, int.MaxValue, ReadUnit)
        ));

    /// <summary>A vuid consists of the volume ID (32 bits), the unit's position (8) and an epoch (24).</summary>
    private static UnitId ReadUnit(JsonFields unit)
    {
        var vuid = unit.Unsigned("vuid"u8) ?? 0;
        return new((uint)(vuid >> 32), (byte)(vuid >> 24));
    }
}
