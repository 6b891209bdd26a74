namespace Clustermgr.Sources.Hosts;

/// <summary>What blobnodes, proxies and schedulers answer themselves.</summary>
internal sealed class ProbeSource : Source
{
    public override ReadStage Stage => ReadStage.AfterServices;

    public override IEnumerable<RepeatedRead> GetReads(ClusterCollector cluster, ExporterConfig config) =>
        cluster.Probes is { } probes ? [new(config.PollInterval, probes.CollectAsync, (_, _) => true)] : [];

    public override Task ReadOnceAsync(ClusterCollector cluster, CancellationToken ct) =>
        cluster.Probes?.SweepAsync(ct) ?? Task.CompletedTask;

    /// <summary>Of a host that is not probed any more, the heartbeat alone counts.</summary>
    internal override ClusterSnapshot CarryOver(ClusterSnapshot known, ClusterSnapshot initial) =>
        (
            known with
            {
                Hosts = known.Hosts.Select(host =>
                    initial.Settings.Probes && (host.IsBlobnode || initial.Settings.SchedulerInterval > TimeSpan.Zero)
                        ? host
                        : host with
                        {
                            Probes = ProbeHistory.None,
                        }
                ),
            }
        ).WithLiveness();
}
