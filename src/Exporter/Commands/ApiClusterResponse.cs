using System.Text.Json.Nodes;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Commands;

/// <param name="Cluster">Kept as raw JSON, so that <c>status -o json</c> can pass unknown fields through.</param>
internal sealed record ApiClusterResponse(
    JsonObject Cluster,
    ReportDocument? Report = null,
    DiskHealthDocument[]? Disks = null
)
{
    public ApiCluster Facts { get; } = Cluster.Deserialize(ExporterJson.Default.ApiCluster)!;
}
