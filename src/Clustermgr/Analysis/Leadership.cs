namespace Clustermgr.Analysis;

public static class Leadership
{
    /// <summary>
    /// The member that says StateLeader in the highest term that any fresh answer names, one that answers before one
    /// that does not; null when there is none. A deposed or cut-off leader goes on claiming its old term for up to
    /// 16 s: the higher term is right, even while the new leader itself has not answered yet.
    /// </summary>
    public static MemberRecord? FindLeader(ClusterSnapshot snapshot)
    {
        var highest = HighestTerm(snapshot);
        MemberRecord? leader = null;
        // A loop, like the next: every answer of a member asks dozens of times.
        foreach (var member in snapshot.Members)
        {
            if (
                member.Reading?.Raft is { State: RaftState.Leader } raft
                && raft.Term == highest
                && (leader is null || (member.Up && !leader.Up))
            )
            {
                leader = member;
            }
        }
        return leader;
    }

    /// <summary>The highest term of all fresh answers; null when there is none.</summary>
    public static ulong? HighestTerm(ClusterSnapshot snapshot)
    {
        ulong? highest = null;
        foreach (var member in snapshot.Members)
        {
            highest = member.Reading?.Raft.Term is { } term && !(highest >= term) ? term : highest;
        }
        return highest;
    }

    /// <summary>Whether a member answers and names a leader in the highest term; true for the leader itself. False for
    /// a member that is cut off from the others or still in an old term.</summary>
    public static bool NamesCurrentLeader(ClusterSnapshot snapshot, MemberRecord member) =>
        member is { Up: true, Reading.Raft: { Leader: not 0 } raft } && raft.Term == HighestTerm(snapshot);

    /// <summary>Why a voter must not lead although it replicates, as a sentence that follows its name; null if nothing
    /// is known against it.</summary>
    public static string? FindHandicap(ClusterSnapshot snapshot, MemberRecord? leader, MemberRecord member) =>
        IsApplyStalled(member) is true ? "does not apply entries that are committed"
        : CountsOtherVolumes(snapshot, leader, member) ? "has other metadata than the leader"
        : null;

    /// <summary>Null while one answer is all that shows it: a busy member is often an entry behind.</summary>
    public static bool? IsApplyStalled(MemberRecord member) =>
        member is not { Up: true, NotAppliedSince: { } since } ? false
        : member.HasApplied ? member.RequestedAt - since >= Thresholds.AppliesWithin
        : member.RequestedAt - since >= Thresholds.FirstAppliesWithin ? true
        : null;

    /// <summary>Whether a member is in a state that healthy ones pass through, so that one answer proves
    /// nothing.</summary>
    public static bool IsAnyInTransition(ClusterAnalysis analysis) =>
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
        && NamesCurrentLeader(snapshot, member);

    /// <summary>
    /// Whether a member's answer shows that it is cut off from a leader that answers. An answer with an old term
    /// shows that only if it was requested after the new term was first seen; otherwise the previous state of the
    /// member is kept.
    /// </summary>
    public static bool HasLostLeader(ClusterSnapshot snapshot, MemberRecord member)
    {
        // Members that wait for an election are not cut off: some may still name the leader that is gone.
        if (member.Reading?.Raft is not { } raft || FindLeader(snapshot) is not { Up: true })
        {
            return false;
        }
        if (raft.Term == HighestTerm(snapshot))
        {
            return raft.Leader == 0;
        }
        return snapshot.HighestTermSeen is not { Since: { } since } heard
            || member.RequestedAt > since
            || heard.PartitionedBefore.Contains(member.Name);
    }

    /// <summary>Remembers a new highest term.</summary>
    public static ClusterSnapshot WithHighestTerm(this ClusterSnapshot next, ClusterSnapshot before)
    {
        if (HighestTerm(next) is not { } term || term == before.HighestTermSeen?.Term)
        {
            return next;
        }
        var partitioned = before.Members.Where(member => HasLostLeader(before, member)).Select(member => member.Name);
        return next with
        {
            HighestTermSeen = new TermObservation(term, before.PolledOnce ? next.At : null, [.. partitioned]),
        };
    }

    /// <summary>Distinct node ids of the leaders that answering members name in the highest term; empty when they name
    /// none; null when no member answers, or when none that answers is in the highest term.</summary>
    public static List<ulong>? FindNamedLeaders(ClusterSnapshot snapshot)
    {
        var highest = HighestTerm(snapshot);
        var named = snapshot
            .Members.Where(member => member is { Up: true, Reading.Raft: var raft } && raft.Term == highest)
            .Select(member => member.Reading!.Raft.Leader)
            .ToList();
        return named.Count == 0 ? null : [.. named.Where(leader => leader != 0).Distinct()];
    }
}
