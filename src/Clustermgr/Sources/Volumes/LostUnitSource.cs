namespace Clustermgr.Sources.Volumes;

/// <summary>How many units volumes have on unavailable disks.</summary>
internal sealed class LostUnitSource : Source
{
    public override ReadStage Stage => ReadStage.AfterProbes;

    public override IEnumerable<RepeatedRead> GetReads(ClusterCollector cluster, ExporterConfig config) =>
        [
            new(
                config.DiskInterval,
                cluster.LostUnits.CollectAsync,
                (hasSucceeded, early) =>
                    hasSucceeded
                        ? cluster.LostUnits.IsDue && !IsQuorumInDoubt(cluster.State.Analysis)
                        : ShouldCatchUp(cluster.State.Analysis, hasSucceeded, early)
            ),
        ];

    public override Task ReadOnceAsync(ClusterCollector cluster, CancellationToken ct) =>
        cluster.LostUnits.CollectAsync(ct);

    /// <summary>The lists stay with the previous collector, so everything is counted again.</summary>
    internal override ClusterSnapshot CarryOver(ClusterSnapshot known, ClusterSnapshot initial) =>
        known with
        {
            LostUnits = known.LostUnits with { Disks = [] },
        };
}
