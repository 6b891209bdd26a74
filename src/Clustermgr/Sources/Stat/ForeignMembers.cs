using Clustermgr.Client;

namespace Clustermgr.Sources.Stat;

/// <summary>Detects configured members that belong to another cluster, after a typo or a reused address. Node IDs
/// repeat across clusters, so the proof uses terms: a term never decreases, a leader needs a majority, and a
/// partitioned member stops reporting a leader within seconds. If terms are equal but leader addresses differ, a
/// <see cref="CommitComparison"/> decides. The smaller group is foreign; in a tie, the group without the leader
/// is.</summary>
public static class ForeignMembers
{
    /// <summary>Longer than a deposed leader keeps claiming leadership, or a partitioned follower reports it.</summary>
    private static readonly TimeSpan ClaimDuration = TimeSpan.FromSeconds(20);

    /// <summary>Returns an error text if the member belongs to a different cluster than the rest; otherwise
    /// null.</summary>
    /// <param name="member">The member's record, with the response to check as its reading.</param>
    public static string? Describe(ClusterSnapshot snapshot, MemberRecord member)
    {
        foreach (var other in snapshot.Members)
        {
            if (other.Name == member.Name || other is not { Up: true, Reading: not null })
            {
                continue;
            }
            if (Partition(snapshot, other, member, member) is { IsLeaderForeign: false } follows)
            {
                return follows.Sentence;
            }
            if (Partition(snapshot, member, other, member) is { IsLeaderForeign: true } leads)
            {
                return leads.Sentence;
            }
        }
        return null;
    }

    extension(ClusterSnapshot snapshot)
    {
        /// <summary>Discards earlier responses that a newer response shows to be from another cluster.</summary>
        public ClusterSnapshot WithoutForeignMembers()
        {
            for (var i = 0; i < snapshot.Members.Length; i++)
            {
                if (
                    snapshot.Members[i] is { Up: true, Reading: not null } member
                    && Describe(snapshot, member) is { } reason
                )
                {
                    var tally = member.Tallies[(int)Endpoint.Stat] with { Outcome = Outcome.OtherCluster };
                    var foreign = member with
                    {
                        Tallies = member.Tallies.SetItem((int)Endpoint.Stat, tally),
                        Outcome = Outcome.OtherCluster,
                        Detail = reason,
                        ConsecutiveOutcomes = 1,
                        Since = snapshot.At,
                    };
                    snapshot = snapshot.WithForeign(i, foreign);
                }
            }
            return snapshot;
        }

        /// <summary>Stores a foreign member's record, and discards everything that the member reported.</summary>
        public ClusterSnapshot WithForeign(int index, MemberRecord member) =>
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
    }

    /// <summary>Returns a warning if two members may belong to different clusters but there is no proof yet, as after a
    /// single poll or before commit indexes were compared. Otherwise returns null.</summary>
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

    /// <summary>Whether a member reports a leader address that differs from the leader's own. Each reads the address
    /// from its own configuration file, so the difference may be only in spelling.</summary>
    internal static bool NamesOtherAddress(MemberRecord member, MemberRecord leader) =>
        member.Reading!.LeaderHost is { Length: > 0 } named
        && !MemberIdentity.IsSameAddress(leader.Reading!.LeaderHost, named)
        && !MemberIdentity.IsSameAddress(leader.Address, named);

    /// <summary>Splits the members into the leader's cluster and the other member's cluster. Returns null if the two
    /// may be in one cluster. A follower can stand in for an unpolled leader, but then only being outnumbered counts as
    /// proof.</summary>
    /// <param name="answered">The member that just responded; overrides its record in the snapshot.</param>
    private static (bool IsLeaderForeign, string Sentence)? Partition(
        ClusterSnapshot snapshot,
        MemberRecord leader,
        MemberRecord member,
        MemberRecord answered
    )
    {
        if (leader.Reading!.Raft is not { Leader: not 0 } leads || !AreInDifferentClusters(snapshot, leader, member))
        {
            return null;
        }
        var raft = member.Reading!.Raft;
        var own = new List<string>();
        var others = new List<string>();
        foreach (var record in snapshot.Members)
        {
            var polled = record.Name == answered.Name ? answered : record;
            if (polled.Reading?.Raft is not { } reported || !(polled.Up || polled == answered))
            {
                continue;
            }
            var isDoubted =
                snapshot.Commits.GetValueOrDefault((leader.Name, polled.Name))?.ContradictsSince is not null;
            if (
                polled.Name == leader.Name
                || ((reported.Term, reported.Leader) == (leads.Term, leads.Leader) && !isDoubted)
            )
            {
                own.Add(polled.Name);
            }
            else if ((reported.Term, reported.Leader) == (raft.Term, raft.Leader))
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

    /// <summary>Whether it is proven that the leader and the member belong to different clusters.</summary>
    private static bool AreInDifferentClusters(ClusterSnapshot snapshot, MemberRecord leader, MemberRecord member)
    {
        var term = leader.Reading!.Raft.Term;
        return term < member.Reading!.Raft.Term
                ? leader.Reading.Raft.State == RaftState.Leader && LeadsDespiteHigherTerm(snapshot, leader, member)
            : term > member.Reading.Raft.Term ? StaysInOlderTerm(leader, member)
            : snapshot.Commits.GetValueOrDefault((leader.Name, member.Name)) is { IsProof: true } commits
                && commits.Term == term;
    }

    /// <summary>Whether the leader kept leading, or kept a majority, after the member had reached a higher
    /// term.</summary>
    private static bool LeadsDespiteHigherTerm(ClusterSnapshot snapshot, MemberRecord leader, MemberRecord member)
    {
        // The leader must also have been responding all along: a paused leader repeats its old claim on resuming.
        if (
            leader.RequestedAt - (member.TermSince ?? member.Since) > ClaimDuration
            && HasClaimedLongEnough(leader, leader.RequestedAt - leader.Since)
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

    /// <summary>Whether a voter keeps reporting the leader of an older term. Learners and removed members are excluded,
    /// because they can do so forever.</summary>
    private static bool StaysInOlderTerm(MemberRecord leader, MemberRecord member) =>
        member.Reading!.Raft is { Leader: not 0 } raft
        && HasClaimedLongEnough(leader, member.RequestedAt - (leader.TermSince ?? leader.Since))
        && HasClaimedLongEnough(member, member.RequestedAt - member.Since)
        && MayHaveVoter(leader.Reading!.Raft, raft.NodeId);

    /// <summary>False only if the leader does not list the node as a voter. Followers have no peer list to
    /// check.</summary>
    private static bool MayHaveVoter(RaftReading leader, ulong node) =>
        leader.State != RaftState.Leader || leader.Peers.Any(peer => peer.Id == node && peer.Learner is not true);

    private static bool HasClaimedLongEnough(MemberRecord member, TimeSpan? claim) =>
        member.Outcome == Outcome.OtherCluster || (member.Up && claim > ClaimDuration);
}
