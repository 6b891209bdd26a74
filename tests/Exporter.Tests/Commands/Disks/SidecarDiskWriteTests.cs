namespace ClustermgrExporter.Tests.Commands.Disks;

/// <summary>Repeats the disk command tests with only one follower's URL, as in a sidecar's configuration.</summary>
public sealed class SidecarDiskWriteTests() : DiskWriteTests(localMember: 2);
