using Clustermgr.Analysis.Members;
using Clustermgr.Client;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Hosts;

/// <summary>The second stage of the analysis: the state of each blobnode, proxy and scheduler.</summary>
public sealed record HostAnalysis(MemberAnalysis Raft, HostStates Hosts)
{
    /// <summary>clustermgr may list a dead scheduler as live for this long.</summary>
    private static readonly TimeSpan ListedAsLiveFor = TimeSpan.FromMinutes(4);

    /// <summary>An access service avoids a failed disk for a minute, and its counters are read over another.</summary>
    private static readonly TimeSpan AvoidedFor = TimeSpan.FromMinutes(3);

    /// <summary>A firewall that has stayed for this long is taken to be meant.</summary>
    internal static readonly TimeSpan FirewallIsMeantAfter = TimeSpan.FromDays(1);

    public ClusterSnapshot Snapshot => Raft.Snapshot;

    /// <summary>Whether no process that once answered does now, although the heartbeats of blobnodes arrive.</summary>
    internal bool IsFirewallNew =>
        Snapshot.Hosts.Reached.Count == 0
        && !Snapshot.AreAllMembersDown
        && Snapshot.Hosts.All.RemoveAll(host => !host.Probes.HasAnswered) is [_, ..] known
        && known.All(host => host.Probes.Verdict is not (ProbeOutcome.Answers or ProbeOutcome.Foreign))
        && Snapshot.At - known.Max(host => host.Probes.FailingSince) < FirewallIsMeantAfter
        && FindUnprovenBlobnodes().Count == 0;

    public static HostAnalysis Analyze(MemberAnalysis raft) =>
        new(raft, new(raft.Snapshot.Hosts, [.. raft.Snapshot.Hosts.Suspects.Select(host => Decide(raft, host))]));

    /// <summary>When a failed host went out of service.</summary>
    internal DateTimeOffset GetDownSince(HostRecord host) =>
        Raft.Memory.HostsDownSince.GetValueOrDefault(host.Url, host.ExpiredSince ?? Snapshot.At);

    /// <summary>The IDCs whose blobnodes are all out of service, sorted by name. An IDC with a single blobnode does not
    /// count, and no IDC counts if all are down: those cases are reported as failed hosts.</summary>
    public ImmutableArray<string> FindDeadIdcs()
    {
        if (!Hosts.GetUnavailable(ServiceRecord.Blobnode).Any())
        {
            return [];
        }

        var idcs = Hosts
            .Get(ServiceRecord.Blobnode)
            .Where(host => host.Liveness != Liveness.Retired)
            .GroupBy(host => host.Idc, StringComparer.Ordinal)
            .ToList();
        var dead = idcs.FindAll(idc => idc.All(host => host.Liveness.IsUnavailable));
        return dead.Count == idcs.Count
            ? []
            : [.. dead.Where(idc => idc.Count() > 1).Select(idc => idc.Key).Order(StringComparer.Ordinal)];
    }

    public IEnumerable<HostState> FindFailedBlobnodes()
    {
        var dead = FindDeadIdcs();
        return Hosts
            .GetUnavailable(ServiceRecord.Blobnode)
            .Where(host => !dead.Contains(host.Idc))
            .Concat(Hosts.Get(Liveness.Starting));
    }

    /// <summary>Whether a blobnode has started, or come back, within this time.</summary>
    public bool HasBlobnodeReturned(TimeSpan within) =>
        Snapshot
            .Services.Services.GetValueOrDefault(ServiceRecord.Blobnode)
            ?.Returned.Any(host => Snapshot.At - host.Value < within)
            is true
        || FindStartedBlobnodes(within).Any();

    /// <summary>The URLs of the blobnodes whose own start time lies within this time.</summary>
    internal IEnumerable<string> FindStartedBlobnodes(TimeSpan within) =>
        from host in Snapshot.DiskIo.Shards
        where
            host.Value.Activity?.StartedAt is > 0 and var startedAt
            && Math.Abs(Snapshot.WallClockAt.ToUnixTimeSeconds() - startedAt) < within.TotalSeconds
        select host.Key;

    /// <summary>Whether a blobnode is out of service, or was so recently that clients may still avoid it.</summary>
    public bool IsBlobnodeAway =>
        Hosts.Unhealthy.Any(host => host.IsBlobnode && host.Liveness is Liveness.Starting or { IsUnavailable: true })
        || HasBlobnodeReturned(AvoidedFor);

    /// <summary>Counts the blobnodes that pass for running only by their heartbeats: no probe has reached
    /// them.</summary>
    public int CountUnreachedBlobnodes() =>
        Hosts
            .Get(ServiceRecord.Blobnode)
            .Count(host => host is { Liveness: Liveness.Healthy or Liveness.Foreign, Probes.HasAnswered: false });

    /// <summary>The blobnodes that do not answer, while it is still open whether they are down.</summary>
    public List<HostState> FindSilentBlobnodes() =>
        FindUnprovenBlobnodes() is var silent && silent.TrueForAll(host => host.Liveness.IsUnavailable) ? [] : silent;

