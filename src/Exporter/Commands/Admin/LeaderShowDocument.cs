using System.Text.Json.Serialization;

namespace ClustermgrExporter.Commands.Admin;

/// <param name="CouldLead">Node ids of the members that could become leader, smallest lag first.</param>
internal sealed record LeaderShowDocument(
    int Version,
    string Cluster,
    LeadingMember? Leader,
    ImmutableArray<string> Followers,
    ImmutableArray<string> CouldLead
)
{
    // The snake_case field names of earlier releases are kept for existing scripts.
    [JsonPropertyName("could_lead")]
    public ImmutableArray<string> OldCouldLead => CouldLead;
}
