namespace Clustermgr.Sources.Stat;

/// <summary>Distinguishes a member's own response from a forwarded one. While a member installs a raft snapshot, it
/// forwards even GET requests to the leader, so the response has the leader's node_id.</summary>
public static class MemberIdentity
{
    /// <summary>Returns the name of the member that really sent a response, or null if the polled member did. In doubt
    /// the response is accepted, even if two members respond as the same leader: a wrong guess would report a healthy
    /// leader as down. The doubt ends when one of the two responds as a follower.</summary>
    public static string? ForwardedFrom(ClusterSnapshot snapshot, int index, StatReading reading)
    {
        var polled = snapshot.Members[index];
        if (reading.Raft.State == RaftState.Leader)
        {
            return FindLeaderBehind(snapshot, polled, reading);
        }

        // Followers with the same ID but different terms belong to two clusters, so nothing was forwarded.
        var owner = FindOwnersOfNodeId(snapshot, polled, reading)
            .FirstOrDefault(member => member.Reading!.Raft.Term == reading.Raft.Term);
        return (owner ?? FindSameMember(snapshot, polled, reading))?.Name;
    }

    /// <summary>Returns the member of which <paramref name="polled"/> is a second address, or null. A follower's
    /// response is never forwarded, so two addresses with the same response are one member.</summary>
    /// <param name="reading">The last response from this address, forwarded or not.</param>
    public static MemberRecord? FindSameMember(ClusterSnapshot snapshot, MemberRecord polled, StatReading? reading)
    {
        if (reading?.Raft is not { } raft || HasOtherNodeId(polled, reading) || MayBeForwarded(snapshot, polled, raft))
        {
            return null;
        }
        return snapshot.Members.FirstOrDefault(member =>
            member != polled
            && member is { Up: true, Reading: { } own }
            && (own.Raft.NodeId, own.Raft.Term, own.Raft.State, own.LeaderHost)
                == (raft.NodeId, raft.Term, raft.State, reading.LeaderHost)
        );
    }

    /// <summary>Returns the leader's name or address if the polled member forwarded its response, or null.</summary>
    private static string? FindLeaderBehind(ClusterSnapshot snapshot, MemberRecord polled, StatReading reading)
    {
        // If leader_host is a configured address, that decides.
        if (IsSameAddress(polled.Address, reading.LeaderHost))
        {
            return null;
        }
        if (snapshot.Members.FirstOrDefault(member => IsSameAddress(member.Address, reading.LeaderHost)) is { } leader)
        {
            return leader.Name;
        }

        // With DNS names, NAT or loopback, the node IDs of earlier responses decide.
        if (polled.IsNodeIdProven && polled.NodeId == reading.Raft.NodeId)
        {
            return null;
        }
        if (FindOwnersOfNodeId(snapshot, polled, reading).FirstOrDefault() is { } owner)
        {
            return owner.Name;
        }
        return HasOtherNodeId(polled, reading) ? reading.LeaderHost : FindSameMember(snapshot, polled, reading)?.Name;
    }

    /// <summary>Returns the other members that have proven the response's node ID (<see cref="Proves"/>).</summary>
    private static IEnumerable<MemberRecord> FindOwnersOfNodeId(
        ClusterSnapshot snapshot,
        MemberRecord polled,
        StatReading reading
    ) =>
        snapshot.Members.Where(member =>
            member != polled
            && member is { IsNodeIdProven: true, Reading: not null }
            && member.NodeId == reading.Raft.NodeId
        );

    private static bool HasOtherNodeId(MemberRecord polled, StatReading reading) =>
        polled.NodeId is { } known && known != reading.Raft.NodeId;

    /// <summary>Whether an unidentified peer could have forwarded a leader's response: a peer on the polled host, or
    /// one that is not replicating.</summary>
    private static bool MayBeForwarded(ClusterSnapshot snapshot, MemberRecord polled, RaftReading raft) =>
        raft.State == RaftState.Leader
        && raft.Peers.Any(peer =>
            snapshot.Members.All(member => member.NodeId != peer.Id)
            && (peer.State != PeerState.Replicate || IsSameHost(peer.Host, polled.Address))
        );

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
    public static bool Proves(MemberRecord polled, StatReading reading) =>
        reading.Raft.State is not (RaftState.Leader or RaftState.Unknown)
        || IsSameAddress(polled.Address, reading.LeaderHost);

    internal static bool IsSameAddress(string address, string leaderHost) =>
        string.Equals(address, leaderHost, StringComparison.OrdinalIgnoreCase);
}
