namespace ClustermgrExporter.Tests.Admin;

/// <summary>The same guards where the command line names one follower, as a sidecar's file does.</summary>
public sealed class SidecarDiskWriteTests() : DiskWriteTests(localMember: 2);
