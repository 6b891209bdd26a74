using Clustermgr.Analysis.Hosts;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Disks;

/// <summary>The leader's count of the expired disks in one IDC, and which disks it is known to include. A member
/// recounts only every five minutes, and names no disk. Only a known disk may be subtracted when it recovers or leaves
/// service: any other correction could hide a disk that is still expired.</summary>
public sealed record ExpiredCount
{
    /// <summary>A heartbeat expires after an outage of 30 to 60 s, of which the probes miss a part.</summary>
    internal static readonly TimeSpan MayExpireAfter = TimeSpan.FromSeconds(20);

    internal static readonly ExpiredCount None = new();

    /// <summary>A disk expires within a minute of its host's failure, and the probes miss the first seconds.</summary>
    private static readonly TimeSpan ExpiresAfter = TimeSpan.FromSeconds(55);

    private long Disks { get; init; }

    /// <summary>When the exporter first saw this number.</summary>
    private DateTimeOffset SeenAt { get; init; }

    /// <summary>The same time, if one leader has changed its number. Null at the first poll and with a new leader,
    /// whose count can be five minutes old.</summary>
    private DateTimeOffset? CountedAt { get; init; }

    /// <summary>The host of each disk that the count is known to include, by disk id.</summary>
    internal ImmutableDictionary<ulong, string> Known { get; private init; } = [];

    /// <summary>The expired disks that no failed or recovered host accounts for, as of the last round.</summary>
    internal long Unexplained { get; private init; }

    private DateTimeOffset UnexplainedSince { get; init; }

    /// <summary>The unexplained disks of the previous leader. The new leader's count can be older, or date from its
    /// start, when no disk had expired yet.</summary>
    private (long Disks, DateTimeOffset Until) Inherited { get; init; }

    /// <summary>Whether there is nothing to remember.</summary>
    internal bool IsEmpty => Disks == 0 && Unexplained == 0;

    /// <param name="returned">The URLs of the blobnodes that have recovered in the last minutes.</param>
    internal ExpiredCount Advance(HostAnalysis services, IEnumerable<string> returned, string type, IdcReading idc)
    {
        var (snapshot, disks) = (services.Snapshot, idc.Expired ?? 0);
        var isSameLeader = services.Raft.Memory.StatisticsTerm == snapshot.LastStatistics?.Raft.Term;
        var next =
            disks == Disks
                ? this
                : this with
                {
                    Disks = disks,
                    SeenAt = snapshot.At,
                    CountedAt = isSameLeader ? snapshot.At : null,
                    Known = [],
                    Inherited = isSameLeader ? default : (Unexplained, FindEndOfInheritance(snapshot.At)),
                };
        return disks > 0 && type == ServiceRecord.Blobnode ? next.Identify(services, returned, idc.Idc) : next;
    }

    internal ExpiredCount WithUnexplained(long disks, DateTimeOffset now) =>
        this with
        {
            Unexplained = disks,
            UnexplainedSince = Unexplained > 0 ? UnexplainedSince : now,
        };

    /// <summary>The unexplained disks that a change of the leader must not take away.</summary>
    internal long GetMinimum(DateTimeOffset now) => now < Inherited.Until ? Inherited.Disks : 0;

    /// <summary>Whether the leader has certainly counted after the given time.</summary>
    internal bool IsNewerThan(DateTimeOffset time) => CountedAt > time;

    /// <summary>Whether the host failed so long after the count that the count cannot include its disks.</summary>
    internal bool Predates(HostState host) => host.Probes.FailingSince - SeenAt > ExpiresAfter;

    /// <summary>Whether a known disk sends heartbeats again. Once the leader must have recounted, a count that has
    /// not fallen is about other disks.</summary>
    internal static bool HasRecovered(HostAnalysis services, ulong disk, string url) =>
        services.Hosts.Find(url)
            is { Liveness: Liveness.Healthy or Liveness.Running or Liveness.Slow or Liveness.DiskLost } host
        && host.Probes.MissingDisks.All(missing => missing.Id != disk)
        && (
            host.Liveness == Liveness.Running
            || services.Snapshot.At - host.Probes.Since < Thresholds.StatisticsRefreshDelay
            || services.Snapshot.Services.GetReturnedBlobnodes(services.Snapshot.At).Contains(url)
        );

