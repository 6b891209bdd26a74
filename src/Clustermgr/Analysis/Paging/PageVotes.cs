using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Configuration;
using Clustermgr.Sources.Disks;

namespace Clustermgr.Analysis.Paging;

/// <summary>Finds the pages on which this exporter votes 0, which overrules other exporters.</summary>
internal sealed class PageVotes(ConditionAnalysis analysis, SidecarPages sidecar, PageEvidence evidence)
{
    /// <summary>Bounds the number of series.</summary>
    private const int MaxHandledDisks = 50;

    private static readonly TimeSpan RequestsVoteFor = TimeSpan.FromMinutes(2);

    /// <summary>An exporter that has run for this long has seen every wave that can extend a hold-down.</summary>
    private static readonly TimeSpan KnowsWavesAfter = TimeSpan.FromMinutes(20);

    private static readonly PageKey[] Kinds = [.. Enum.GetValues<PageKind>().Select(kind => new PageKey(kind))];

    /// <summary>A process that has started without a leader waits for the hold-down, as the exporters that have paged
    /// do. Otherwise a sidecar that returns with its member would end their page early.</summary>
    public DateTimeOffset? FindFirstQuorumVote() =>
        analysis.Snapshot.Members.Any(member => member is { Up: true, Reading.Raft.Leader: not 0 })
            ? analysis.Snapshot.At + (analysis.Memory.WasPolled ? analysis.Snapshot.Settings.Paging.HoldDown : default)
            : null;

    /// <param name="pending">The faults that are seen, and have no open page.</param>
    public IEnumerable<PageKey> FindClear(PageList list, List<PageKey> pending)
    {
        // An all-clear for a kind would also resolve its open pages that have no vote.
        var undecided = pending.Concat(list.Open.Where(page => !page.HasVote).Select(page => page.Key)).ToList();
        List<PageKey> current = [.. pending, .. list.Open.Select(page => page.Key)];
        return Kinds
            .Where(all => evidence.CanRuleOut(all.Kind) && !undecided.Exists(key => key.Kind == all.Kind))
            .Where(all => all.Kind != PageKind.QuorumDown || list.At >= list.QuorumVoteFrom)
            .Concat(
                list.Resolved.Where(page => evidence.CanSee(page) && !HasCrashedSince(page) && !Abstains(page))
                    .Select(page => page.Key)
            )
            .Concat(evidence.Working.Except(FindUnsteady()))
            .Concat(evidence.CanSee(PageKind.DiskBroken) ? FindHandledDisks(current) : [])
            .Except(current)
            .Where(key => key.Kind != PageKind.QuorumDown || !KeepsLosingLeaders(list));
    }

    /// <summary>Exporters reach the delay of a flapping leader at different failovers. A vote of 0 in between would
    /// resolve the page of the first exporter, and restart its delay.</summary>
    private bool KeepsLosingLeaders(PageList list) =>
        analysis.Outages.GetValueOrDefault(ProcessKey.Leader) is { IsLoop: true }
        && list.Timers.Any(timer => timer.Trigger == PageTrigger.LeaderFlapping);

    /// <summary>Returns the pages of failed disks that have ended in this exporter. A sidecar that was away takes those
    /// failures for new, and so does a new replica while the disks are in repair. Both need to be overruled.</summary>
    /// <param name="current">The pages that are open or pending.</param>
    private IEnumerable<PageKey> FindHandledDisks(List<PageKey> current)
    {
        var snapshot = analysis.Snapshot;
        var broken = current.FindAll(key => key.Kind == PageKind.DiskBroken);
        return snapshot.Disks.FailedAt.IsEmpty
            ? []
            : snapshot
                .Disks.Disks.Where(record =>
                    snapshot.Settings.Role is SidecarWithPeers
                        ? snapshot.Disks.FailedAt.GetValueOrDefault(record.Disk.Id) > snapshot.BeganAt
                        : record.State == DiskState.Repairing
                )
                .Select(record => record.Disk)
                .Where(disk => !broken.Exists(key => key.Host.Length == 0 || key.Host == disk.Host))
                .OrderByDescending(disk => snapshot.Disks.FailedAt.GetValueOrDefault(disk.Id))
                .Take(MaxHandledDisks)
                .SelectMany(disk =>
                    (PageKey[])
                        [PageKey.ForDisk(PageKind.DiskBroken, disk), PageKey.ForDisksOf(PageKind.DiskBroken, disk.Host)]
                );
    }

    /// <summary>Returns the pages of processes that have only just returned, or have gone down more than once. A vote
    /// of 0 between two crashes would resolve the page of another exporter.</summary>
    private IEnumerable<PageKey> FindUnsteady() =>
        analysis
            .Outages.Values.Where(series =>
                series.Count > 1 || analysis.Snapshot.At - series.UpAt < analysis.Snapshot.Settings.Paging.HoldDown
            )
            .SelectMany(series => sidecar.GetKeys(series.Process));

    /// <summary>Another exporter may measure other access services, so a vote on requests must end soon. Ending
    /// the vote is safe unless a replica can have a longer hold-down for the same fault.</summary>
    private bool Abstains(Page resolved) =>
        resolved.Key.IsAboutRequests
        && resolved.HoldDown == analysis.Snapshot.Settings.Paging.HoldDown
        && resolved.Since - analysis.Snapshot.BeganAt >= KnowsWavesAfter
        && analysis.Snapshot.At - resolved.GoneSince > resolved.HoldDown + RequestsVoteFor;

    private bool HasCrashedSince(Page resolved) =>
        analysis.Outages.Values.Any(series =>
            series.DownAt > resolved.GoneSince && sidecar.GetKeys(series.Process).Contains(resolved.Key)
        );
}
