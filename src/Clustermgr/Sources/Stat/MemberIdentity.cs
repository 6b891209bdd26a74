namespace Clustermgr.Sources.Stat;

/// <summary>
/// Distinguishes a member's own answer from a forwarded one. A member whose status is not normal (it installs a
/// snapshot) forwards even GETs to the leader, and the answer then carries the leader's node_id.
/// </summary>
public static class MemberIdentity
{
    /// <summary>
    /// Returns the name of the member that actually gave this answer; null when it is <paramref name="index"/>'s own.
    /// Addresses decide when leader_host names a configured member. Otherwise (names, NAT, loopback) earlier answers
    /// decide: an id that another member has proven (<see cref="Proves"/>), or a leader's body from a member known
    /// under another id, is not its own. At first contact, with neither, the answer is accepted, even when two members
    /// answer as one leader: it is unknown which of them forwards, and a wrong choice would report a healthy leader as
    /// down for as long as the other forwards. The first answer of either as a follower corrects it.
    /// </summary>
    public static string? ForwardedFrom(ClusterSnapshot snapshot, int index, StatReading reading)
    {
        var self = snapshot.Members[index];
        var leads = reading.Raft.State == RaftState.Leader;
        if (leads && Same(self.Address, reading.LeaderHost))
        {
            return null;
        }
        if (leads && snapshot.Members.FirstOrDefault(member => Same(member.Address, reading.LeaderHost)) is { } leader)
        {
            return leader.Name;
        }
        if (leads && self.IsNodeIdProven && self.NodeId == reading.Raft.NodeId)
        {
            return null;
        }
        var holder = snapshot.Members.FirstOrDefault(member =>
            member != self
            && member is { IsNodeIdProven: true, Reading: not null }
            && member.NodeId == reading.Raft.NodeId
            // Followers of different terms with one id are members of two clusters.
            && (leads || member.Reading.Raft.Term == reading.Raft.Term)
        );
        if (holder is not null)
        {
            return holder.Name;
        }
        return leads && self.NodeId is { } known && known != reading.Raft.NodeId
            ? reading.LeaderHost
            : FindSameMember(snapshot, self, reading)?.Name;
    }

    /// <summary>
    /// Returns the member that <paramref name="self"/> is only another address of; null when it is a member of its own.
    /// A follower's body is never forwarded, so two addresses that answer with the same one are one member. A leader's
    /// body may be, by a peer whose address is not known: one that has the same host, or that does not replicate.
    /// </summary>
    /// <param name="reading">What this address answered last, whoever's body it was.</param>
    public static MemberRecord? FindSameMember(ClusterSnapshot snapshot, MemberRecord self, StatReading? reading)
    {
        if (reading?.Raft is not { } raft || self.NodeId is { } known && known != raft.NodeId)
        {
            return null;
        }
        var other = snapshot.Members.FirstOrDefault(member =>
            member != self
            && member is { Up: true, Reading: { } own }
            && (own.Raft.NodeId, own.Raft.Term, own.Raft.State, own.LeaderHost)
                == (raft.NodeId, raft.Term, raft.State, reading.LeaderHost)
        );
        var mayForward =
            raft.State == RaftState.Leader
            && raft.Peers.Any(peer =>
                snapshot.Members.All(member => member.NodeId != peer.Id)
                && (peer.State != PeerState.Replicate || IsSameHost(peer.Host, self.Address))
            );
        return mayForward ? null : other;
    }

    internal static string HostOf(string address) => address[..Math.Max(0, address.LastIndexOf(':'))];

    internal static bool IsSameHost(string address, string other) => HostOf(address) == HostOf(other);

    /// <summary>Whether members are polled at the IP addresses under which the leader lists them: not by name, through
    /// NAT, or on another network than raft's.</summary>
    internal static bool DoHostsIdentify(ClusterSnapshot snapshot, ImmutableArray<PeerReading> peers) =>
        snapshot
            .Members.Select(member => member.Address)
            .Concat(peers.Select(peer => peer.Host))
            .All(address => IPEndPoint.TryParse(address, out _))
        && peers.All(peer =>
            Leadership.FindMember(snapshot, peer.Id) is not { } member || IsSameHost(peer.Host, member.Address)
        );

    /// <summary>Whether this answer proves the member's identity: only a leader's body is ever forwarded, and one that
    /// names the member's own address is its own.</summary>
    public static bool Proves(MemberRecord self, StatReading reading) =>
        reading.Raft.State is not (RaftState.Leader or RaftState.Unknown) || Same(self.Address, reading.LeaderHost);

    internal static bool Same(string address, string leaderHost) =>
        string.Equals(address, leaderHost, StringComparison.OrdinalIgnoreCase);
}
