namespace Clustermgr.Sources.Stat;

/// <summary>Compares the commit indexes of a leader and of a member that reports it under a different address. Within
/// one cluster, each soon reaches the other's previous index, so a lasting mismatch proves two clusters. If the
/// addresses agree, a mismatch means data loss instead, which CommitWentBack reports.</summary>
/// <param name="Leaders">The leader's commit index, capped at its match index for the member.</param>
/// <param name="Members">The member's commit index.</param>
/// <param name="Agrees">Whether both reached the indexes of the previous comparison; false for the first.</param>
/// <param name="ContradictsSince">When the current mismatch began; null if there is none.</param>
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
    extension(ClusterSnapshot snapshot)
    {
        /// <summary>Compares the commit index of a member that has just responded with those of the other
        /// members.</summary>
        /// <param name="answered">The member's record, with the new response as its reading.</param>
        public ClusterSnapshot CompareCommits(MemberRecord answered, DateTimeOffset at)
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
        // Equal node IDs mean that two servers claim to be the same leader, so the peer list is of no use.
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