    /// <summary>The blobnodes that once answered, if none does now, and heartbeats have not shown yet that they run.
    /// A power cut and a new firewall look the same until then. A member that starts takes every host for
    /// live.</summary>
    public List<HostState> FindUnprovenBlobnodes()
    {
        if (Snapshot.AreAllMembersDown || Snapshot.Hosts.Reached.Any(place => place.Service == ServiceRecord.Blobnode))
        {
            return [];
        }
        var silent = Hosts
            .Get(ServiceRecord.Blobnode)
            .Where(host =>
                host
                    is {
                        Liveness: not Liveness.Retired,
                        Probes: { HasAnswered: true, Verdict: ProbeOutcome.Refused or ProbeOutcome.Unreachable }
                    }
            )
            .ToList();
        if (silent.Count == 0)
        {
            return [];
        }
        var proofFrom =
            Snapshot.Hosts.ListedAt[ServiceRecord.Blobnode] - LivenessRules.GetExpiryDelay(ServiceRecord.Blobnode);
        var areProven =
            silent.Exists(host => host.ExpiredSince is null && host.Probes.Since <= proofFrom)
            && Snapshot.Members.Any(member => member.Up && member.Since <= proofFrom);
        return areProven ? [] : silent;
    }

    /// <summary>The IDCs that have clients or disks in use but no working proxy, sorted by name.</summary>
    /// <param name="orUnknown">Whether a proxy in an unknown state counts as failed.</param>
    public IEnumerable<string> FindIdcsWithoutProxy(bool orUnknown = false)
    {
        var used = Snapshot
            .Members.SelectMany(member => member.Reading?.Blobnodes?.Idcs ?? [])
            .Where(idc => idc.Available > 0)
            .Select(idc => idc.Idc);
        return !Hosts.Unhealthy.Any(Fails)
            ? []
            : Hosts
                .Get(ServiceRecord.Proxy)
                .GroupBy(proxy => proxy.Idc, StringComparer.Ordinal)
                .Where(idc =>
                    idc.All(Fails)
                    && (used.Contains(idc.Key) || idc.Any(proxy => proxy.WasLive || proxy.Probes.HasAnswered))
                    && !DoClientsWriteThrough([.. idc])
                )
                .Select(idc => idc.Key)
                .Order(StringComparer.Ordinal);

        bool Fails(HostState proxy) =>
            proxy.Liveness switch
            {
                // Clients keep using a proxy whose heartbeats do not arrive.
                Liveness.Disconnected => false,
                // A proxy that never accepted the exporter's connections may accept those of clients.
                Liveness.NotAccepting => proxy.Probes.HasAnswered,
                Liveness.Unknown => orUnknown,
                // A sidecar that is cut off has only an old listing, and would not see the proxy return.
                Liveness.Unverified when Snapshot.IsCutOff => orUnknown,
                var liveness => liveness.IsUnavailable,
            };
    }

    public bool AreAllProxiesDown =>
        FindIdcsWithoutProxy().ToList() is [_, ..] idcs
        && Hosts.Get(ServiceRecord.Proxy).All(proxy => idcs.Contains(proxy.Idc));

    /// <summary>Whether clients have written through these proxies since their probes began to fail. A measurement
    /// outranks a probe, which a firewall may block.</summary>
    public bool DoClientsWriteThrough(List<HostState> proxies) =>
        Snapshot.Access.All.Any(access =>
            access.HasWrittenThrough(
                proxies.Select(proxy => proxy.Url),
                proxies.Max(proxy =>
                    proxy.ExpiredSince > proxy.Probes.Since ? proxy.ExpiredSince.Value : proxy.Probes.Since
                ),
                Snapshot.Settings.Paging.FailingShare
            )
        );

    /// <summary>The leading scheduler if it is known; otherwise all failed schedulers, since any may be it.</summary>
    public IEnumerable<HostState> FindLeadingSchedulers() =>
        Snapshot.Scheduler is { Host: not "", IsForwarded: false } known
            ? Hosts.Get(ServiceRecord.Scheduler).Where(host => host.Url == known.Host)
            : Hosts.GetUnavailable(ServiceRecord.Scheduler);

    /// <summary>Whether a failed probe of this host can be trusted. A firewall may reject or drop probes, so a probe
    /// must have reached this service in this IDC before. An IDC often has only one proxy or scheduler; for those, it
    /// is enough that probes have reached the service somewhere, and any host in the IDC.</summary>
    public bool IsVerified(HostRecord host) => IsVerified(Raft, host);

    private static bool IsVerified(MemberAnalysis raft, HostRecord host)
    {
        var (snapshot, reached) = (raft.Snapshot, raft.Snapshot.Hosts.Reached);
        if (host.Probes.Verdict is ProbeOutcome.Foreign or ProbeOutcome.LocalFailure)
        {
            return false;
        }

        // Heartbeats tell a new firewall from a power cut. That takes some minutes, and needs healthy members.
        var isProvenLive =
            host.ExpiredSince is null
            && snapshot.Hosts.ListedAt[host.Service] - host.Probes.Since >= LivenessRules.GetExpiryDelay(host.Service);
        var isInDoubt =
            !isProvenLive && (snapshot.Members.Any(member => !member.Up) || raft.AreHeartbeatsUnreliable(snapshot.At));
        return reached.Contains((host.Service, host.Idc))
            || (isInDoubt && host is { IsBlobnode: false, Probes.HasAnswered: true })
            || (
                !host.IsBlobnode
                && reached.Any(place => place.Service == host.Service)
                && reached.Any(place => place.Idc == host.Idc)
            );
    }

