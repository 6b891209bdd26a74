using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Commands.Disks;

internal sealed class ListedDiskDocument(ListedDisk listed)
{
    private DiskReading Disk => listed.Disk;

    public string Id => JsonText.FormatId(Disk.Id);
    public string Idc => Disk.Idc;
    public string Rack => Disk.Rack;
    public string Host => Disk.Host;
    public string Path => Disk.Path;
    public string State => listed.State.Name;
    public bool Silent => listed.IsExpired;
    public string Health => LabelNames.ToLabel(listed.Measured.Health);
    public double? LatencySeconds => listed.Measured.LatencySeconds;
    public double? PeerLatencySeconds => listed.Measured.PeerLatencySeconds;
    public long? BadShards => listed.Measured.BadShards;
    public long? SizeBytes => Disk.Size;
    public long? UsedBytes => Disk.Used;

    public double? UsedShare => DiskUse.Of([listed]).Share;

    public long? ChunksUsed => Disk.UsedChunks;
    public long? ChunksFree => Disk.FreeChunks;
    public long? ChunksUsable => listed.UsableChunks;
}
