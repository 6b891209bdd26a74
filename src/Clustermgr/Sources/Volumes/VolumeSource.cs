namespace Clustermgr.Sources.Volumes;

/// <summary>Whether volumes are left for clients, and how many units all of them lack.</summary>
internal sealed class VolumeSource : Source
{
    private static readonly TimeSpan StockInterval = TimeSpan.FromMinutes(5);

    /// <summary>The same while none is left.</summary>
    private static readonly TimeSpan EmptyStockInterval = TimeSpan.FromMinutes(1);

    public override ReadStage Stage => ReadStage.AfterServices;

    public override IEnumerable<RepeatedRead> GetReads(ClusterCollector cluster, ExporterConfig config)
    {
        var state = cluster.State;
        yield return new(
            StockInterval,
            cluster.Volumes.CollectStockAsync,
            (hasSucceeded, early) =>
                hasSucceeded ? IsStockDue(state.Analysis) : ShouldCatchUp(state.Analysis, hasSucceeded, early)
        );
        if (config.VolumeScanInterval > TimeSpan.Zero)
        {
            // While some volumes can lose at most one more unit, the next scan does not wait for the whole interval.
            yield return new(
                config.VolumeScanInterval,
                cluster.Volumes.CollectAsync,
                (_, _) =>
                    state.Snapshot is { VolumeScan: { } scan, At: var now }
                    && scan.CountWithDataLeft(left => left <= 1) > 0
                    && now - scan.At > config.VolumeScanInterval / 6
            );
        }
    }

    public override Task ReadOnceAsync(ClusterCollector cluster, CancellationToken ct) =>
        cluster.Volumes.CollectStockAsync(ct);

    internal override ClusterSnapshot DropStale(ClusterSnapshot snapshot) =>
        IsScanStale(
            snapshot,
            snapshot.VolumeScan?.BeganAt,
            snapshot.VolumeScan?.At,
            snapshot.Settings.VolumeScanInterval
        )
            ? snapshot with
            {
                VolumeScan = null,
            }
            : snapshot;

    internal override ClusterSnapshot CarryOver(ClusterSnapshot known, ClusterSnapshot initial) =>
        initial.Settings.VolumeScanInterval > TimeSpan.Zero ? known : known with { VolumeScan = null };

    /// <summary>It was not known before that the volumes matter, or none is left.</summary>
    private static bool IsStockDue(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        if (IsQuorumInDoubt(analysis) || !VolumeStock.Matters(analysis) || snapshot.CodeModes.Known.IsEmpty)
        {
            return false;
        }
        var figures = snapshot.GetLeaderFigures();
        return snapshot.VolumeStock is not { } stock
            || stock.IsOutdated(figures)
            || (
                (VolumeStock.IsNoneLeft(figures) || stock.Allocatable.IsEmpty)
                && snapshot.At - stock.At >= EmptyStockInterval
            );
    }
}
