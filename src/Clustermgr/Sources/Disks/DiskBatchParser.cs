using Clustermgr.Formatting;
using Clustermgr.Parsing;

namespace Clustermgr.Sources.Disks;

/// <summary>Parses the {disks:[…], marker} responses of /disk/list and /disk/droppinglist.</summary>
internal static class DiskBatchParser
{
    /// <summary>A batch has at most 200 rows, but the dropping list is not paginated. Excess rows are counted and
    /// dropped.</summary>
    private const int MaxRows = Thresholds.MaxListedDisks;

    /// <summary>Skips chunk counts, which change constantly, so that rows stay equal until a disk changes
    /// state.</summary>
    public static Parsed<DiskBatch> Parse(ReadOnlyMemory<byte> utf8) => Parse(utf8, ReadDisk);

    /// <summary>A missing chunk count makes the response invalid; an implausible count becomes null.</summary>
    public static Parsed<DiskBatch> ParseWithChunks(ReadOnlyMemory<byte> utf8) =>
        Parse(utf8, disk =>
            ReadDisk(disk) with
            {
                FreeChunks = disk.Figure("free_chunk_cnt"u8),
                OversoldFreeChunks = disk.Figure("oversold_free_chunk_cnt"u8, absent: Absent.Anywhere),
                UsedChunks = disk.Figure("used_chunk_cnt"u8),
                Size = disk.Figure("size"u8, absent: Absent.Anywhere),

                Used = disk.Figure("used"u8, absent: Absent.Anywhere),
            }
        );

    private static Parsed<DiskBatch> Parse(ReadOnlyMemory<byte> utf8, Func<JsonFields, DiskReading?> readDisk) =>
        JsonBody.Parse(utf8, new SchemaLog(strict: true), batch => new DiskBatch(
            batch.Rows("disks"u8, MaxRows, readDisk, cut: true),
            batch.Unsigned("marker"u8, absent: Absent.WhenZero) ?? 0
        )
        {
            Cuts = batch.Log.Cuts,
        });

    private static DiskReading ReadDisk(JsonFields disk)
    {
        var (created, updated) = (
            ReadTime(disk.FreeText("create_time"u8)),
            ReadTime(disk.FreeText("last_update_time"u8))
        );
        return new(
            disk.Unsigned("disk_id"u8) ?? 0,
            disk.Text("host"u8) ?? "",
            disk.Text("path"u8) ?? "",
            disk.Text("idc"u8) ?? "",
            disk.Text("rack"u8, absent: Absent.Anywhere) ?? "",
            disk.Flag("readonly"u8) ?? false
        )
        {
            CreatedAt = created,
            ChangedAt = updated - created > TimeSpan.FromMinutes(1) ? updated : null,
        };
    }

    private static DateTimeOffset? ReadTime(string? text) =>
        DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, out var time) ? time : null;
}
