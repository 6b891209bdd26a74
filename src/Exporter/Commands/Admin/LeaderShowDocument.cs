namespace ClustermgrExporter.Commands.Admin;

/// <param name="CouldLead">Node ids of the members that could become leader, smallest lag first.</param>
internal sealed record LeaderShowDocument(
    int Version,
    string Cluster,
    LeadingMember? Leader,
    ImmutableArray<string> Followers,
    ImmutableArray<string> CouldLead
);
