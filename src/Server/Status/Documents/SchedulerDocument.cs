using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Sources;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

/// <summary>The status of the cluster's CubeFS scheduler in the JSON API.</summary>
internal sealed class SchedulerDocument(ClusterAnalysis analysis)
{
    private ClusterSnapshot Snapshot => analysis.Snapshot;

    /// <summary>The scheduler host that responded last; null before the first response.</summary>
    public string? Host => NullIfEmpty(Snapshot.Scheduler.Host);

    /// <summary>When the scheduler was last read; null before the first response, or if the data is stale.</summary>
    public string? ReadAt => JsonText.FormatTime(Snapshot.ToWallClock(Snapshot.Scheduler.ReadAt));

    /// <summary>Why the last poll of the scheduler failed; null if it succeeded.</summary>
    public string? Failure => NullIfEmpty(Snapshot.Scheduler.Detail);

    public IEnumerable<TaskDocument> Tasks =>
        Snapshot.Scheduler.Reading?.Tasks.Select(task => new TaskDocument(analysis, task)) ?? [];

    public IEnumerable<DiskProgressDocument> Disks =>
        ProgressFacts.GetDisksInProgress(analysis.Storage).Select(disk => new DiskProgressDocument(analysis, disk));

    private static string? NullIfEmpty(string text) => text.Length > 0 ? text : null;
}
