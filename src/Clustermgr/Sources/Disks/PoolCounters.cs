namespace Clustermgr.Sources.Disks;

/// <summary>The counters of one IO pool of one disk, since the blobnode started.</summary>
/// <param name="Started">Operations that a worker has taken.</param>
/// <param name="Milliseconds">The service time of the completed operations.</param>
public readonly record struct PoolCounters(long Started, long Completed, double Milliseconds);
