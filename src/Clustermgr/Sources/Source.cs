namespace Clustermgr.Sources;

/// <summary>Decides whether to read before the interval is over.</summary>
/// <param name="hasSucceeded">Whether the last read did.</param>
/// <param name="earlyReads">Since the last regular one.</param>
public delegate bool EarlyRead(bool hasSucceeded, int earlyReads);

/// <param name="ReadAsync">Returns true if everything was read.</param>
public sealed record RepeatedRead(TimeSpan Interval, Func<CancellationToken, Task<bool>> ReadAsync, EarlyRead IsDue);

/// <summary>What a one-off check must have read before it reads a source.</summary>
public enum ReadStage
{
    First,
    AfterServices,
    AfterProbes,
}

/// <summary>Something that is read of a cluster: when it is read, and for how long it is believed. Its folder has its
/// requests, its parser, its records and their updates.</summary>
public abstract class Source
{
    /// <summary>When <see cref="ReadOnceAsync"/> runs.</summary>
    public virtual ReadStage Stage => ReadStage.First;

    /// <summary>What an exporter reads, each in a loop of its own.</summary>
    public virtual IEnumerable<RepeatedRead> GetReads(ClusterCollector cluster, ExporterConfig config) => [];

    /// <summary>What a single look reads, after /stat.</summary>
    public virtual Task ReadOnceAsync(ClusterCollector cluster, CancellationToken ct) => Task.CompletedTask;

    /// <summary>Drops values that were not read again within StaleAfter intervals.</summary>
    internal virtual ClusterSnapshot DropStale(ClusterSnapshot snapshot) => snapshot;

    /// <summary>What is still known under other settings; all of it, unless a source says otherwise.</summary>
    /// <param name="initial">The snapshot of these settings before the first answer.</param>
    internal virtual ClusterSnapshot CarryOver(ClusterSnapshot known, ClusterSnapshot initial) => known;

    /// <summary>Switch reads detect both the loss and the recovery of the quorum. The other reads would only hang as
    /// well.</summary>
    protected static bool IsQuorumInDoubt(ClusterAnalysis analysis) =>
        analysis is { Snapshot.LinearizableReadUp: false } or { NamedLeader: 0 } or { QuorumMargin: < 0 };

    /// <summary>A read that failed catches up when the quorum is back, and only once: one that fails for another reason
    /// would fail again and load the quorum.</summary>
    protected static bool ShouldCatchUp(ClusterAnalysis analysis, bool hasSucceeded, int earlyReads) =>
        !hasSucceeded && earlyReads == 0 && analysis.Snapshot.LinearizableReadUp is true && !IsQuorumInDoubt(analysis);

    /// <summary>The next scan of a list is expected to take as long as the last one.</summary>
    protected static bool IsScanStale(
        ClusterSnapshot snapshot,
        DateTimeOffset? began,
        DateTimeOffset? ended,
        TimeSpan interval
    ) => ended < snapshot.At - (snapshot.Settings.StaleAfter * (interval + (ended - began)));
}
