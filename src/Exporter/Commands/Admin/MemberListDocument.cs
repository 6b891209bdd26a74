namespace ClustermgrExporter.Commands.Admin;

/// <param name="NotListed">Members that are configured but missing from the leader's peer list.</param>
internal sealed record MemberListDocument(
    int Version,
    string Cluster,
    int? Voters,
    int? Quorum,
    ImmutableArray<ListedMember> Members,
    ImmutableArray<string> NotListed
);
