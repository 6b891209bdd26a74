using Clustermgr.Admin;
using Clustermgr.Analysis;
using Clustermgr.Analysis.Members;
using Clustermgr.Formatting;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Commands.Admin;

internal static class MemberListing
{
    public static string Text(ClusterAnalysis analysis) =>
        new PlainLines()
            .Add($"{analysis.Snapshot.Cluster}: {PeerLookup.Summarize(analysis)}")
            .AddTable([
                ["NODE", "RAFT HOST", "MEMBER", "ROLE", "STATE", "LAG", "HEARD", "ANSWERS"],
                .. analysis.Raft.Peers.Select(peer => Row(CreateListedMember(peer), peer.IsLeader)),
            ])
            .Add(
                FindUnlistedMembers(analysis)
                    .Select(member =>
                        $"{member.Name} is configured but not in the leader's list; it reports node id {member.NodeId}"
                    )
            )
            .ToString();

    public static string Json(ClusterAnalysis analysis) =>
        CommandJson.Format(
            new MemberListDocument(
                CommandJson.AdminVersion,
                analysis.Snapshot.Cluster,
                analysis.Raft.Voters,
                analysis.Raft.Quorum,
                [.. analysis.Raft.Peers.Select(CreateListedMember)],
                [.. FindUnlistedMembers(analysis).Select(member => member.Name)]
            )
        );

    private static ListedMember CreateListedMember(PeerView peer) =>
        new(
            JsonText.FormatId(peer.Row.Id),
            peer.Row.Host,
            peer.Member?.Name,
            peer.Role ?? ReportCell.Unknown,
            LabelNames.ToLabel(peer.Row.State),
            peer.LagEntries,
            peer.IsLeader ? null : peer.Row.Active,
            peer.Member?.Outcome is { } outcome ? LabelNames.ToLabel(outcome) : null
        );

    /// <summary>Formats a table row. The leader reports no replication state or lag for itself.</summary>
    private static ImmutableArray<string> Row(ListedMember member, bool isLeader) =>
        [
            member.Node,
            member.RaftHost,
            member.Member ?? ReportCell.Unknown,
            member.Role,
            isLeader ? ReportCell.Unknown : member.State,
            isLeader ? ReportCell.Unknown : ReportCell.Count(member.LagEntries).Text,
            ReportCell.YesNo(member.Heard).Text,
            member.Answers ?? ReportCell.Unknown,
        ];

    /// <summary>Finds the configured members that the leader does not list. Members that never responded are skipped,
    /// because their node id is unknown.</summary>
    private static IEnumerable<MemberRecord> FindUnlistedMembers(ClusterAnalysis analysis) =>
        analysis.Snapshot.Members.Where(member => member.NodeId is { } id && PeerLookup.Find(analysis, id) is null);
}

/// <param name="Member">The member's name in the configuration; null if it is not configured.</param>
/// <param name="Heard">Whether the leader reports the member as active; null for the leader itself.</param>
/// <param name="Answers">The outcome of the last /stat request to the member.</param>
internal sealed record ListedMember(
    string Node,
    string RaftHost,
    string? Member,
    string Role,
    string State,
    ulong? LagEntries,
    bool? Heard,
    string? Answers
);
