namespace Clustermgr.Sources.Disks;

/// <summary>Ordered from most to least severe, because the row limit drops the last states first.</summary>
public enum DiskState
{
    Broken,
    Repairing,
    Dropping,
    Repaired,
    Dropped,
    Normal,
    Readonly,
}
