namespace Clustermgr.Sources.Stat;

/// <summary>
/// What a leader and a member that names it, by another address, had committed at one instant. In one cluster the
/// leader has soon committed what a follower had, and a follower what the leader says that it has. Where the addresses
/// agree, a contradiction is a loss of data, and CommitWentBack reports it.
/// </summary>
/// <param name="Leaders">Commit of the leader, at most what the member has according to it.</param>
/// <param name="Agrees">Whether these commits fit those of the comparison before; false for the first.</param>
/// <param name="ContradictsSince">Since when no comparison has fitted; null when the last one did.</param>
public sealed record CommitComparison(
    ulong Term,
    DateTimeOffset At,
    ulong Leaders,
    ulong Members,
    bool Agrees,
    DateTimeOffset? ContradictsSince
)
{
    private static readonly TimeSpan ProofDuration = TimeSpan.FromMinutes(1);

    public bool IsProof => At - ContradictsSince >= ProofDuration;
}

public static class CommitComparisons
{
    /// <summary>Compares a member that has just answered with every other one.</summary>
    /// <param name="answered">With the answer as its reading.</param>
    public static ClusterSnapshot CompareCommits(
        this ClusterSnapshot snapshot,
        MemberRecord answered,
        DateTimeOffset at
    )
    {
        foreach (var other in snapshot.Members)
        {
            if (other is { Up: true, Reading: not null } && other.Name != answered.Name)
            {
                snapshot = Compare(Compare(snapshot, answered, other, at), other, answered, at);
            }
        }
        return snapshot;
    }

    private static ClusterSnapshot Compare(
        ClusterSnapshot snapshot,
        MemberRecord leader,
        MemberRecord member,
        DateTimeOffset at
    )
    {
        if (
            leader.Reading!.Raft is not { State: RaftState.Leader, Commit: { } leaders } leads
            || member.Reading!.Raft is not { Commit: { } members } raft
            || (raft.Term, raft.Leader) != (leads.Term, leads.NodeId)
            || !ForeignMembers.NamesOtherAddress(member, leader)
        )
        {
            return snapshot;
        }
        // The leader's own row says nothing: then two members lead under one id.
        if (raft.NodeId != leads.NodeId)
        {
            var row = leads.Peers.FirstOrDefault(peer => peer.Id == raft.NodeId);
            if (row is not { Active: not false, State: PeerState.Replicate, Match: { } match })
            {
                return snapshot;
            }
            leaders = Math.Min(leaders, match);
        }
        var pair = (leader.Name, member.Name);
        var before = snapshot.Commits.GetValueOrDefault(pair);
        if (before?.Term != raft.Term)
        {
            before = null;
        }
        else if (leader.RequestedAt <= before.At || member.RequestedAt <= before.At)
        {
            return snapshot;
        }
        var agrees = before is not null && leads.Commit >= before.Members && members >= before.Leaders;
        return snapshot with
        {
            Commits = snapshot.Commits.SetItem(
                pair,
                new(
                    raft.Term,
                    at,
                    leaders,
                    members,
                    agrees,
                    agrees || before is null ? null : before.ContradictsSince ?? before.At
                )
            ),
        };
    }
}