    /// <summary>clustermgr refuses a new disk while the old one of its path is not repaired. Any other new disk is
    /// registered, unless a newer list lacks it too, and heartbeats have expired.</summary>
    private static LoadedDisk? FindUnregistered(MemberAnalysis raft, HostRecord host, bool isAnyExpired)
    {
        if (
            raft.Snapshot is not { LastHostChunks: { } normal, Disks: { ReadAt: not null } abnormal }
            || !normal.Knows(host.Idc)
        )
        {
            return null;
        }
        var isStillUnlisted = isAnyExpired && (raft.Memory.IsOneOffCheck || normal.BeganAt > host.Probes.UnlistedSince);
        var takenPaths = normal
            .GetDisks(host.Url)
            .Where(disk => !abnormal.HasLeftService(disk.Id))
            .Select(disk => disk.Path)
            .Concat(
                from record in abnormal.ByHost[host.Url]
                where record.State is DiskState.Broken or DiskState.Repairing
                select record.Disk.Path
            );
        return host.Probes.UnlistedDisks.FirstOrDefault(disk =>
            normal.FindHost(disk.Id) is null
            && !abnormal.All.Any(record => record.Disk.Id == disk.Id)
            && (isStillUnlisted || takenPaths.Contains(disk.Path))
        );
    }

    private static HostState Decide(MemberAnalysis raft, HostRecord host)
    {
        var snapshot = raft.Snapshot;
        var listedAt = snapshot.Hosts.ListedAt[host.Service];
        var retired = snapshot
            .Disks.ByHost[host.Url]
            .Where(disk => !disk.IsDropping)
            .Select(disk => disk.Disk.Id)
            .ToList();
        // A missing disk counts as lost only if clustermgr also reports expired disks in the IDC. Read-only disks are
        // exempt, because clustermgr never counts them as expired.
        var isAnyExpired =
            snapshot.RecentStatistics?.Blobnodes?.Idcs.Any(idc => idc.Idc == host.Idc && idc.Expired > 0) is true;
        var lost = host.Probes.MissingDisks.RemoveAll(disk =>
            snapshot.Disks.HasLeftService(disk.Id) || !(isAnyExpired || disk.IsReadonly)
        );
        if (host.Probes.Verdict == ProbeOutcome.Answers && FindUnregistered(raft, host, isAnyExpired) is { } refused)
        {
            return new(host, Liveness.Disconnected) { UnregisteredDisk = refused, LostDisks = lost };
        }
        var liveness = LivenessRules.Decide(
            new(host.Service, host.Probes.Verdict, IsExpired: host.ExpiredSince is not null)
            {
                IsVerified = IsVerified(raft, host),
                ProbeAge = snapshot.At - host.Probes.Since,
                ProbeAgeAtListing = listedAt - host.Probes.Since,
                IsMemberFaulty = raft.AreHeartbeatsUnreliable(listedAt),
                PredatesMemberFault = raft.MemberFault?.ExpiredBefore?.Contains(host.Url) is true,
                ReachesMajority = snapshot.ReachesMajority,
                IsSlow = host.Probes.Latency.IsSlow,
                HasLostDisks = !lost.IsEmpty,
                HasNoDisksLeft =
                    host.IsBlobnode
                    && snapshot.LastHostChunks is { } listed
                    && listed.Knows(host.Idc)
                    && listed.GetDisks(host.Url).All(disk => retired.Contains(disk.Id)),
            }
        );
        return new(host, liveness) { LostDisks = liveness == Liveness.DiskLost ? lost : [] };
    }

    /// <summary>Null if unknown.</summary>
    public bool? IsLeadingSchedulerDown()
    {
        var (snapshot, failed) = (Snapshot, Hosts.GetUnavailable(ServiceRecord.Scheduler).ToList());
        var isMemberAtFault = Raft.AreHeartbeatsUnreliable(snapshot.At) || Raft.Members.Any(member => member.IsSlow);
        return snapshot.Scheduler switch
        {
            // During a repair, the scheduler queries clustermgr before it answers /stats.
            { Outcome: Outcome.Timeout } when isMemberAtFault && failed.Count == 0 => null,
            { LeaderAnswers: { } answers } => !answers,
            _ when Hosts.IsAnyUnknown(ServiceRecord.Scheduler) => null,
            { WasLeaderDown: true } when failed.Count > 0 => true,
            _ when failed.Count > 0 && failed.Count == Hosts.Get(ServiceRecord.Scheduler).Count() => true,
            { SilentSince: var since } when failed.Count > 0 && snapshot.At - since < ListedAsLiveFor => null,
            _ => snapshot.Services.Services.IsEmpty ? null : false,
        };
    }
}
