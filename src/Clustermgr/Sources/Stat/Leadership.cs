namespace Clustermgr.Sources.Stat;

/// <summary>Queries on what the members report about raft.</summary>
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

    /// <summary>The member with a node id. If two addresses lead to it, the one that answers.</summary>
    public static MemberRecord? FindMember(ClusterSnapshot snapshot, ulong id) =>
        snapshot.Members.Where(member => member.NodeId == id).MaxBy(member => member.Up);

    public static int MajorityOf(int voters) => (voters / 2) + 1;
}
