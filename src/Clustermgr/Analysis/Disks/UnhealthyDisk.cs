using Clustermgr.Sources.Disks;

namespace Clustermgr.Analysis.Disks;

public sealed record UnhealthyDisk(DiskReading Disk, DiskHealth Health);
