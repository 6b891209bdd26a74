namespace ClustermgrExporter.Commands.Disks;

internal sealed record DiskListDocument(int Version, string Cluster, IEnumerable<ListedDiskDocument> Disks);
