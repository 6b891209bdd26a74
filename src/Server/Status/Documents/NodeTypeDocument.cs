using Clustermgr.Analysis.Disks;
using Clustermgr.Sources.Stat;

namespace ClustermgrExporter.Status.Documents;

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
    public IEnumerable<IdcDocument> Idcs => space.Idcs.Select(idc => new IdcDocument(analysis, nodeType, idc));
}
