using System.Text.Json.Serialization;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Status.Documents;

/// <summary>An entry of the cluster list. It has at most 20 alerts, while the cluster detail has all.</summary>
internal sealed class ClusterListEntry(ClusterStatus status, string runbooks)
    : ClusterSummary(status, maxFindings: 20, runbooks)
{
    [JsonPropertyOrder(1)]
    public IEnumerable<string> MemberNames =>
        Analysis.Snapshot.Members.Select(member => member.Name).OrderBy(name => name != Beside);
}
