namespace Clustermgr.Collection;

/// <summary>
/// Finds the members of a cluster that are not configured: at the hosts of the leader's list, with the
/// HTTP port of the member that was named. Another process may listen there, so each must prove that it is the node of
/// the list, and follows the same leader or is cut off from it. Before that it is asked for /stat alone, whose token
/// opens nothing else. Then it must have the same cluster id.
/// </summary>
public static class PeerLocator
{
    /// <param name="named">The member that was configured.</param>
    /// <param name="isKnown">Whether a node need not be found.</param>
    public static async Task<LocatedPeers> FindAsync(
        ClusterConfig cluster,
        MemberConfig named,
        RaftReading leader,
        Func<ulong, bool> isKnown,
        Func<MemberConfig, ClustermgrClient> createClient,
        CancellationToken ct
    )
    {
        var clusterId = new Lazy<Task<ulong?>>(() => ReadClusterIdAsync(createClient(named), ct));
        var asked = await Task.WhenAll(
            leader
                .Peers.Where(peer => !isKnown(peer.Id))
                .Select(peer => AskAsync(peer, leader, GetAddress(cluster, named, peer), createClient, clusterId, ct))
        );
        return new(
            [.. asked.Where(one => one.Found is not null).Select(one => (one.Peer.Id, one.Found!))],
            [
                .. asked
                    .Where(one => one.Found is null)
                    .Select(one => $"node {one.Peer.Id} (raft {one.Peer.Host}) was not polled: {one.Why}"),
            ],
            [.. asked.Select(one => one.NotResponding).OfType<MemberConfig>()]
        );
    }

    private static async Task<AskedPeer> AskAsync(
        PeerReading peer,
        RaftReading leader,
        MemberConfig? address,
        Func<MemberConfig, ClustermgrClient> createClient,
        Lazy<Task<ulong?>> clusterId,
        CancellationToken ct
    )
    {
        if (address is null)
        {
            return new(peer, null, "the leader's list has only its raft address");
        }
        var answer = await createClient(address).GetStatAsync(ct);
        if (answer.Value is { Raft: var found })
        {
            // One that is cut off follows nobody, and the leader gets no response from it.
            var belongs =
                found.Leader == leader.NodeId
                    ? found.Term == leader.Term
                    : found.Leader == 0 && peer.Active is false && found.Term <= leader.Term;
            if (found.NodeId != peer.Id || !belongs)
            {
                return new(peer, null, $"at {address.Name} node {found.NodeId} answers, in term {found.Term}");
            }
            // Clusters number their nodes and terms alike. Without a leader it cannot read its cluster's id.
            return
                found.Leader != 0
                && await clusterId.Value is { } own
                && await ReadClusterIdAsync(createClient(address), ct) is { } other
                && other != own
                ? new(peer, null, $"at {address.Name} a member of cluster {other} answers, and this is cluster {own}")
                : new(peer, address, "");
        }

        // The leader does not hear it either: it is dead, wherever it listens. The name of a dead pod does not
        // resolve, and a proxy in between answers for it.
        if (
            peer.Active is false
            && answer.Outcome is Outcome.Refused or Outcome.Timeout or Outcome.Dns or Outcome.HttpError
        )
        {
            return new(peer, address, "");
        }
        return new(peer, null, $"{address.Name} does not answer ({answer.Detail})") { NotResponding = address };
    }

    /// <summary>Services register with it; null if none is listed.</summary>
    private static async Task<ulong?> ReadClusterIdAsync(ClustermgrClient client, CancellationToken ct) =>
        (await client.ListServicesAsync(ct)).Value?.Instances.FirstOrDefault()?.ClusterId;

    /// <summary>Its raft address without the port.</summary>
    public static string GetHost(PeerReading peer) => peer.Host[..Math.Max(0, peer.Host.LastIndexOf(':'))];

    /// <summary>Where a peer presumably answers; null where that cannot be its address.</summary>
    public static MemberConfig? GetAddress(ClusterConfig cluster, MemberConfig named, PeerReading peer)
    {
        return
            MemberUrl.ParseAddress($"{named.Url.Scheme}://{GetHost(peer)}:{named.Url.Port}", out _) is { } url
            && cluster.CanReach(url)
            && cluster.Members.All(member => MemberUrl.FormatAddress(member.Url) != url.Address)
            ? new(url.Label, url.Url)
            : null;
    }

    private sealed record AskedPeer(PeerReading Peer, MemberConfig? Found, string Why)
    {
        public MemberConfig? NotResponding { get; init; }
    }
}

/// <param name="Missing">A sentence for each that was not found.</param>
/// <param name="NotResponding">The presumed addresses of those of them that gave no answer.</param>
public sealed record LocatedPeers(
    ImmutableArray<(ulong Node, MemberConfig Member)> Found,
    ImmutableArray<string> Missing,
    ImmutableArray<MemberConfig> NotResponding
);
