using Clustermgr.Sources;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

/// <summary>The disks whose state is not normal, such as broken or repairing disks.</summary>
internal sealed class AbnormalDisksDocument(ClusterSnapshot snapshot)
{
    public string? ReadAt => JsonText.FormatTime(snapshot.ToWallClock(snapshot.Disks.ReadAt));
    public bool Truncated => snapshot.Disks.Truncated;
    public IEnumerable<DiskDocument> Rows => snapshot.Disks.Disks.Select(record => new DiskDocument(snapshot, record));
}
