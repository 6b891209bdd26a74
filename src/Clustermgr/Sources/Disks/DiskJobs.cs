namespace Clustermgr.Sources.Disks;

public sealed record DiskJobs(ImmutableArray<DiskJob> Jobs);
