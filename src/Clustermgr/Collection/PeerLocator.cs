using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Collection;

/// <summary>Discovers unconfigured members by combining the hosts in the leader's peer list with the HTTP port of the
/// configured member. Another process may listen there, so a candidate must have the listed node ID, and either follow
/// the same leader or be partitioned from it. Until that is verified, only /stat is requested, whose token is valid for
/// no other path. Finally, the cluster IDs must match.</summary>
public static class PeerLocator
{
    /// <param name="named">The configured member.</param>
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
        var results = await Task.WhenAll(
            leader
                .Peers.Where(peer => !isKnown(peer.Id))
                .Select(peer =>
                    VerifyAsync(peer, leader, GetAddress(cluster, named, peer), createClient, clusterId, ct)
                )
        );
        return new(
            [.. results.Where(result => result.Found is not null).Select(result => (result.Peer.Id, result.Found!))],
            [
                .. results
                    .Where(result => result.Found is null)
                    .Select(result =>
                        $"node {result.Peer.Id} (raft {result.Peer.Host}) was not polled: {result.Error}"
                    ),
            ],
            [.. results.Select(result => result.NotResponding).OfType<MemberConfig>()]
        );
    }

    private static async Task<PeerResult> VerifyAsync(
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
            // A partitioned member reports no leader, and the leader lists it as inactive.
            var belongs =
                found.Leader == leader.NodeId
                    ? found.Term == leader.Term
                    : found.Leader == 0 && peer.Active is false && found.Term <= leader.Term;
            if (found.NodeId != peer.Id || !belongs)
            {
                return new(peer, null, $"at {address.Name} node {found.NodeId} answers, in term {found.Term}");
            }
            // Different clusters can have equal node IDs and terms, so compare cluster IDs too. That read needs a
            // leader.
            return
                found.Leader != 0
                && await clusterId.Value is { } own
                && await ReadClusterIdAsync(createClient(address), ct) is { } other
                && other != own
                ? new(peer, null, $"at {address.Name} a member of cluster {other} answers, and this is cluster {own}")
                : new(peer, address, "");
        }

        // The leader also lists the peer as inactive, so accept it as a dead member. DNS and HTTP errors count too: a
        // dead pod's name does not resolve, and a proxy may respond in its place.
        if (
            peer.Active is false
            && answer.Outcome is Outcome.Refused or Outcome.Timeout or Outcome.Dns or Outcome.HttpError
        )
        {
            return new(peer, address, "");
        }
        return new(peer, null, $"{address.Name} does not answer ({answer.Detail})") { NotResponding = address };
    }

    /// <summary>Reads the cluster ID from a registered service. Returns null if no service is listed.</summary>
    private static async Task<ulong?> ReadClusterIdAsync(ClustermgrClient client, CancellationToken ct) =>
        (await client.ListServicesAsync(ct)).Value?.Instances.FirstOrDefault()?.ClusterId;

    public static string GetHost(PeerReading peer) => MemberIdentity.HostOf(peer.Host);

    /// <summary>Guesses a peer's HTTP address. Returns null if it is invalid, unreachable or already
    /// configured.</summary>
    public static MemberConfig? GetAddress(ClusterConfig cluster, MemberConfig named, PeerReading peer)
    {
        return
            MemberUrl.ParseAddress($"{named.Url.Scheme}://{GetHost(peer)}:{named.Url.Port}").Result is { } url
            && cluster.CanReach(url)
            && cluster.Members.All(member => MemberUrl.FormatAddress(member.Url) != url.Address)
            ? new(url.Label, url.Url)
            : null;
    }

    private sealed record PeerResult(PeerReading Peer, MemberConfig? Found, string Error)
    {
        public MemberConfig? NotResponding { get; init; }
    }
}

/// <param name="Missing">An explanation for each peer that was not found.</param>
/// <param name="NotResponding">The guessed addresses of the missing peers that did not respond.</param>
public sealed record LocatedPeers(
    ImmutableArray<(ulong Node, MemberConfig Member)> Found,
    ImmutableArray<string> Missing,
    ImmutableArray<MemberConfig> NotResponding
);
