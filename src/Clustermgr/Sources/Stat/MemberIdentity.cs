namespace Clustermgr.Sources.Stat;

/// <summary>Distinguishes a member's own response from a forwarded one. While a member installs a raft snapshot, it
/// forwards even GET requests to the leader, so the response has the leader's node_id.</summary>
public static class MemberIdentity
{
    /// <summary>Returns the name of the member that really sent a response, or null if the polled member did. If
    /// leader_host matches a configured address, that decides. Otherwise (DNS names, NAT, loopback), a response is
    /// forwarded if another member has proven its node ID (<see cref="Proves"/>), or if it is a leader's response from
    /// a member known under another ID. Without such history the response is accepted, even if two members respond as
    /// the same leader: a wrong guess would report a healthy leader as down. The first response of either as a follower
    /// corrects this.</summary>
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
            // Followers with the same ID but different terms belong to two clusters, so nothing was forwarded.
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

    /// <summary>Returns the member of which <paramref name="self"/> is a second address, or null. A follower's response
    /// is never forwarded, so two addresses with the same response are one member. A leader's response is ambiguous if
    /// an unidentified peer could have forwarded it: one on the same host, or one that is not replicating.</summary>
    /// <param name="reading">The last response from this address, forwarded or not.</param>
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

    /// <summary>Whether members can be matched to raft peers by IP address. False if they are polled by DNS name,
    /// through NAT, or on a different network than raft uses.</summary>
    internal static bool DoHostsIdentify(ClusterSnapshot snapshot, ImmutableArray<PeerReading> peers) =>
        snapshot
            .Members.Select(member => member.Address)
            .Concat(peers.Select(peer => peer.Host))
            .All(address => IPEndPoint.TryParse(address, out _))
        && peers.All(peer =>
            Leadership.FindMember(snapshot, peer.Id) is not { } member || IsSameHost(peer.Host, member.Address)
        );

    /// <summary>Whether a response cannot have been forwarded: it is not a leader's response, or its leader_host is the
    /// member's own address.</summary>
    public static bool Proves(MemberRecord self, StatReading reading) =>
        reading.Raft.State is not (RaftState.Leader or RaftState.Unknown) || Same(self.Address, reading.LeaderHost);

    internal static bool Same(string address, string leaderHost) =>
        string.Equals(address, leaderHost, StringComparison.OrdinalIgnoreCase);
}
