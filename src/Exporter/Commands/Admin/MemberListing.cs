using System.Text.Json.Serialization;

namespace ClustermgrExporter.Commands.Admin;

internal static class MemberListing
{
    public static string Text(ClusterAnalysis analysis) =>
        new PlainLines()
            .Add($"{analysis.Snapshot.Cluster}: {PeerLookup.Summarize(analysis)}")
            .AddTable([
                ["NODE", "RAFT HOST", "MEMBER", "ROLE", "STATE", "LAG", "HEARD", "ANSWERS"],
                .. analysis.Peers.Select(peer => Row(CreateListedMember(peer), peer.IsLeader)),
            ])
            .Add(
                FindUnlistedMembers(analysis)
                    .Select(member =>
                        $"{member.Name} is configured here and not listed: it calls itself node {member.NodeId}"
                    )
            )
            .ToString();

    public static string Json(ClusterAnalysis analysis) =>
        CommandJson.Format(
            new MemberListDocument(
                CommandJson.AdminVersion,
                analysis.Snapshot.Cluster,
                analysis.Voters,
                analysis.Quorum,
                [.. analysis.Peers.Select(CreateListedMember)],
                [.. FindUnlistedMembers(analysis).Select(member => member.Name)]
            )
        );

    /// <summary>Heard is null for the leader, which does not hear itself.</summary>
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

    /// <summary>The leader's own row does not report its health, so some cells are empty.</summary>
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

    /// <summary>The configured members that are not listed. A member that never answered may be any listed one and is
    /// left out.</summary>
    private static IEnumerable<MemberRecord> FindUnlistedMembers(ClusterAnalysis analysis) =>
        analysis.Snapshot.Members.Where(member => member.NodeId is { } id && PeerLookup.Find(analysis, id) is null);
}

/// <param name="NotListed">Members that are configured and not in the leader's list.</param>
internal sealed record MemberListDocument(
    int Version,
    string Cluster,
    int? Voters,
    int? Quorum,
    ImmutableArray<ListedMember> Members,
    ImmutableArray<string> NotListed
)
{
    // Scripts may still read the older names.
    [JsonPropertyName("not_listed")]
    public ImmutableArray<string> OldNotListed => NotListed;
}

/// <param name="Member">The configured name; null when it is not configured.</param>
/// <param name="Answers">Outcome of the last /stat.</param>
internal sealed record ListedMember(
    string Node,
    string RaftHost,
    string? Member,
    string Role,
    string State,
    ulong? LagEntries,
    bool? Heard,
    string? Answers
)
{
    [JsonPropertyName("raft_host")]
    public string OldRaftHost => RaftHost;

    [JsonPropertyName("lag_entries")]
    public string? OldLagEntries => LagEntries?.ToString(CultureInfo.InvariantCulture);
}
