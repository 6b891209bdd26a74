namespace Clustermgr.Sources.Services;

/// <summary>The registered services, and the code modes.</summary>
internal sealed class ServiceSource : Source
{
    private static readonly TimeSpan RecheckInterval = TimeSpan.FromMinutes(1);

    public override IEnumerable<RepeatedRead> GetReads(ClusterCollector cluster, ExporterConfig config) =>
        [
            new(
                config.ServiceInterval,
                cluster.Services.CollectAsync,
                (hasSucceeded, early) =>
                    hasSucceeded
                        ? AreHostsDue(cluster.State.Analysis)
                        : ShouldCatchUp(cluster.State.Analysis, hasSucceeded, early)
            ),
        ];

    public override Task ReadOnceAsync(ClusterCollector cluster, CancellationToken ct) =>
        cluster.Services.CollectAsync(ct);

    internal override ClusterSnapshot DropStale(ClusterSnapshot snapshot)
    {
        var from = snapshot.At - (snapshot.Settings.StaleAfter * snapshot.Settings.ServiceInterval);
        var services = snapshot.Services.Services;
        var stale = services.Where(service => service.Value.ReadAt < from).Select(service => service.Key).ToList();
        return stale.Count == 0 ? snapshot : snapshot.WithServices(services.RemoveRange(stale));
    }

    /// <summary>The list of live blobnodes is older than the silence of disks, or than the end of a member that kept
    /// their heartbeats, or a minute old while /stat counts fewer silent disks.</summary>
    private static bool AreHostsDue(ClusterAnalysis analysis) =>
        !IsQuorumInDoubt(analysis)
        && analysis.Snapshot.Services.Services.TryGetValue(ServiceRecord.Blobnode, out var blobnodes)
        && (
            analysis.AreBlobnodesOutdated
            || blobnodes.ReadAt < analysis.Snapshot.HeartbeatsFlowSince
            || (
                analysis.Leader?.Reading?.Blobnodes?.Idcs.Any(idc => idc.Offline > idc.Expired) is true
                && analysis.Snapshot.At - blobnodes.ReadAt >= RecheckInterval
            )
        );
}

/// <summary>What the registered proxies answer themselves.</summary>
internal sealed class ProxySource : Source
{
    public override bool NeedsServices => true;

    public override IEnumerable<RepeatedRead> GetReads(ClusterCollector cluster, ExporterConfig config) =>
        cluster.Proxies is { } proxies
            ? [new(config.SchedulerInterval, proxies.CollectAsync, WhenListed(cluster, ServiceRecord.Proxy))]
            : [];

    public override Task ReadOnceAsync(ClusterCollector cluster, CancellationToken ct) =>
        cluster.Proxies?.CollectAsync(ct) ?? Task.CompletedTask;

    internal override ClusterSnapshot CarryOver(ClusterSnapshot known, ClusterSnapshot initial) =>
        initial.Settings.SchedulerInterval > TimeSpan.Zero
            ? known
            : known with
            {
                Proxies = [.. known.Proxies.Select(proxy => proxy.WithoutAnswers())],
            };
}
