using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Members;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Paging;

/// <summary>Finds the pages about disks, hosts, repairs and data. Each disk and host has its own page, unless a whole
/// host, rack or IDC has failed.</summary>
internal sealed class StoragePages(ConditionAnalysis analysis, ImmutableArray<Incident> incidents, PageList before)
{
    public bool MayHostsFailClients =>
        analysis.Holds(ConditionKind.RiskHigh)
        || analysis.Storage.FailingShards.Length
            + analysis.Services.Hosts.Unhealthy.Count(host =>
                host.IsBlobnode && (host.Liveness.IsUnavailable || host.Liveness == Liveness.NotAccepting)
            )
            > 1;

    private ClusterSnapshot Snapshot => analysis.Snapshot;

    public IEnumerable<PageCandidate> Find() =>
        [
            .. Find(ConditionKind.VolumeAtRisk, PageTrigger.VolumeAtRisk, _ =>
                PageKey.Named(PageKind.DataAtRisk, "volumes")
            ),
            .. Find(ConditionKind.DiskHung, PageTrigger.DiskHung, _ => new(PageKind.DiskHung))
                .SelectMany(SplitByHungDisk),
            .. FindBrokenDisks(),
            .. FindLostDisksAtRisk(),
            .. FindBlockedRepairs(),
        ];

    public IEnumerable<PageCandidate> SplitByHungDisk(PageCandidate candidate) =>
        SplitByDisk(
            candidate with
            {
                Key = new(PageKind.DiskHung),
            },
            [.. analysis.Storage.Health.Get(DiskHealth.Hung), .. analysis.Storage.Health.Get(DiskHealth.Suspect)]
        );

    public IEnumerable<PageCandidate> SplitByHost(PageCandidate candidate)
    {
        var (incident, idc) = (candidate.Incident!, candidate.Subject.Idc);
        var failed = incident.Hosts.Where(host => idc.Length == 0 || host.Idc == idc).ToList();
        var urls = failed.Select(host => host.Url).ToHashSet();
        var working = analysis
            .Services.Hosts.Get(ServiceRecord.Blobnode)
            .Where(host => host.Liveness != Liveness.Retired && !urls.Contains(host.Url))
            .SelectMany(GetPlaces)
            .ToHashSet();
        var counts = failed.SelectMany(GetPlaces).CountBy(place => place).ToDictionary();

        // An unreachable member may only be partitioned, and then loses the heartbeats of hosts that are healthy.
        // When the member returns, the next heartbeats of those hosts must first arrive.
        var mayLoseHeartbeats = Snapshot.At - analysis.Raft.HostLastDownAt < MemberAnalysis.HeartbeatsWithin;
        return failed
            .GroupBy(host =>
                Choose(PageKey.Named(PageKind.HostsDown, host.Name, host.Url), GetPlaces(host), place =>
                    counts[place] > 1 && !working.Contains(place)
                )
            )
            .Select(hosts =>
                (candidate with { Key = hosts.Key, Incident = incident.ForHost(hosts.Key.Host) }).HeldBy(
                    PageHold.HeartbeatsMayBeLost,
                    mayLoseHeartbeats && hosts.All(host => host.Liveness == Liveness.Disconnected)
                )
            );

        PageKey[] GetPlaces(HostState host) =>
            [
                PageKey.Named(PageKind.HostsDown, host.Idc),
                PageKey.Named(
                    PageKind.HostsDown,
                    $"{host.Idc}/{Snapshot.LastHostChunks?.Hosts.GetValueOrDefault(host.Url)?.Rack}"
                ),
            ];
    }

    /// <summary>Prefers a page that is open, so that a partial recovery opens no new one.</summary>
    private PageKey Choose(PageKey own, PageKey[] groups, Func<PageKey, bool> isWhole) =>
        groups.Prepend(own).FirstOrDefault(before.IsOpen) ?? groups.FirstOrDefault(isWhole) ?? own;

