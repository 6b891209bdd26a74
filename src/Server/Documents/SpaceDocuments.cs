namespace ClustermgrExporter.Documents;

/// <summary>The capacity and disk counts of one node type, as reported by the leader.</summary>
internal sealed class NodeTypeDocument(DiskAnalysis analysis, string nodeType, SpaceReading space)
{
    public string NodeType => nodeType;
    public long? TotalBytes => space.Total;
    public long? FreeBytes => space.Free;
    public long? UsedBytes => space.Used;
    public long? WritableBytes => space.Writable;
    public long? ReadonlyBytes => space.Readonly;
    public long? ReservedBytes => space.Reserved;
    public long? Nodes => space.Nodes;
    public long? Disks => space.Disks;
    public IEnumerable<IdcDocument> Idcs =>
        space.Idcs.Select(idc => new IdcDocument(
            idc,
            nodeType == ServiceRecord.Blobnode ? analysis.FindReserve(idc.Idc) : null
        ));
}

/// <summary>The disk counts of one IDC. A disk can be counted in more than one state.</summary>
internal sealed class IdcDocument(IdcReading idc, IdcReserve? reserve)
{
    public string Idc => idc.Idc;
    public long? Total => idc.Total;
    public long? Available => idc.Available;
    public long? Usable => DiskFacts.Usable(idc);
    public long? Readonly => idc.Readonly;
    public long? Expired => idc.Expired;
    public long? Broken => idc.Broken;
    public long? Repairing => idc.Repairing;
    public long? Repaired => idc.Repaired;
    public long? Dropping => idc.Dropping;
    public long? Dropped => idc.Dropped;
    public long? Chunks => idc.Chunks;
    public long? ChunksFree => idc.ChunksFree;
    public long? ChunksUsable => reserve?.Usable;
}

/// <summary>The disks whose state is not normal, such as broken or repairing disks.</summary>
internal sealed class AbnormalDisksDocument(ClusterSnapshot snapshot)
{
    public string? ReadAt => JsonText.FormatTime(snapshot.ToWallClock(snapshot.Disks.ReadAt));
    public bool Truncated => snapshot.Disks.Truncated;
    public IEnumerable<DiskDocument> Rows => snapshot.Disks.Disks.Select(record => new DiskDocument(snapshot, record));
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
