namespace Clustermgr.Sources.Disks;

public readonly record struct ShardId(ulong Vuid, ulong Bid);
