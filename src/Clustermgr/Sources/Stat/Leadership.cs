namespace Clustermgr.Sources.Stat;

public static class Leadership
{
    /// <summary>Returns the member that reports StateLeader in the highest known term, preferring one that is up; null
    /// if there is none. A deposed or partitioned leader keeps its claim for up to 16 s, so older terms are ignored
    /// even before the new leader has responded.</summary>
    public static MemberRecord? FindLeader(ClusterSnapshot snapshot)
    {
        var highest = HighestTerm(snapshot);
        MemberRecord? leader = null;
        // A loop instead of LINQ, because this runs dozens of times per response.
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

    public static ulong? HighestTerm(ClusterSnapshot snapshot)
    {
        ulong? highest = null;
        foreach (var member in snapshot.Members)
        {
            highest = member.Reading?.Raft.Term is { } term && !(highest >= term) ? term : highest;
        }
        return highest;
    }

    /// <summary>Whether a member is up and reports a leader (possibly itself) in the highest term. False for a member
    /// that is partitioned or still in an old term.</summary>
    public static bool NamesCurrentLeader(ClusterSnapshot snapshot, MemberRecord member) =>
        member is { Up: true, Reading.Raft: { Leader: not 0 } raft } && raft.Term == HighestTerm(snapshot);

    /// <summary>Returns the distinct leader IDs that responding members report in the highest term. The list is empty
    /// if they report no leader, and null if no responding member is in that term.</summary>
    public static List<ulong>? FindNamedLeaders(ClusterSnapshot snapshot)
    {
        var highest = HighestTerm(snapshot);
        List<ulong>? named = null;
        foreach (var member in snapshot.Members)
        {
            if (member is { Up: true, Reading.Raft: var raft } && raft.Term == highest)
            {
                named ??= [];
                if (raft.Leader != 0 && !named.Contains(raft.Leader))
                {
                    named.Add(raft.Leader);
                }
            }
        }
        return named;
    }

    /// <summary>Finds a member by node ID. If two addresses have that ID, prefers the one that responds.</summary>
    public static MemberRecord? FindMember(ClusterSnapshot snapshot, ulong id) =>
        snapshot.Members.Where(member => member.NodeId == id).MaxBy(member => member.Up);

    public static int MajorityOf(int voters) => (voters / 2) + 1;
}
