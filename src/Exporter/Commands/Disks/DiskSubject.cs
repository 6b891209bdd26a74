using Clustermgr.Analysis.Volumes;
using Clustermgr.Sources.Disks;

namespace ClustermgrExporter.Commands.Disks;

/// <param name="Host">A URL, host:port or host name; empty if a single disk is selected.</param>
internal sealed record DiskSubject(ulong? Disk, string Host)
{
    public bool Matches(DiskReading disk) => Disk is { } id ? disk.Id == id : RemovalImpact.IsHost(disk.Host, Host);

    public override string ToString() => Disk is { } id ? $"disk {id}" : $"blobnode {Host}";
}
