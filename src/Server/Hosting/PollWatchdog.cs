using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Hosting;

/// <summary>Detects stalled polling, which would make the exporter serve stale data forever.</summary>
/// <param name="clusters">Returns each cluster's poll interval and the time at which its last poll completed.</param>
internal sealed class PollWatchdog(
    Func<IEnumerable<(DateTimeOffset HeardAt, TimeSpan Interval)>> clusters,
    TimeProvider time
)
{
    public PollWatchdog(ClusterRegistry registry, TimeProvider time)
        : this(() => registry.Clusters.Select(cluster => (cluster.Publication.Snapshot.At, cluster.Interval)), time) { }

    /// <summary>Polling counts as stalled after this many of the longest poll interval, plus MinTolerance.</summary>
    private const int MissedIntervals = 3;

    private static readonly TimeSpan MinTolerance = TimeSpan.FromMinutes(1);

    private DateTimeOffset? _newest;
    private long _progressAt = time.GetTimestamp();

    /// <summary>Returns false if no poll of any cluster has completed for too long. Call this periodically.</summary>
    public bool CheckProgress()
    {
        var polled = clusters().ToList();
        var newest = polled.Max(cluster => (DateTimeOffset?)cluster.HeardAt);
        if (newest is null || newest != _newest)
        {
            _newest = newest;
            _progressAt = time.GetTimestamp();
            return true;
        }
        return time.GetElapsedTime(_progressAt)
            < (polled.Max(cluster => cluster.Interval) * MissedIntervals) + MinTolerance;
    }
}
