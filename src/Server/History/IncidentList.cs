using System.Text.Json.Serialization;
using Clustermgr.Configuration;

namespace ClustermgrExporter.History;

/// <summary>The response of /api/v1/incidents, newest incident first.</summary>
internal sealed record IncidentList(
    ImmutableArray<IncidentRecord> Incidents,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] ClusterShare? Share = null
);
