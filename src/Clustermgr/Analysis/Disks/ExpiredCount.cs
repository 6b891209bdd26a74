using Clustermgr.Analysis.Hosts;
using Clustermgr.Sources;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Disks;

/// <summary>The leader's count of the expired disks in one IDC, and which disks it is known to include. A member
/// recounts only every five minutes, and names no disk. Only a known disk may be subtracted when it recovers or leaves
/// service: any other correction could hide a disk that is still expired.</summary>
public sealed record ExpiredCount
{
    internal static readonly ExpiredCount None = new();

    /// <summary>A disk expires within a minute of its host's failure, and the probes miss the first seconds.</summary>
    private static readonly TimeSpan ExpiresAfter = TimeSpan.FromSeconds(55);

    private long Disks { get; init; }

    /// <summary>When the count changed; null if it dates from before the first poll.</summary>
    private DateTimeOffset? ChangedAt { get; init; }

    /// <summary>The host of each disk that the count is known to include, by disk id.</summary>
    internal ImmutableDictionary<ulong, string> Known { get; private init; } = [];

    /// <summary>The expired disks that no failed or recovered host accounts for, as of the last round.</summary>
    internal long Unexplained { get; init; }

    /// <summary>The unexplained disks of the previous leader. The new leader's count can be older, or date from its
    /// start, when no disk had expired yet.</summary>
    private long Inherited { get; init; }

    /// <summary>Whether there is nothing to remember.</summary>
    internal bool IsEmpty => Disks == 0 && Unexplained == 0;

    internal ExpiredCount Advance(HostAnalysis services, string type, IdcReading idc)
    {
        var (snapshot, disks) = (services.Snapshot, idc.Expired ?? 0);
        var previousTerm = services.Raft.Memory.StatisticsTerm;
        var next =
            disks == Disks
                ? this
                : new()
                {
                    Disks = disks,
                    ChangedAt = previousTerm is null ? null : snapshot.At,
                    Unexplained = Unexplained,
                    Inherited = previousTerm == snapshot.LastStatistics?.Raft.Term ? 0 : Unexplained,
                };
        return disks > 0 && type == ServiceRecord.Blobnode ? next.Identify(services, idc.Idc) : next;
    }

    /// <summary>The unexplained disks that a change of the leader must not take away.</summary>
    internal long GetMinimum(DateTimeOffset now) => now - ChangedAt < Thresholds.StatisticsRefreshDelay ? Inherited : 0;

    /// <summary>Whether the leader has certainly counted after the given time.</summary>
    internal bool IsNewerThan(DateTimeOffset time) => ChangedAt > time;

    /// <summary>Whether the host failed so long after the count that the count cannot include its disks.</summary>
    internal bool Predates(HostState host) => host.Probes.FailingSince - ChangedAt > ExpiresAfter;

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

    private ExpiredCount Identify(HostAnalysis services, string idc)
    {
        var (snapshot, hosts) = (services.Snapshot, services.Hosts);
        var known = Known.RemoveRange(
            Known.Where(disk => !MayBeCounted(disk.Key, disk.Value)).Select(disk => disk.Key)
        );
        var isRecent = snapshot.At - ChangedAt < Thresholds.StatisticsRefreshDelay;
        var countedAt = isRecent ? ChangedAt : snapshot.At - Thresholds.StatisticsRefreshDelay;
        foreach (var host in hosts.Unhealthy.Where(host => host.IsBlobnode && host.Idc == idc))
        {
            var expired =
                host.Liveness.IsUnavailable && HadExpired(host, countedAt)
                    ? snapshot.HostChunks?.GetDisks(host.Url) ?? []
                : ChangedAt == snapshot.At || !isRecent ? host.LostDisks
                : [];
            var more = known.SetItems(
                from disk in expired
                where !disk.IsReadonly && !snapshot.Disks.HasLeftService(disk.Id)
                select KeyValuePair.Create(disk.Id, host.Url)
            );
            known = more.Count <= Disks ? more : known;
        }
        return this with { Known = known };

        bool MayBeCounted(ulong disk, string url) =>
            hosts.Find(url) is { Liveness: not Liveness.Healthy }
            || HasRecovered(services, disk, url)
            || snapshot.Disks.HasLeftService(disk);
    }

    /// <summary>A host that was never seen live may have failed at any time before the first poll.</summary>
    private static bool HadExpired(HostState host, DateTimeOffset? at) =>
        !host.WasLive
        || (host.Probes is { HasAnswered: true, FailingSince: { } since } ? since + ExpiresAfter : host.ExpiredSince)
            <= at;
}