    private IEnumerable<PageCandidate> SplitByDisk(PageCandidate candidate, List<DiskReading> disks) =>
        from host in disks.GroupBy(disk => disk.Host)
        let kind = candidate.Key.Kind
        let isWhole = host.Count() > 1
            && Snapshot
                .LastHostChunks?.GetDisks(host.Key)
                .All(listed => Snapshot.Disks.HasLeftService(listed.Id) || host.Any(disk => disk.Id == listed.Id))
                is true
        from same in host.GroupBy(disk =>
            Choose(PageKey.ForDisk(kind, disk), [PageKey.ForDisksOf(kind, host.Key)], _ => isWhole)
        )
        let first = same.First()
        select candidate with
        {
            Key = same.Key,
            Sentences = same.Count() > 1 ? [$"{same.Count()} disks of this host are affected."] : [],
            Incident = IncidentFinder.FindOfDisk(
                analysis,
                candidate.Incident,
                kind,
                new(Host: first.Host, Idc: first.Idc, Disk: $"{first.Id}")
            ),
        };

    private IEnumerable<PageCandidate> FindBrokenDisks()
    {
        var failure = new PageCandidate(
            new(PageKind.DiskBroken),
            PageTrigger.DiskBroken,
            incidents.FirstOrDefault(incident => incident.CanExplain(ConditionKind.DiskBroken))
        );
        var failed = DiskHealthConditions.FindUnprovenFailures(analysis.Storage);

        // An earlier process has paged for these disks, and may have seen their repair make progress.
        var old = failed.FindAll(disk =>
            disk.State == DiskState.Repairing
            && Snapshot.BeganAt - Snapshot.Disks.FailedAt.GetValueOrDefault(disk.Disk.Id)
                > DiskHealthConditions.RepairProvenAfter
        );

        // A one-off check has no earlier round, and will read no further list.
        var awaitsList = before.At is not null;
        return
        [
            .. SplitByDisk(failure, [.. failed.Except(old).Select(record => record.Disk)]),
            .. SplitByDisk(failure.HeldBy(PageHold.PagedByEarlierProcess), [.. old.Select(record => record.Disk)]),
            // Each further disk of a host has a page of its own, so that each failure notifies.
            .. from held in analysis.Storage.Health.Unidentified
            let subject = new Subject(Host: held.Host, Idc: held.Candidates.FirstOrDefault()?.Idc ?? "")
            let incident = IncidentFinder.FindOfDisk(analysis, failure.Incident, PageKind.DiskBroken, subject)
            from ordinal in Enumerable.Range(1, held.Count)
            select failure with
            {
                Key = PageKey.Named(PageKind.DiskBroken, $"failing disk {ordinal} of {held.HostName}", held.Host),
                Incident = incident,
            },
            .. from disk in Snapshot.ShardnodeDisks.FindRecent(Snapshot.At)
            select Unlisted(
                PageKey.Named(PageKind.DiskBroken, $"shardnode disk {disk.Id}", disk.Host),
                $"Shardnode disk {disk.Id} has failed: {disk.Path} on {disk.Host}."
            ),
            .. from row in DiskFacts.GetBroken(analysis.Storage)
            where
                row.Type == ServiceRecord.Blobnode
                    ? Snapshot.LinearizableReadUp is true
                        && !Snapshot.Disks.All.Any(record => record.Disk.Idc == row.Idc)
                    : IsUnlistedShardnodeDisk(row.Idc)
            let title = $"{Pluralizer.Count(row.Disks, $"{row.Type} disk", "is")} broken in {row.Idc}."
            select Unlisted(PageKey.Named(PageKind.DiskBroken, $"{row.Type} disks"), title)
                .HeldBy(PageHold.DiskIsNotListedYet, awaitsList),
            .. from row in DiskFacts.GetUnlistedRepairs(analysis.Storage)
            let title = $"{Pluralizer.Count(row.Disks, "blobnode disk", "is")} in repair in {row.Idc}."
            select Unlisted(PageKey.Named(PageKind.DiskBroken, "blobnode disks"), title)
                .HeldBy(PageHold.DiskIsNotListedYet, awaitsList),
        ];

        PageCandidate Unlisted(PageKey key, string title) =>
            new PageCandidate(key, PageTrigger.DiskBroken, null).WithSentences(
                title,
                "Check that the repair begins, and do not pull a disk before it has ended."
            );
    }

