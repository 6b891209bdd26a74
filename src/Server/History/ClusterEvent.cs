namespace ClustermgrExporter.History;

/// <param name="At">By the wall clock as it was then.</param>
internal sealed record ClusterEvent(ulong Id, DateTimeOffset At, string Cluster, ClusterChange Change)
{
    /// <summary>The time on the monotonic clock; null for an event of an earlier process.</summary>
    public DateTimeOffset? SteadyAt { get; init; }
}
