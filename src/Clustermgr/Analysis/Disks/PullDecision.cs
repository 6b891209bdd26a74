using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;

namespace Clustermgr.Analysis.Disks;

/// <summary>Whether a disk may be pulled out, provided that no newer disk has taken its place.</summary>
public static class PullDecision
{
    /// <param name="units">The volume units on the disk; null if they are not known, and then neither is the
    /// answer.</param>
    public static (bool? MayBePulled, Message Reason) Decide(DiskState state, long? units, string path)
    {
        var beforeStart = Messages.RemovePath(path);
        return (state, units) switch
        {
            (_, null) => (null, Messages.UnitsUncounted),
            (DiskState.Repaired, 0) => (true, Messages.EmptyForGood(Messages.OrNewDisk(beforeStart))),
            (DiskState.Dropped, 0) => (true, Messages.EmptyForGood(beforeStart)),
            (DiskState.Repaired or DiskState.Dropped, _) => (false, Messages.UnitsAreLeft),
            (DiskState.Normal, 0) => (false, Messages.EmptyButInService),
            (DiskState.Broken or DiskState.Repairing, 0) => (
                true,
                Messages.EmptyNow(Messages.OrNewDiskLater(beforeStart))
            ),
            (_, 0) => (true, Messages.EmptyNow(beforeStart)),
            (DiskState.Broken or DiskState.Repairing, _) => (false, Messages.RepairUnfinished),
            (DiskState.Dropping, _) => (false, Messages.UnitsStillMove),
            _ => (false, Messages.DiskInUse),
        };
    }
}