    /// <summary>/stat may still count a disk as broken after that disk has paged, and is repaired.</summary>
    private bool IsUnlistedShardnodeDisk(string idc) =>
        !Snapshot.ShardnodeDisks.FindRecent(Snapshot.At).Any()
        && (
            Snapshot.Reads.Unread.Any(source => source.Request == ShardnodeDisks.Request)
            || !Snapshot.ShardnodeDisks.All.Any(record => record.Disk.Idc == idc)
        );

    /// <summary>Expired and broken disks page by their number, unless the risk is known to be low.</summary>
    private IEnumerable<PageCandidate> FindLostDisksAtRisk()
    {
        var isRisky = analysis.Holds(ConditionKind.RiskHigh);
        var expired = Find(ConditionKind.DisksSilent, PageTrigger.ExpiredSurge, of =>
                PageKey.Named(
                    PageKind.HostsDown,
                    of.Task == ServiceRecord.Blobnode ? of.Idc : $"{of.Task}s of {of.Idc}"
                )
            )
            .ToList();
        var broken = Snapshot
            .Disks.Disks.Where(disk =>
                disk.State == DiskState.Broken && !analysis.Memory.HungDisks.ContainsKey(disk.Disk.Id)
            )
            .Select(disk => disk.Disk.Idc)
            .ToList();
        var areSeveralIdcs =
            expired
                .Select(found => found.Subject)
                .Where(subject => subject.Task == ServiceRecord.Blobnode)
                .Select(subject => subject.Idc)
                .Union(broken)
                .Count() > 1;
        return
        [
            .. from found in expired
            let subject = found.Subject
            let isSurge = DiskFacts.AreManyExpired(analysis.Storage, subject.Task, subject.Idc)
            where subject.Task == ServiceRecord.Blobnode ? isRisky && (areSeveralIdcs || isSurge) : isSurge
            where found.Incident?.Page is null or PageKind.HostsDown
            from candidate in found.Incident?.Page is null ? [found] : SplitByHost(found)
            select candidate with
            {
                Scope = OutageScope.Cluster,
            },
            .. isRisky && broken.Distinct().Count() > 1
                ? Find(ConditionKind.DiskBroken, PageTrigger.BrokenInTwoIdcs, _ =>
                    PageKey.Named(PageKind.DataAtRisk, "disks of several IDCs")
                )
                : [],
        ];
    }

    private IEnumerable<PageCandidate> FindBlockedRepairs()
    {
        var isWaiting = analysis.Holds(ConditionKind.DiskRepairing) || analysis.Holds(ConditionKind.DiskBroken);

        // A repair that moves units has a target, whatever the count of hosts suggests.
        var isMoving = ProgressFacts
            .GetDisksInProgress(analysis.Storage)
            .Any(disk =>
                disk is { Task: TaskReading.DiskRepair, Done: > 0 } && !ProgressFacts.IsStalled(analysis.Storage, disk)
            );
        return
        [
            .. Block(ConditionKind.RepairOffWithBrokenDisks, PageTrigger.RepairOffWithBrokenDisks, off => off.Task),
            .. Block(ConditionKind.RepairHasNoTarget, PageTrigger.RepairHasNoTarget, subject => subject.Idc),
            .. isMoving
                ? []
                : Block(ConditionKind.RepairLacksHost, PageTrigger.RepairHasNoTarget, subject => subject.Idc),
            .. isWaiting
                ? Block(ConditionKind.SchedulerLeaderDown, PageTrigger.SchedulerLeaderDown, _ =>
                    ServiceRecord.Scheduler
                )
                : [],
        ];

        IEnumerable<PageCandidate> Block(ConditionKind kind, PageTrigger trigger, Func<Subject, string> name) =>
            Find(kind, trigger, subject => PageKey.Named(PageKind.RepairBlocked, name(subject)));
    }

    /// <summary>Returns a candidate for each subject of a condition that holds.</summary>
    public IEnumerable<PageCandidate> Find(ConditionKind kind, PageTrigger trigger, Func<Subject, PageKey> getKey) =>
        from condition in analysis.FindHolding(kind)
        let incident = incidents.FirstOrDefault(found => found.Explains(condition))
        select new PageCandidate(getKey(condition.Subject), trigger, incident, kind)
        {
            Subject = condition.Subject,
            Sentences = condition.Sentences,
        };
}
