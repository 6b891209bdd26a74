namespace Clustermgr.Analysis.Disks;

/// <summary>The availability of the volume units on a disk, best state first.</summary>
public enum UnitState
{
    Writable,

    /// <summary>The disk is read-only or being dropped.</summary>
    ReadOnly,

    /// <summary>The blobnode may still serve reads. Data-loss alerts count the unit as present, but simulated removals
    /// count it as lost.</summary>
    Doubtful,
    Lost,
}
