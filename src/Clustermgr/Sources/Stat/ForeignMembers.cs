namespace Clustermgr.Sources.Stat;

/// <summary>
/// Recognizes configured members that belong to different clusters: a reused address, or a wrong line. Clusters number
/// their nodes alike, so an id proves nothing, but terms do: a member's term never falls, a leader needs the votes of a
/// majority, and whoever is cut off from the majority no longer names a leader after some seconds. Within one term,
/// another address of the leader is a doubt, and the commits decide (<see cref="CommitComparison"/>). The smaller group
/// is foreign; of two equal ones, that without the leader.
/// </summary>
public static class ForeignMembers
{
    /// <summary>Longer than a deposed leader claims to lead, or a follower that is cut off names its leader.</summary>
    private static readonly TimeSpan ClaimDuration = TimeSpan.FromSeconds(20);

    /// <summary>Returns a sentence when this member belongs to another cluster than the rest; null otherwise.</summary>
    /// <param name="member">With the answer to judge as its reading.</param>
    public static string? Describe(ClusterSnapshot snapshot, MemberRecord member)
    {
        foreach (var other in snapshot.Members)
        {
            if (other.Name == member.Name || other is not { Up: true, Reading: not null })
            {
                continue;
            }
            if (Divide(snapshot, other, member, member) is { IsLeaderForeign: false } follows)
            {
                return follows.Sentence;
            }
            if (Divide(snapshot, member, other, member) is { IsLeaderForeign: true } leads)
            {
                return leads.Sentence;
            }
        }
        return null;
    }

    /// <summary>Takes back answers that only a later answer of another member shows to be foreign.</summary>
    public static ClusterSnapshot WithoutForeignMembers(this ClusterSnapshot snapshot)
    {
        for (var i = 0; i < snapshot.Members.Length; i++)
        {
            if (snapshot.Members[i] is { Up: true, Reading: not null } member && Describe(snapshot, member) is { } why)
            {
                var tally = member.Tallies[(int)Endpoint.Stat] with { Outcome = Outcome.OtherCluster };
                var foreign = member with
                {
                    Tallies = member.Tallies.SetItem((int)Endpoint.Stat, tally),
                    Outcome = Outcome.OtherCluster,
                    Detail = why,
                    ConsecutiveOutcomes = 1,
                    Since = snapshot.At,
                };
                snapshot = snapshot.WithForeign(i, foreign);
            }
        }
        return snapshot;
    }

    /// <summary>Forgets what the member said: nothing of it is about this cluster.</summary>
    public static ClusterSnapshot WithForeign(this ClusterSnapshot snapshot, int index, MemberRecord member) =>
        snapshot with
        {
            Members = snapshot.Members.SetItem(
                index,
                member with
                {
                    Reading = null,
                    NodeId = null,
                    IsNodeIdProven = false,
                }
            ),
            LastVoters =
                member.Reading?.Raft is { State: RaftState.Leader } raft && raft.Term == snapshot.LastVoters?.Term
                    ? null
                    : snapshot.LastVoters,
        };

    /// <summary>Says which answers may come from different clusters, while nothing proves or disproves it: after one
    /// look, or until commits were compared. Null for none.</summary>
    public static string? DescribeDoubt(ClusterSnapshot snapshot)
    {
        foreach (var leader in snapshot.Members)
        {
            if (leader is not { Up: true, Reading.Raft: { Leader: not 0 } leads })
            {
                continue;
            }
            foreach (var member in snapshot.Members)
            {
                if (
                    member is { Up: true, Reading: { Raft: { Leader: not 0 } raft, LeaderHost: { Length: > 0 } named } }
                    && member.Name != leader.Name
                    && MayHaveVoter(leads, raft.NodeId)
                    && (
                        (raft.Term, raft.Leader) == (leads.Term, leads.Leader)
                            ? leads.State == RaftState.Leader
                                && NamesOtherAddress(member, leader)
                                && snapshot.Commits.GetValueOrDefault((leader.Name, member.Name))?.Agrees is not true
                            : snapshot.HighestTermSeen?.Since is null
                    )
                )
                {
                    return $"{member.Name} names another leader than {leader.Name}: {named} in term {raft.Term}";
                }
            }
        }
        return null;
    }

    /// <summary>Whether a member has another address for its leader than that leader. Each takes it from its own file,
    /// so that it may only be spelled differently.</summary>
    internal static bool NamesOtherAddress(MemberRecord member, MemberRecord leader) =>
        member.Reading!.LeaderHost is { Length: > 0 } named
        && !MemberIdentity.Same(leader.Reading!.LeaderHost, named)
        && !MemberIdentity.Same(leader.Address, named);

