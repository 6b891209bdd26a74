namespace ClustermgrExporter.Web.Reports;

/// <summary>Builds the disk, space and volume tables from the leader's statistics. Without a leader they are
/// empty.</summary>
internal static class StorageGrids
{
    public static IEnumerable<ReportTable> Disks(DiskAnalysis analysis) =>
        DiskFacts
            .NodeTypes(analysis.LeaderStat)
            .Where(node => !node.Space.Idcs.IsEmpty)
            .Select(node =>
                node.Type == "blobnode"
                    ? Disks(
                        "blobnodes",
                        "DISKS BY IDC",
                        "CHUNKS FREE",
                        idc => analysis.FindReserve(idc.Idc)?.Usable,
                        node.Space
                    )
                    : Disks("shardnodes", "SHARD DISKS BY IDC", "SHARDS FREE", idc => idc.ShardsFree, node.Space)
            );

    public static ReportTable Space(StatReading? leader)
    {
        // CubeFS master always sends shardnode statistics. Skip them without disks, or they would look full.
        var types = DiskFacts
            .NodeTypes(leader)
            .Where(node => node.Type == "blobnode" || !node.Space.Idcs.IsEmpty)
            .Select(node => (Name: $"{node.Type}s", node.Space));
        return new ReportTable(
            "space",
            [
                .. ReportTable.CreateColumns("SPACE", "TOTAL", "USED", "FREE", "WRITABLE"),
                new("READONLY", DropOrder: 1),
                new("RESERVED", DropOrder: 2),
            ],
            [
                .. types.Select(type => new ReportRow(
                    type.Name,
                    [
                        type.Name,
                        ReportCell.Bytes(type.Space.Total),
                        ReportCell.Bytes(type.Space.Used),
                        ReportCell.Bytes(type.Space.Free),
                        ReportCell.Bytes(type.Space.Writable),
                        ReportCell.Bytes(type.Space.Readonly),
                        ReportCell.Bytes(type.Space.Reserved),
                    ]
                )),
            ]
        );
    }

    public static ReportTable CreateImpactGrid(RemovalImpact? impact) =>
        new(
            "volumes without it",
            ReportTable.CreateColumns("WITHOUT IT", "VOLUMES AFFECTED", "NO SPARE UNIT", "DATA LOST", "WRITES STOP"),
            [
                .. (impact?.Modes ?? []).Select(mode => new ReportRow(
                    mode.CodeMode,
                    [
                        mode.CodeMode,
                        ReportCell.Count<long>(mode.Affected),
                        Impact(mode.NothingLeft, TextStyle.Ticket),
                        Impact(mode.DataLost, TextStyle.Page),
                        Impact(mode.WritesStop, TextStyle.Page),
                    ]
                )),
            ]
        );

    /// <summary>Builds the table of the volumes that a simulated removal would leave without redundancy.</summary>
    public static ReportTable Worst(RemovalImpact? impact) =>
        new(
            "worst volumes without it",
            ReportTable.CreateColumns("VOLUME", "CODE", "UNITS MISSING THEN", "CAN STILL LOSE"),
            [
                .. (impact?.Worst ?? []).Select(volume => new ReportRow(
                    $"{volume.Id}",
                    [
                        ReportCell.Id(volume.Id),
                        volume.Damage.ModeName,
                        ReportCell.Count<int>(volume.Damage.Missing),
                        DiskReports.Left(volume.Damage.DataLeft, "may be lost"),
                    ]
                )),
            ]
        );

    private static ReportCell Impact(long volumes, TextStyle style) =>
        ReportCell.Count<long>(volumes) with
        {
            Style = volumes > 0 ? style : TextStyle.None,
        };

    public static ReportTable Volumes(StatReading? leader) =>
        new(
            "volumes",
            ReportTable.CreateColumns("VOLUMES", "ALLOCATABLE", "IDLE", "ACTIVE", "LOCKED", "UNLOCKING"),
            leader?.Volumes is { } volumes
                ?
                [
                    new ReportRow(
                        "",
                        [
                            ReportCell.Count(volumes.Total),
                            ReportCell.Count(volumes.Allocatable),
                            ReportCell.Count(volumes.Idle),
                            ReportCell.Count(volumes.Active),
                            ReportCell.Count(volumes.Locked),
                            ReportCell.Count(volumes.Unlocking),
                        ]
                    ),
                ]
                : []
        );

    /// <summary>Builds the table of disk counts by IDC. The states overlap; "usable" disks accept writes.</summary>
    private static ReportTable Disks(
        string type,
        string title,
        string freeTitle,
        Func<IdcReading, long?> free,
        SpaceReading space
    )
    {
        (string Title, int DropOrder, Func<IdcReading, long?> Count)[] columns =
        [
            ("TOTAL", 2, idc => idc.Total),
            ("USABLE", 0, DiskFacts.Usable),
            ("EXPIRED", 0, idc => idc.Expired),
            ("BROKEN", 0, idc => idc.Broken),
            ("REPAIRING", 0, idc => idc.Repairing),
            ("DROPPING", 3, idc => idc.Dropping),
            (freeTitle, 1, free),
            ("REPAIRED", 5, idc => idc.Repaired),
            ("DROPPED", 6, idc => idc.Dropped),
            ("READONLY", 4, idc => idc.Readonly),
        ];
        return new(
            $"{type} by IDC",
            [new(title), .. columns.Select(column => new ReportColumn(column.Title, DropOrder: column.DropOrder))],
            [
                .. space.Idcs.Select(idc => new ReportRow(
                    idc.Idc,
                    [idc.Idc, .. columns.Select(column => ReportCell.Count(column.Count(idc)))]
                )),
            ]
        );
    }
}
