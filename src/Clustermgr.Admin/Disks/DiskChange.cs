namespace Clustermgr.Admin.Disks;

public enum DiskChange
{
    Broken,
    Readonly,
    Writable,
    Drop,
}