    /// <summary>Divides the members into those that belong to the leader and those that belong to the other member;
    /// null when these two may be of one cluster. Where no leader is polled, a follower stands for it, and only more
    /// members of another cluster show that it is foreign.</summary>
    /// <param name="answered">Stands for its record in the snapshot.</param>
    private static (bool IsLeaderForeign, string Sentence)? Divide(
        ClusterSnapshot snapshot,
        MemberRecord leader,
        MemberRecord member,
        MemberRecord answered
    )
    {
        if (leader.Reading!.Raft is not { Leader: not 0 } leads || !IsProven(snapshot, leader, member))
        {
            return null;
        }
        var raft = member.Reading!.Raft;
        var own = new List<string>();
        var others = new List<string>();
        foreach (var record in snapshot.Members)
        {
            var polled = record.Name == answered.Name ? answered : record;
            if (polled.Reading?.Raft is not { } said || !(polled.Up || polled == answered))
            {
                continue;
            }
            var isDoubted =
                snapshot.Commits.GetValueOrDefault((leader.Name, polled.Name))?.ContradictsSince is not null;
            if (polled.Name == leader.Name || ((said.Term, said.Leader) == (leads.Term, leads.Leader) && !isDoubted))
            {
                own.Add(polled.Name);
            }
            else if ((said.Term, said.Leader) == (raft.Term, raft.Leader))
            {
                others.Add(polled.Name);
            }
        }
        var isLeaderForeign = raft.Leader != 0 && others.Count > own.Count;
        if (leads.State != RaftState.Leader && !isLeaderForeign)
        {
            return null;
        }
        return (
            isLeaderForeign,
            $"these members belong to different clusters: {string.Join(", ", own)} (term {leads.Term}, commit "
                + $"{leads.Commit}) and {string.Join(", ", others)} (term {raft.Term}, commit {raft.Commit})"
        );
    }

    /// <summary>Whether this leader and this member cannot be of one cluster.</summary>
    private static bool IsProven(ClusterSnapshot snapshot, MemberRecord leader, MemberRecord member)
    {
        var term = leader.Reading!.Raft.Term;
        return term < member.Reading!.Raft.Term
                ? leader.Reading.Raft.State == RaftState.Leader && LeadsDespite(snapshot, leader, member)
            : term > member.Reading.Raft.Term ? IsInOtherTerm(leader, member)
            : snapshot.Commits.GetValueOrDefault((leader.Name, member.Name)) is { IsProof: true } commits
                && commits.Term == term;
    }

    /// <summary>Whether a leader still led, or a majority still followed it, when the member was in its higher term
    /// already.</summary>
    private static bool LeadsDespite(ClusterSnapshot snapshot, MemberRecord leader, MemberRecord member)
    {
        // One that stood still claims it anew.
        if (
            leader.RequestedAt - (member.TermSince ?? member.Since) > ClaimDuration
            && IsLasting(leader, leader.RequestedAt - leader.Since)
        )
        {
            return true;
        }
        var raft = leader.Reading!.Raft;
        var voters = raft.Peers.Where(peer => peer.Learner is not true).ToList();
        var following = voters.Count(peer =>
            snapshot.Members.Any(polled =>
                polled.Name != member.Name
                && polled is { Up: true, Reading.Raft: { } own }
                && own.NodeId == peer.Id
                && (own.Term, own.Leader) == (raft.Term, raft.NodeId)
                && !(polled.RequestedAt <= member.TermSince)
            )
        );
        return following >= Leadership.MajorityOf(voters.Count);
    }

    /// <summary>Whether a voter goes on naming a leader of a lower term. A learner and a removed member do so for
    /// ever.</summary>
    private static bool IsInOtherTerm(MemberRecord leader, MemberRecord member) =>
        member.Reading!.Raft is { Leader: not 0 } raft
        && IsLasting(leader, member.RequestedAt - (leader.TermSince ?? leader.Since))
        && IsLasting(member, member.RequestedAt - member.Since)
        && MayHaveVoter(leader.Reading!.Raft, raft.NodeId);

    /// <summary>False when a leader does not list the node as a voter; others have no list.</summary>
    private static bool MayHaveVoter(RaftReading leader, ulong node) =>
        leader.State != RaftState.Leader || leader.Peers.Any(peer => peer.Id == node && peer.Learner is not true);

    private static bool IsLasting(MemberRecord member, TimeSpan? claim) =>
        member.Outcome == Outcome.OtherCluster || (member.Up && claim > ClaimDuration);
}