    /// <summary>Disks that no second count has confirmed may have recovered long ago. A new leader must not keep them
    /// longer than the previous one would have, or they would page.</summary>
    private DateTimeOffset FindEndOfInheritance(DateTimeOffset now) =>
        (now - UnexplainedSince < Thresholds.StatisticsRefreshDelay ? UnexplainedSince : now)
        + Thresholds.StatisticsRefreshDelay;

    /// <summary>Adds the disks that had certainly expired when the leader counted. Then adds those of each host whose
    /// outage may have been counted, but never in place of disks that were unexplained before.</summary>
    private ExpiredCount Identify(HostAnalysis services, IEnumerable<string> returned, string idc)
    {
        var (snapshot, hosts) = (services.Snapshot, services.Hosts);
        var known = Known.RemoveRange(
            Known.Where(disk => !MayBeCounted(disk.Key, disk.Value)).Select(disk => disk.Key)
        );
        var isRecent = snapshot.At - CountedAt < Thresholds.StatisticsRefreshDelay;
        var countedAfter = isRecent ? CountedAt!.Value : snapshot.At - Thresholds.StatisticsRefreshDelay;
        var unhealthy = hosts.Unhealthy.Where(host => host.IsBlobnode && host.Idc == idc).ToList();
        foreach (var host in unhealthy)
        {
            var expired =
                host.Liveness.IsUnavailable && HadExpired(host, countedAfter, ExpiresAfter) ? GetDisks(host.Url)
                : SeenAt == snapshot.At || !isRecent ? host.LostDisks
                : [];
            Add(host.Url, expired.Where(IsAvailable).Select(disk => disk.Id), room: Disks);
        }
        foreach (var url in FindFailed().Concat(returned).Where(MayHaveBeenDown))
        {
            Add(url, GetDisks(url).Where(IsAvailable).Select(disk => disk.Id), room: Disks - Unexplained);
        }
        foreach (var (disk, _, _) in FindFailed().SelectMany(url => snapshot.Disks.ByHost[url]))
        {
            Add(disk.Host, [disk.Id], room: Disks - Unexplained);
        }
        return this with { Known = known };

        // All disks of a host expire together, so a count that has no room for all of them includes none.
        void Add(string url, IEnumerable<ulong> disks, long room)
        {
            var more = known.SetItems(disks.Select(disk => KeyValuePair.Create(disk, url)));
            known = more.Count <= room ? more : known;
        }

        IEnumerable<string> FindFailed() =>
            from host in unhealthy
            where host.Liveness.IsUnavailable && HadExpired(host, snapshot.At, MayExpireAfter)
            orderby host.Probes.FailingSince ?? host.ExpiredSince
            select host.Url;

        // A blobnode that is back needs some seconds for its first heartbeat. Only probes see an outage begin.
        bool MayHaveBeenDown(string url)
        {
            var outage = services.Raft.Memory.Outages.GetValueOrDefault(new(ServiceRecord.Blobnode, url));
            return hosts.Find(url) is { } host
                && host.Idc == idc
                && !(outage?.UpAt < countedAfter - ExpiresAfter)
                && !(isRecent && host.Probes.HasAnswered && outage?.DownAt > CountedAt + MayExpireAfter);
        }

        ImmutableArray<DiskChunks> GetDisks(string url) => snapshot.HostChunks?.GetDisks(url) ?? [];

        bool IsAvailable(DiskChunks disk) => !disk.IsReadonly && !snapshot.Disks.HasLeftService(disk.Id);

        bool MayBeCounted(ulong disk, string url) =>
            hosts.Find(url) is { Liveness: not Liveness.Healthy }
            || HasRecovered(services, disk, url)
            || snapshot.Disks.HasLeftService(disk);
    }

    /// <summary>A host that was never seen live may have failed at any time before the first poll.</summary>
    private static bool HadExpired(HostState host, DateTimeOffset at, TimeSpan after) =>
        !host.WasLive
        || (host.Probes is { HasAnswered: true, FailingSince: { } since } ? since + after : host.ExpiredSince) <= at;
}
