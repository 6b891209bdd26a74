namespace ClustermgrExporter.Polling;

/// <summary>Tells a fault of the exporter's own network from faults of its clusters.</summary>
internal sealed class PartitionDetector(Func<IEnumerable<ClusterPoller>> pollers, TimeProvider time)
{
    /// <summary>Fewer unreachable clusters than this may just share a rack, so the exporter's network is not
    /// blamed.</summary>
    private const int MinUnreachableClusters = 3;

    private volatile PartitionCheck? _partitionCheck;

    /// <summary>Whether most clusters became unreachable within one minute, which suggests that the exporter itself is
    /// partitioned. Cached for a second, because every unreachable cluster checks this after every poll.</summary>
    public bool IsPartitioned
    {
        get
        {
            var now = time.GetTimestamp();
            if (_partitionCheck is { } known && time.GetElapsedTime(known.At, now) < TimeSpan.FromSeconds(1))
            {
                return known.Holds;
            }
            var clusters = pollers().Select(poller => poller.Publication.Snapshot).ToList();
            var unreachableSince = clusters
                .Where(cluster => cluster.Members.All(member => member is { Up: false, Since: not null }))
                .Select(cluster => cluster.Members.Max(member => member.Since!.Value))
                .ToList();
            var newest = unreachableSince.DefaultIfEmpty().Max();
            var together = unreachableSince.Count(since => newest - since <= TimeSpan.FromMinutes(1));
            _partitionCheck = new(now, together >= MinUnreachableClusters && together * 2 > clusters.Count);
            return _partitionCheck.Holds;
        }
    }

    /// <summary>The cached result of <see cref="IsPartitioned"/>, with the timestamp of its computation.</summary>
    private sealed record PartitionCheck(long At, bool Holds);
}
