namespace Clustermgr.Sources.Scheduler;

/// <summary>What the schedulers say of the background tasks.</summary>
internal sealed class SchedulerSource : Source
{
    public override ReadStage Stage => ReadStage.AfterServices;

    public override IEnumerable<RepeatedRead> GetReads(ClusterCollector cluster, ExporterConfig config) =>
        cluster.Schedulers is { } schedulers
            ?
            [
                new(
                    config.SchedulerInterval,
                    schedulers.CollectAsync,
                    (isKnown, _) =>
                        isKnown
                            ? schedulers.HasAnyChanged
                            : cluster.State.Snapshot.Services.Services.ContainsKey(ServiceRecord.Scheduler)
                ),
            ]
            : [];

    public override Task ReadOnceAsync(ClusterCollector cluster, CancellationToken ct) =>
        cluster.Schedulers?.CollectAsync(ct) ?? Task.CompletedTask;

    internal override ClusterSnapshot DropStale(ClusterSnapshot snapshot) =>
        snapshot.Scheduler.ReadAt < snapshot.At - (snapshot.Settings.StaleAfter * snapshot.Settings.SchedulerInterval)
            ? snapshot with
            {
                Scheduler = snapshot.Scheduler with { Reading = null, ReadAt = null },
            }
            : snapshot;

    internal override ClusterSnapshot CarryOver(ClusterSnapshot known, ClusterSnapshot initial) =>
        initial.Settings.SchedulerInterval > TimeSpan.Zero ? known : known with { Scheduler = SchedulerRecord.None };
}
