using Clustermgr.Analysis;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Collection;

/// <summary>Finds a leader that members report but that is not configured. The reported address is the one the leader
/// advertises; seen from another machine, or after an election, a different process may listen there. The server's
/// identity is therefore verified before its responses are used or a write is sent to it.</summary>
public static class LeaderLocator
{
    private const string LeaderAddressHint =
        "query the leader at its own address: --clustermgr.url=http://HOST:9998, or list it in the file";

    /// <summary>Verifies a discovered leader again after a new poll, since leadership may have changed. Returns true if
    /// no leader had to be discovered.</summary>
    /// <param name="cluster">The configured cluster, with the discovered leader (if any) as its last member.</param>
    public static bool IsStillProven(ClusterConfig configured, ClusterConfig cluster, ClusterSnapshot snapshot) =>
        cluster.Members.Length == configured.Members.Length
        || (
            snapshot.Members[^1] is { Up: true, Reading: { } reading }
            && snapshot
                .Members.SkipLast(1)
                .Any(member =>
                    member is { Up: true, Reading: { } own }
                    && DescribeMismatch(member.Name, own.Raft, cluster.Members[^1], reading.Raft) is null
                )
        );

    /// <summary>Finds and verifies the leader if members report one that is not configured.</summary>
    public static async Task<LeaderLocation> FindAsync(
        ClusterConfig cluster,
        ClusterAnalysis analysis,
        Func<MemberConfig, ClustermgrClient> createClient,
        CancellationToken ct
    )
    {
        var first = LeaderLocation.Nothing;
        foreach (
            var (config, follower) in analysis.Raft.Leader is null ? FindFollowers(cluster, analysis.Snapshot) : []
        )
        {
            // Try every follower: a removed member keeps reporting its last leader, and fails verification.
            var next = await VerifyAsync(analysis, config, follower, createClient, ct);
            if (next.Leader is not null)
            {
                return next;
            }
            first = first == LeaderLocation.Nothing ? next : first;
        }
        return first;
    }

    private static async Task<LeaderLocation> VerifyAsync(
        ClusterAnalysis analysis,
        MemberConfig config,
        MemberRecord follower,
        Func<MemberConfig, ClustermgrClient> createClient,
        CancellationToken ct
    )
    {
        var named = follower.Reading!;
        if (ResolveAddress(analysis.Snapshot, config, named, out var refusal) is not { } leader)
        {
            return refusal.Length > 0
                ? new()
                {
                    WriteRefusal =
                        $"the leader (node {named.Raft.Leader}) is not asked: {refusal}; {LeaderAddressHint}",
                }
                : LeaderLocation.Nothing;
        }
        var answer = await createClient(leader).GetStatAsync(ct);
        if (answer.Value is not { } reading)
        {
            return new()
            {
                UnreachableReason =
                    $"the leader, named as {leader.Name}, was also queried and is not responding to this host "
                    + $"({answer.Detail}): data that only the leader has is missing",
            };
        }
        return DescribeMismatch(follower.Name, named.Raft, leader, reading.Raft) is { } mismatch
            ? new() { WriteRefusal = $"{mismatch}; {LeaderAddressHint}" }
            : new() { Leader = leader, Raft = reading.Raft };
    }

    /// <summary>Explains why the responding server is not the leader that a follower reported; null if it is.</summary>
    /// <param name="named">The follower's raft status.</param>
    private static string? DescribeMismatch(string follower, RaftReading named, MemberConfig leader, RaftReading found)
    {
        var seen =
            found.State != RaftState.Leader
                ? $"node {found.NodeId} answers, as a {LabelNames.ToLabel(found.State)} in term {found.Term}"
            : found.NodeId != named.Leader || found.Term != named.Term
                ? $"node {found.NodeId} answers, as leader in term {found.Term}"
            : found.Peers.All(peer => peer.Id != named.NodeId)
                ? $"the leader that answers has no node {named.NodeId} among its peers"
            : null;
        return seen is null
            ? null
            : $"{follower} (node {named.NodeId}) names node {named.Leader} as its leader in term {named.Term}, at "
                + $"{leader.Name}, and there {seen}: another cluster's member, or an election just now";
    }

    private static IEnumerable<(MemberConfig, MemberRecord)> FindFollowers(
        ClusterConfig cluster,
        ClusterSnapshot snapshot
    ) =>
        cluster
            .Members.Zip(snapshot.Members)
            .Where(pair =>
                Leadership.NamesCurrentLeader(snapshot, pair.Second)
                && pair.Second.Reading!.Raft is var raft
                && raft.Leader != raft.NodeId
            );

    /// <summary>Returns the leader's address as reported by a follower. Returns null if that address is already
    /// configured, or if it is unusable, in which case <paramref name="refusal"/> has the reason.</summary>
    private static MemberConfig? ResolveAddress(
        ClusterSnapshot snapshot,
        MemberConfig follower,
        StatReading reading,
        out string refusal
    )
    {
        var leader = MemberUrl.ParseAddress($"{follower.Url.Scheme}://{reading.LeaderHost}").Result;
        var known = snapshot.Members.FirstOrDefault(member =>
            string.Equals(member.Address, leader?.Address, StringComparison.OrdinalIgnoreCase)
        );
        refusal =
            leader is null ? $"its address {Quoted.From(reading.LeaderHost)} is none"
            : leader.IsLoopback && !MemberUrl.ReachesThisMachine(follower.Url)
                ? $"{leader.Label} is a loopback address of its own machine"
            : known?.Name == follower.Name ? "its address is that of the member that was queried"
            : "";
        return refusal.Length > 0 || known is not null ? null : new MemberConfig(leader!.Label, leader.Url);
    }
}

/// <summary>The result of the search for the leader. All properties are null if no search was needed.</summary>
public sealed record LeaderLocation
{
    public static readonly LeaderLocation Nothing = new();

    public MemberConfig? Leader { get; init; }

    public RaftReading? Raft { get; init; }

    /// <summary>An error text if the reported leader does not respond from this host.</summary>
    public string? UnreachableReason { get; init; }

    /// <summary>An error text if the leader's address is unusable or belongs to another process. Writes must then be
    /// refused.</summary>
    public string? WriteRefusal { get; init; }
}
