using Clustermgr.Analysis.Disks;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

/// <summary>The disk counts of one IDC. A disk can be counted in more than one state.</summary>
internal sealed class IdcDocument(DiskAnalysis analysis, string nodeType, IdcReading idc)
{
    public string Idc => idc.Idc;
    public long? Total => idc.Total;
    public long? Available => idc.Available;
    public long? Usable => analysis.CountUsable(nodeType, idc);
    public long? Readonly => idc.Readonly;
    public long? Expired => analysis.CountExpired(nodeType, idc);
    public long? Broken => idc.Broken;
    public long? Repairing => idc.Repairing;
    public long? Repaired => idc.Repaired;
    public long? Dropping => idc.Dropping;
    public long? Dropped => idc.Dropped;
    public long? Chunks => idc.Chunks;
    public long? ChunksFree => idc.ChunksFree;
    public long? ChunksUsable => nodeType == ServiceRecord.Blobnode ? analysis.FindReserve(idc.Idc)?.Usable : null;
}

internal sealed class DiskDocument(ClusterSnapshot snapshot, DiskRecord record)
{
    public string Id => JsonText.FormatId(record.Disk.Id);
    public string? Host => record.Disk.Host;
    public string? Path => record.Disk.Path;
    public string? Idc => record.Disk.Idc;
    public string? Rack => record.Disk.Rack;
    public string State => record.State.Name;
    public string? Since => JsonText.FormatTime(snapshot.ToWallClock(record.Since));
    public bool? Replaced => snapshot.Disks.Replaced.TryGetValue(record.Disk.Id, out var replaced) ? replaced : null;

    /// <summary>The number of volume units still on the disk; null if it has not been read.</summary>
    public long? Units => snapshot.Disks.Progress.GetValueOrDefault(record.Disk.Id)?.Left;
}
