namespace Clustermgr.Sources.Disks;

/// <summary>{disks:[…], marker} of /disk/list and /disk/droppinglist.</summary>
internal static class DiskBatchParser
{
    /// <summary>A batch has at most 200 rows, but the dropping list is a single batch: further rows are left out and
    /// counted.</summary>
    private const int MaxRows = Thresholds.MaxListedDisks;

    /// <summary>Without the chunks, which change all the time: two answers are equal while no disk changes its
    /// state.</summary>
    public static DiskBatch? Parse(ReadOnlyMemory<byte> utf8, out string reason) => Parse(utf8, ReadDisk, out reason);

    /// <summary>A disk without a count of chunks makes the list invalid; one whose count cannot be right has
    /// none.</summary>
    public static DiskBatch? ParseWithChunks(ReadOnlyMemory<byte> utf8, out string reason) =>
        Parse(
            utf8,
            disk =>
                ReadDisk(disk) with
                {
                    FreeChunks = disk.Figure("free_chunk_cnt"u8),
                    OversoldFreeChunks = disk.Figure("oversold_free_chunk_cnt"u8, absent: Absent.Anywhere),
                    UsedChunks = disk.Figure("used_chunk_cnt"u8),
                    Size = disk.Figure("size"u8, absent: Absent.Anywhere),
                    Used = disk.Figure("used"u8, absent: Absent.Anywhere),
                },
            out reason
        );

    private static DiskBatch? Parse(
        ReadOnlyMemory<byte> utf8,
        Func<JsonFields, DiskReading?> readDisk,
        out string reason
    ) =>
        JsonBody.Parse(
            utf8,
            new SchemaLog(strict: true),
            batch => new DiskBatch(
                batch.Rows("disks"u8, MaxRows, readDisk, cut: true),
                batch.Unsigned("marker"u8, absent: Absent.WhenZero) ?? 0
            )
            {
                Cuts = batch.Log.Cuts,
            },
            out reason
        );

    private static DiskReading ReadDisk(JsonFields disk) =>
        new(
            disk.Unsigned("disk_id"u8) ?? 0,
            disk.Text("host"u8) ?? "",
            disk.Text("path"u8) ?? "",
            disk.Text("idc"u8) ?? "",
            disk.Text("rack"u8, absent: Absent.Anywhere) ?? "",
            disk.Flag("readonly"u8) ?? false
        );
}
