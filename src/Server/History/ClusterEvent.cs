namespace ClustermgrExporter.History;

internal sealed record ClusterEvent(ulong Id, DateTimeOffset At, string Cluster, ClusterChange Change);
