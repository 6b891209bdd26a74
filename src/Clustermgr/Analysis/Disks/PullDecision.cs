using Clustermgr.Sources.Disks;

namespace Clustermgr.Analysis.Disks;

/// <summary>Whether a disk may be pulled out, provided that no newer disk has taken its place.</summary>
public static class PullDecision
{
    public const string InUse = "it is in use";

    /// <param name="units">The volume units on the disk; null if they are not known, and then neither is the
    /// answer.</param>
    public static (bool? MayBePulled, string Reason) Decide(DiskState state, long? units, string path)
    {
        var beforeStart = $"before the blobnode starts again, take {path} out of disks in its file";
        return (state, units) switch
        {
            (_, null) => (null, "its units cannot be counted now"),
            (DiskState.Repaired, 0) => (
                true,
                $"no unit of any volume is on it, and none will be; {beforeStart}, or put a new disk there"
            ),
            (DiskState.Dropped, 0) => (true, $"no unit of any volume is on it, and none will be; {beforeStart}"),
            (DiskState.Repaired or DiskState.Dropped, _) => (
                false,
                "volumes still have units on it, and no task is moving them"
            ),
            (DiskState.Normal, 0) => (
                false,
                "no unit of any volume is on it, and new ones may be placed there: drop it first"
            ),
            (DiskState.Broken or DiskState.Repairing, 0) => (
                true,
                $"no unit of any volume is on it; {beforeStart}, or put a new disk there once it is repaired"
            ),
            (_, 0) => (true, $"no unit of any volume is on it; {beforeStart}"),
            (DiskState.Broken or DiskState.Repairing, _) => (false, "its repair has not finished"),
            (DiskState.Dropping, _) => (false, "its units are still being moved"),
            _ => (false, InUse),
        };
    }
}
