namespace Clustermgr.Sources.Disks;

/// <summary>A job that moves one unit of a volume.</summary>
/// <param name="Stage">preparing, working or finishing.</param>
/// <param name="TargetDisk">0 until the job has a target.</param>
public sealed record DiskJob(ulong Volume, string Stage, ulong TargetDisk, string TargetHost);
