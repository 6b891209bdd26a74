using Clustermgr.Sources;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Members;

public static class LeaderEligibility
{
    /// <summary>The reason why a member must not become leader, phrased to follow its name; null if none.</summary>
    public static string? FindIneligibleReason(ClusterSnapshot snapshot, MemberRecord? leader, MemberRecord member) =>
        member switch
        {
            _ when IsApplyStalled(member) is true => "does not apply entries that are committed",
            _ when FindLack(snapshot, leader, member) is not null => "knows fewer volumes than another member",
            _ => null,
        };

    /// <summary>Whether the member has stopped applying committed entries. Null if it has been observed too briefly: a
    /// busy member is often one entry behind.</summary>
    public static bool? IsApplyStalled(MemberRecord member) =>
        (member.Up ? member.RequestedAt - member.NotAppliedSince : null) switch
        {
            null => false,
            var wait when member.HasApplied => wait >= Thresholds.AppliesWithin,
            var wait => wait >= Thresholds.FirstAppliesWithin ? true : null,
        };

    /// <summary>Whether any member is in a state that may be transient, so that a single poll is
    /// inconclusive.</summary>
    public static bool IsAnyInTransition(MemberAnalysis analysis) =>
        analysis.Snapshot.Members.Any(member =>
            IsApplyStalled(member) is null
            || member is { Up: true, Reading.Raft.Transferee: > 0 }
            || FindLack(analysis.Snapshot, analysis.Leader, member) is not null
        );

    /// <summary>Finds a member that knows more volumes than this one, although both have caught up; null if there is
    /// none. Volumes are never deleted, so the one with fewer has lost metadata, even if it leads. Allocatable volumes
    /// are not compared, because only the leader recounts them.</summary>
    public static (MemberRecord Other, long Known, long Own)? FindLack(
        ClusterSnapshot snapshot,
        MemberRecord? leader,
        MemberRecord member
    )
    {
        foreach (var other in snapshot.Members)
        {
            if (
                FindCountsOfOneRound(other, member) is var (known, own)
                && known.Exceeds(own)
                && HasCaughtUp(snapshot, leader, member)
                && HasCaughtUp(snapshot, leader, other)
            )
            {
                return (other, known.Total, own.Total);
            }
        }
        return null;
    }

    /// <summary>Whether the member has caught up, and no other knows more volumes.</summary>
    public static bool IsComplete(ClusterSnapshot snapshot, MemberRecord? leader, MemberRecord member) =>
        HasCaughtUp(snapshot, leader, member) && FindLack(snapshot, leader, member) is null;

    private static bool HasCaughtUp(ClusterSnapshot snapshot, MemberRecord? leader, MemberRecord member) =>
        leader is { Up: true }
        && FindCountsOfOneRound(leader, member) is var (known, own)
        && own.Applied + Thresholds.CaughtUpLagEntries > known.Applied
        && Leadership.NamesCurrentLeader(snapshot, member);

    /// <summary>The latest counts that were requested together. Members respond one after the other, so the faster one
    /// is a round ahead until the slower one has responded.</summary>
    private static (VolumeCount Other, VolumeCount Member)? FindCountsOfOneRound(
        MemberRecord other,
        MemberRecord member
    )
    {
        if (other.VolumeCount is not { } known || member.VolumeCount is not { } own)
        {
            return null;
        }
        return (
            FindNearest(known, other.PreviousVolumeCount, own),
            FindNearest(own, member.PreviousVolumeCount, known)
        );

        static VolumeCount FindNearest(VolumeCount latest, VolumeCount? previous, VolumeCount other) =>
            previous is not null && other.RequestedAt - previous.RequestedAt < latest.RequestedAt - other.RequestedAt
                ? previous
                : latest;
    }
}
