namespace ClustermgrExporter.History;

/// <summary>The state of a cluster that survives a restart: client availability and open incidents.</summary>
internal sealed record SavedCluster(
    string Name,
    DateTimeOffset ObservedAt,
    SavedHealth Writes,
    SavedHealth Reads,
    ImmutableArray<IncidentRecord> Incidents
);
