namespace Clustermgr.Analysis.Disks;

/// <summary>The measured health of a disk, worst first. docs/alerting-reference.md explains the thresholds.</summary>
public enum DiskHealth
{
    /// <summary>The blobnode or clustermgr reports the disk as failing, broken, in repair or repaired.</summary>
    Failed,
    Hung,

    /// <summary>The disk made no progress during a one-off check, which is too short to call it hung.</summary>
    Suspect,
    Corrupt,
    Slow,
    Ok,

    /// <summary>The disk is idle, or the counters of its blobnode cannot be read.</summary>
    Unmeasured,
}
