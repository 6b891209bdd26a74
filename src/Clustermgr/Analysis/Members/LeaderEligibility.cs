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
        leader is { Up: true, Reading: { Volumes.Total: { } known, Raft.Applied: { } applied } }
        && member is { Up: true, Reading: { Volumes.Total: { } own, Raft.Applied: { } reached } }
        // The response with the longer log can include volumes that were created after the other response.
        && (
            known - own > (applied > reached ? leader.NewVolumes : 0)
            || own - known > (reached > applied ? member.NewVolumes : 0)
        )
        && reached + Thresholds.CaughtUpLagEntries > applied
        && Leadership.NamesCurrentLeader(snapshot, member);
}
