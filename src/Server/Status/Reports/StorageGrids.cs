using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Volumes;

namespace ClustermgrExporter.Status.Reports;

/// <summary>Builds the disk, space and volume tables from the leader's statistics. Without a leader they are
/// empty.</summary>
internal static class StorageGrids
{
    public static IEnumerable<ReportTable> Disks(DiskAnalysis analysis) =>
        DiskFacts
            .NodeTypes(analysis.LeaderStat)
            .Where(node => !node.Space.Idcs.IsEmpty)
            .Select(node => Disks(analysis, node.Type, node.Space));

    public static ReportTable Space(StatReading? leader)
    {
        // From v3.6.0 on, /stat always has shardnodes. Skip them without disks, or they would look full.
        var types = DiskFacts.NodeTypes(leader).Where(node => node.Type == "blobnode" || !node.Space.Idcs.IsEmpty);
        return new TableBuilder<(string Type, SpaceReading Space)>(types)
            .Add("SPACE", node => $"{node.Type}s")
            .Add("TOTAL", node => ReportCell.Bytes(node.Space.Total))
            .Add("USED", node => ReportCell.Bytes(node.Space.Used))
            .Add("FREE", node => ReportCell.Bytes(node.Space.Free))
            .Add("WRITABLE", node => ReportCell.Bytes(node.Space.Writable))
            .Add("READONLY", node => ReportCell.Bytes(node.Space.Readonly), dropOrder: 1)
            .Add("RESERVED", node => ReportCell.Bytes(node.Space.Reserved), dropOrder: 2)
            .Build("space");
    }

    public static ReportTable CreateImpactGrid(RemovalImpact? impact) =>
        new TableBuilder<CodeModeImpact>(impact?.Modes ?? [])
            .Add("WITHOUT IT", mode => mode.CodeMode)
            .Add("VOLUMES AFFECTED", mode => ReportCell.Count<long>(mode.Affected))
            .Add("NO SPARE UNIT", mode => Impact(mode.NothingLeft, TextStyle.Ticket))
            .Add("DATA LOST", mode => Impact(mode.DataLost, TextStyle.Page))
            .Add("WRITES STOP", mode => Impact(mode.WritesStop, TextStyle.Page))
            .Build("volumes without it");

    /// <summary>Builds the table of the volumes that a simulated removal would leave without redundancy.</summary>
    public static ReportTable Worst(RemovalImpact? impact) =>
        new TableBuilder<DamagedVolume>(impact?.Worst ?? [])
            .Add("VOLUME", volume => ReportCell.Id(volume.Id))
            .Add("CODE", volume => volume.Damage.ModeName)
            .Add("UNITS MISSING THEN", volume => ReportCell.Count<int>(volume.Damage.Missing))
            .Add("CAN STILL LOSE", volume => DiskReports.Left(volume.Damage.DataLeft, "may be lost"))
            .Build("worst volumes without it");

    private static ReportCell Impact(long volumes, TextStyle style) =>
        ReportCell.Count<long>(volumes) with
        {
            Style = volumes > 0 ? style : TextStyle.None,
        };

    public static ReportTable Volumes(StatReading? leader) =>
        new TableBuilder<VolumeReading>(leader?.Volumes is { } reading ? [reading] : [])
            .Add("VOLUMES", volumes => ReportCell.Count(volumes.Total))
            .Add("ALLOCATABLE", volumes => ReportCell.Count(volumes.Allocatable))
            .Add("IDLE", volumes => ReportCell.Count(volumes.Idle))
            .Add("ACTIVE", volumes => ReportCell.Count(volumes.Active))
            .Add("LOCKED", volumes => ReportCell.Count(volumes.Locked))
            .Add("UNLOCKING", volumes => ReportCell.Count(volumes.Unlocking))
            .Build("volumes", key: _ => "");

    /// <summary>Builds the table of disk counts by IDC. The states overlap; "usable" disks accept writes.</summary>
    private static ReportTable Disks(DiskAnalysis analysis, string type, SpaceReading space)
    {
        var isBlobnode = type == "blobnode";
        long? GetFree(IdcReading idc) => isBlobnode ? analysis.FindReserve(idc.Idc)?.Usable : idc.ShardsFree;
        return new TableBuilder<IdcReading>(space.Idcs)
            .Add(isBlobnode ? "DISKS BY IDC" : "SHARD DISKS BY IDC", idc => idc.Idc)
            .Add("TOTAL", idc => ReportCell.Count(idc.Total), dropOrder: 2)
            .Add("USABLE", idc => ReportCell.Count(analysis.CountUsable(type, idc)))
            .Add("EXPIRED", idc => ReportCell.Count(analysis.CountExpired(type, idc)))
            .Add("BROKEN", idc => ReportCell.Count(idc.Broken))
            .Add("REPAIRING", idc => ReportCell.Count(idc.Repairing))
            .Add("DROPPING", idc => ReportCell.Count(idc.Dropping), dropOrder: 3)
            .Add(isBlobnode ? "CHUNKS FREE" : "SHARDS FREE", idc => ReportCell.Count(GetFree(idc)), dropOrder: 1)
            .Add("REPAIRED", idc => ReportCell.Count(idc.Repaired), dropOrder: 5)
            .Add("DROPPED", idc => ReportCell.Count(idc.Dropped), dropOrder: 6)
            .Add("READONLY", idc => ReportCell.Count(idc.Readonly), dropOrder: 4)
            .Build($"{type}s by IDC");
    }
}
