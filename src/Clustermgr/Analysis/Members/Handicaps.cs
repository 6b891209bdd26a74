namespace Clustermgr.Analysis.Members;

/// <summary>Members that replicate the log, and still must not lead.</summary>
public static class Handicaps
{
    /// <summary>Why a voter must not lead although it replicates, as a sentence that follows its name; null if nothing
    /// is known against it.</summary>
    public static string? FindHandicap(ClusterSnapshot snapshot, MemberRecord? leader, MemberRecord member) =>
        member switch
        {
            _ when IsApplyStalled(member) is true => "does not apply entries that are committed",
            _ when CountsOtherVolumes(snapshot, leader, member) => "has other metadata than the leader",
            _ => null,
        };

    /// <summary>Null while one answer is all that shows it: a busy member is often an entry behind.</summary>
    public static bool? IsApplyStalled(MemberRecord member) =>
        (member.Up ? member.RequestedAt - member.NotAppliedSince : null) switch
        {
            null => false,
            var wait when member.HasApplied => wait >= Thresholds.AppliesWithin,
            var wait => wait >= Thresholds.FirstAppliesWithin ? true : null,
        };

    /// <summary>Whether a member is in a state that healthy ones pass through, so that one answer proves
    /// nothing.</summary>
    public static bool IsAnyInTransition(MemberAnalysis analysis) =>
        analysis.Snapshot.Members.Any(member =>
            IsApplyStalled(member) is null
            || member is { Up: true, Reading.Raft.Transferee: > 0 }
            || CountsOtherVolumes(analysis.Snapshot, analysis.Leader, member)
        );

    /// <summary>The volumes that can be allocated may differ: only the leader counts them anew.</summary>
    public static bool CountsOtherVolumes(ClusterSnapshot snapshot, MemberRecord? leader, MemberRecord member) =>
        leader is { Up: true, Reading: { Volumes.Total: { } known, Raft.Applied: { } applied } }
        && member is { Up: true, Reading: { Volumes.Total: { } own, Raft.Applied: { } reached } }
        && own != known
        && reached + Thresholds.CaughtUpLagEntries > applied
        && Leadership.NamesCurrentLeader(snapshot, member);
}
