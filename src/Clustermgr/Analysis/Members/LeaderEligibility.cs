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
            _ when CountsOtherVolumes(snapshot, leader, member) => "has metadata that differs from the leader's",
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
            || CountsOtherVolumes(analysis.Snapshot, analysis.Leader, member)
        );

    /// <summary>Whether a caught-up member reports a different volume total than the leader. Allocatable volumes are
    /// not compared, because only the leader recounts them.</summary>
    public static bool CountsOtherVolumes(ClusterSnapshot snapshot, MemberRecord? leader, MemberRecord member) =>
        leader is { Up: true }
        && FindCountsOfOneRound(leader, member) is var (known, own)
        && (known.Exceeds(own) || own.Exceeds(known))
        && own.Applied + Thresholds.CaughtUpLagEntries > known.Applied
        && Leadership.NamesCurrentLeader(snapshot, member);

    /// <summary>The latest counts that were requested together. Members respond one after the other, so the faster one
    /// is a round ahead until the slower one has responded.</summary>
    internal static (VolumeCount Leader, VolumeCount Member)? FindCountsOfOneRound(
        MemberRecord leader,
        MemberRecord member
    )
    {
        if (leader.VolumeCount is not { } known || member.VolumeCount is not { } own)
        {
            return null;
        }
        return (
            FindNearest(known, leader.PreviousVolumeCount, own),
            FindNearest(own, member.PreviousVolumeCount, known)
        );

        static VolumeCount FindNearest(VolumeCount latest, VolumeCount? previous, VolumeCount other) =>
            previous is not null && other.RequestedAt - previous.RequestedAt < latest.RequestedAt - other.RequestedAt
                ? previous
                : latest;
    }
}
