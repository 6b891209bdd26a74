namespace Clustermgr.Sources.Disks;

/// <summary>Consecutive samples in which an IO pool had operations in flight, and completed none.</summary>
public readonly record struct IoStall(int Pool, long Completed, DateTimeOffset Since, int Samples);
