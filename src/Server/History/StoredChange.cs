using Clustermgr.Formatting;

namespace ClustermgrExporter.History;

/// <summary>An entry of changes.json. Its times are wall-clock times.</summary>
/// <param name="Cluster">Empty for a change of the exporter itself.</param>
internal sealed record StoredChange(
    ulong Id,
    DateTimeOffset At,
    string Cluster,
    string Kind,
    string Subject,
    bool Bad,
    Message Text,
    DateTimeOffset? After = null,
    string? FailedOn = null
)
{
    public static StoredChange From(ClusterEvent entry) =>
        new(
            entry.Id,
            entry.At,
            entry.Cluster,
            entry.Change.Kind,
            entry.Change.Subject,
            entry.Change.Bad,
            entry.Change.Text,
            entry.Change.After,
            entry.Change.FailedOn
        );

    public int CountBytes() => JsonSerializer.SerializeToUtf8Bytes(this, HistoryJson.Default.StoredChange).Length;

    public ClusterEvent ToEvent() =>
        new(Id, At, Cluster, new(EventType.Of(this), Subject, Bad, Text) { After = After, FailedOn = FailedOn });
}

internal sealed record ChangeDocument(
    int Version,
    ImmutableArray<StoredFacts> Clusters,
    ImmutableArray<StoredChange> Changes,
    DateTimeOffset? SavedAt = null
);
