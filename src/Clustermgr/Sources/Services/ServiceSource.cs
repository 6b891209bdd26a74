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

    /// <summary>The heartbeats are older than the expiry of disks or the failure of clients, or they are not recent
    /// and contradict a probe or /stat.</summary>
    private static bool AreHostsDue(ClusterAnalysis analysis) =>
        !IsQuorumInDoubt(analysis)
        && analysis.Snapshot.Services.Services.TryGetValue(ServiceRecord.Blobnode, out var blobnodes)
        && (
            analysis.AreBlobnodesOutdated
            || (
                analysis.Snapshot.Hosts.Unhealthy.Any(host =>
                    host is { Liveness: Liveness.Running or Liveness.Unknown, ExpiredSince: not null }
                )
                && analysis.Snapshot.At - blobnodes.ReadAt >= RecheckInterval / 3
            )
            || (
                analysis.Leader?.Reading?.Blobnodes?.Idcs.Any(idc => idc.Offline > idc.Expired) is true
                && analysis.Snapshot.At - blobnodes.ReadAt >= RecheckInterval
            )
        );
}
