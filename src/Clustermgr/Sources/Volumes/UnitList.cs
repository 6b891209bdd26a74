namespace Clustermgr.Sources.Volumes;

/// <summary>{volume_unit_infos:[…]} of /volume/unit/list: the units that are on one disk.</summary>
/// <param name="Volumes">The id of each unit's volume.</param>
public sealed record UnitList(ImmutableArray<uint> Volumes)
{
    internal static UnitList? Parse(ReadOnlyMemory<byte> utf8, out string reason) =>
        JsonBody.Parse(
            utf8,
            new SchemaLog(strict: true),
            list => new UnitList(list.Rows("volume_unit_infos"u8, int.MaxValue, ReadVolume)),
            out reason
        );

    private static uint ReadVolume(JsonFields unit) => (uint)((unit.Unsigned("vuid"u8) ?? 0) >> 32);
}
