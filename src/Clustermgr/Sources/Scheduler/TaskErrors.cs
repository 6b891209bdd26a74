namespace Clustermgr.Sources.Scheduler;

/// <summary>The errors of the tasks that every scheduler runs, summed over all schedulers. The totals never decrease:
/// if one fell when a scheduler restarted, Prometheus would see a counter reset and count every error again.</summary>
/// <param name="LostBlobs">Repairs that found too few shards; null if no scheduler has reported shard_repair.</param>
/// <param name="FailedDeletionShare">The share of the recent tries of blob_delete that failed; null without tries, or
/// if a scheduler reports that task without its tries.</param>
/// <param name="HasNewLostBlob">Whether a repair has found too few shards since the previous reading.</param>
/// <param name="HasNewUnrecovered">Whether a repair has failed to download enough intact shards since then.</param>
public sealed record TaskErrors(
    ImmutableDictionary<string, long> ByTask,
    long? LostBlobs,
    double? FailedDeletionShare,
    DateTimeOffset ReadAt,
    bool HasNewLostBlob = false,
    bool HasNewUnrecovered = false
)
{
    public long? Find(string task) => ByTask.TryGetValue(task, out var errors) ? errors : null;
}
