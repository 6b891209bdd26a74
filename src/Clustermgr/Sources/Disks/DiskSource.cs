namespace Clustermgr.Sources.Disks;

/// <summary>The disks that are not normal, with their units, and the chunks of all others.</summary>
internal sealed class DiskSource : Source
{
    public override IEnumerable<RepeatedRead> GetReads(ClusterCollector cluster, ExporterConfig config)
    {
        var state = cluster.State;
        DiskCounts? listed = null;
        DateTimeOffset askedAt = default;
        return
        [
            new(
                config.DiskInterval,
                ListAsync,
                (hasSucceeded, early) =>
                    (!IsQuorumInDoubt(state.Analysis) && (HaveChanged() || IsProgressDue()))
                    || ShouldCatchUp(state.Analysis, hasSucceeded, early)
            ),
            new(
                HostChunks.ScanInterval,
                ct => cluster.NormalDisks.CollectAsync(isUrgent: false, ct),
                (hasSucceeded, early) => ShouldCatchUp(state.Analysis, hasSucceeded, early)
            ),
        ];

        Task<bool> ListAsync(CancellationToken ct)
        {
            askedAt = state.Snapshot.At;
            listed = DiskCounts.FromAnalysis(state.Analysis) ?? listed;
            return cluster.Disks.CollectAsync(ct);
        }

        // Which disks the counts of /stat mean must not wait for the interval.
        bool HaveChanged() => DiskCounts.FromAnalysis(state.Analysis) is { } counts && counts != listed;

        // Units leave a disk faster than the lists of disks change.
        bool IsProgressDue()
        {
            var due = state.Snapshot.At - config.SchedulerInterval + (config.PollInterval / 2);
            return config.SchedulerInterval > TimeSpan.Zero
                && askedAt <= due
                && ProgressFacts.GetDisksInProgress(state.Analysis).MaxBy(disk => disk.ReadAt)?.ReadAt <= due;
        }
    }

    public override async Task ReadOnceAsync(ClusterCollector cluster, CancellationToken ct)
    {
        await cluster.Disks.CollectAsync(ct);
        await cluster.NormalDisks.CollectAsync(isUrgent: true, ct);
    }

    internal override ClusterSnapshot DropStale(ClusterSnapshot snapshot)
    {
        if (IsScanStale(snapshot, snapshot.HostChunks?.BeganAt, snapshot.HostChunks?.At, HostChunks.ScanInterval))
        {
            snapshot = snapshot with { HostChunks = null };
        }
        var from = snapshot.At - (snapshot.Settings.StaleAfter * snapshot.Settings.DiskInterval);
        var lists = snapshot.Disks.Lists;
        var old = lists.Where(list => list.Value.ReadAt < from).Select(list => list.Key).ToList();
        return old.Count == 0
            ? snapshot
            : snapshot with
            {
                Disks = snapshot.Disks.WithLists(lists.RemoveRange(old), snapshot.At, snapshot.HostChunks),
            };
    }
}
