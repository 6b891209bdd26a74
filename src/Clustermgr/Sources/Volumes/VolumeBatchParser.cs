using Clustermgr.Formatting;
using Clustermgr.Parsing;

namespace Clustermgr.Sources.Volumes;

internal static class VolumeBatchParser
{
    /// <summary>clustermgr returns at most 2,000 volumes per batch; the limit leaves a margin.</summary>
    private const int MaxRows = 4096;

    /// <summary>The widest known code mode has 38 units; the limit leaves a margin.</summary>
    private const int MaxUnits = 256;

    public static Parsed<VolumeBatch> Parse(ReadOnlyMemory<byte> utf8) => Parse(utf8, false);

    public static Parsed<VolumeBatch> ParseWithUnits(ReadOnlyMemory<byte> utf8) => Parse(utf8, true);

    /// <summary>Like <see cref="ParseWithUnits"/>, but slower, and with memory for only one volume's JSON.</summary>
    public static Parsed<VolumeBatch> ParseOneByOne(ReadOnlyMemory<byte> utf8)
    {
        if (JsonBody.FindRows(utf8.Span, "volumes"u8) is not { } rows)
        {
            return ParseWithUnits(utf8);
        }
        var volumes = ImmutableArray.CreateBuilder<VolumeRow>(rows.Count);
        var log = new SchemaLog(strict: true);
        foreach (var row in rows)
        {
            var (parsed, reason) = JsonBody.Parse<VolumeRow[]>(utf8[row], log, fields => [ReadVolume(fields, true)]);
            if (parsed is not [var volume])
            {
                return new Invalid(reason);
            }
            volumes.Add(volume);
        }
        return new VolumeBatch(volumes.MoveToImmutable(), 0, utf8.Length);
    }

    private static Parsed<VolumeBatch> Parse(ReadOnlyMemory<byte> utf8, bool units) =>
        JsonBody.Parse(utf8, new SchemaLog(strict: true), batch => new VolumeBatch(
            batch.Rows("volumes"u8, MaxRows, volume => ReadVolume(volume, units)),
            batch.Unsigned("marker"u8, absent: Absent.WhenZero) ?? 0,
            utf8.Length
        ));

    /// <summary>Since June 2026, master leaves out every field that is 0. The id, the code mode and the status never
    /// are.</summary>
    private static VolumeRow ReadVolume(JsonFields volume, bool units)
    {
        var id = volume.Unsigned("vid"u8) ?? 0;
        var mode = volume.Count("code_mode"u8) ?? 0;
        var health = volume.Signed("health_score"u8, absent: Absent.WhenZero) ?? 0;
        if (health is > 0 or < -MaxUnits || mode > int.MaxValue)
        {
            throw new InvalidBodyException($"volume {id} has health_score {health} and code_mode {mode}");
        }
        return new VolumeRow(id, (int)mode, (int)-health)
        {
            Status = (int)Math.Min(volume.Count("status"u8) ?? 0, int.MaxValue),
            Size = volume.Count("total"u8, absent: Absent.WhenZero) ?? 0,
            Free = volume.Count("free"u8, absent: Absent.WhenZero) ?? 0,
            Used = volume.Count("used"u8, absent: Absent.WhenZero) ?? 0,
            Units = units || health < 0 ? volume.Rows("units"u8, MaxUnits, ReadUnit, absent: Absent.Anywhere) : [],
        };
    }

    private static VolumeUnit ReadUnit(JsonFields unit) =>
        new(unit.Unsigned("disk_id"u8) ?? 0, unit.Text("host"u8) ?? "");
}
