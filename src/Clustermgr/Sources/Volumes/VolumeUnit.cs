namespace Clustermgr.Sources.Volumes;

/// <param name="Host">The URL of the disk's blobnode.</param>
public readonly record struct VolumeUnit(ulong DiskId, string Host);
