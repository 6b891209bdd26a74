using Clustermgr.Admin;
using Clustermgr.Analysis;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Commands.Admin;

internal static class LeaderListing
{
    public static string Text(ClusterAnalysis analysis) =>
        new PlainLines()
            .Add($"{analysis.Snapshot.Cluster}: {PeerLookup.Summarize(analysis)}")
            .AddTable([
                [
                    "transfer",
                    Transferee(analysis) is { } id
                        ? $"to {PeerLookup.Describe(analysis, id)} under way"
                        : "none under way",
                ],
                ["followers", JoinOrNone(Followers(analysis).Select(member => member.Name))],
                [
                    "could lead",
                    JoinOrNone(
                        LeaderGuards
                            .GetTargets(analysis)
                            .Select(peer => $"{PeerLookup.Describe(analysis, peer.Row.Id)} with lag {peer.LagEntries}")
                    ),
                ],
            ])
            .ToString();

    public static string Json(ClusterAnalysis analysis) =>
        CommandJson.Format(
            new LeaderShowDocument(
                CommandJson.AdminVersion,
                analysis.Snapshot.Cluster,
                analysis.Raft.Leader is { Up: true, Reading.Raft: var raft } leader
                    ? new LeadingMember(
                        JsonText.FormatId(raft.NodeId),
                        leader.Name,
                        JsonText.FormatId(raft.Term),
                        JsonText.FormatId(Transferee(analysis))
                    )
                    : null,
                [.. Followers(analysis).Select(member => member.Name)],
                [.. LeaderGuards.GetTargets(analysis).Select(peer => JsonText.FormatId(peer.Row.Id))]
            )
        );

    private static ulong? Transferee(ClusterAnalysis analysis) =>
        analysis.Raft.Leader?.Reading?.Raft.Transferee is { } id and not 0 ? id : null;

    private static IEnumerable<MemberRecord> Followers(ClusterAnalysis analysis) =>
        analysis.Snapshot.Members.Where(member =>
            !ReferenceEquals(member, analysis.Raft.Leader)
            && Leadership.NamesCurrentLeader(analysis.Snapshot, member)
            // A removed member still reports its last leader, so require that the leader lists the member.
            && (analysis.Raft.Peers.IsEmpty || analysis.Raft.Peers.Any(peer => peer.Row.Id == member.NodeId))
        );

    private static string JoinOrNone(IEnumerable<string> names) =>
        string.Join(", ", names) is { Length: > 0 } joined ? joined : "none";
}

/// <param name="TransferTo">The target node of a leadership transfer; null if none is in progress.</param>
internal sealed record LeadingMember(string Node, string Member, string Term, string? TransferTo);
