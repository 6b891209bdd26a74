namespace Clustermgr.Analysis.Incidents;

/// <summary>What is broken between clients and disks: hosts, proxies, Kafka, space.</summary>
internal static class StorageCauses
{
    /// <summary>Volumes lack units for other reasons too, such as broken disks.</summary>
    public static bool CanFollowFromHeartbeats(ClusterAnalysis analysis, Condition condition) =>
        (condition.Kind != ConditionKind.VolumeAtRisk && condition.Kind != ConditionKind.VolumeOneLossLeft)
        || analysis.Holds(ConditionKind.DisksSilent)
        || ClusterFacts.GetExpiredBlobnodes(analysis.Snapshot).Any();

    public static IEnumerable<Fault> FindDeadIdcs(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        // While heartbeats wait for a member, all hosts of a live IDC may seem silent. Its proxies still answer.
        var dead = GetDeadIdcs(snapshot)
            .RemoveAll(idc =>
                analysis.Holds(ConditionKind.HeartbeatsWait)
                && !analysis.Holds(ConditionKind.ProxiesDown, new(Idc: idc))
            );
        if (dead.IsEmpty)
        {
            return [];
        }

        var hosts = ClusterFacts.GetExpiredBlobnodes(snapshot).Where(host => dead.Contains(host.Idc));
        var schedulers = snapshot.Services.Services.GetValueOrDefault(ServiceRecord.Scheduler)?.Hosts ?? [];
        // The one that leads is known once it has answered.
        var suspects = schedulers.Where(one =>
            snapshot.Scheduler is { Host: not "", IsForwarded: false } known ? one.Host == known.Host : !one.IsLive
        );
        return
        [
            new(
                Messages.IdcExpired(string.Join(" and ", dead)),
                new RemediationStep(RemediationAction.RestoreIdc, dead),
                new RemediationStep(RemediationAction.StartBlobnodes, [.. hosts.Select(host => GetName(host.Host))])
            )
            {
                Idcs = dead,
                CanCause = condition =>
                    condition.Kind != ConditionKind.SchedulerLeaderDown || suspects.All(one => dead.Contains(one.Idc)),
            },
        ];
    }

    /// <summary>Where one of several hosts lives, or there is one alone, it is hosts that are silent.</summary>
    private static ImmutableArray<string> GetDeadIdcs(ClusterSnapshot snapshot)
    {
        var idcs = snapshot.Services.Services.GetValueOrDefault(ServiceRecord.Blobnode)?.Counts ?? [];
        return idcs.Any(idc => idc.Online > 0)
            ? [.. idcs.Where(idc => idc is { Online: 0, Offline: > 1 } && !IsRetired(idc)).Select(idc => idc.Idc)]
            : [];

        bool IsRetired(ServiceCount idc) =>
            snapshot.Services.GetOffline(idc).Any()
            && !ClusterFacts.GetExpiredBlobnodes(snapshot).Any(host => host.Idc == idc.Idc);
    }

    public static IEnumerable<Fault> FindIdcsWithoutProxy(ClusterAnalysis analysis) =>
        ProxyRecord
            .FindIdcsWithout(analysis.Snapshot)
            .Where(idc => analysis.Holds(ConditionKind.ProxiesDown, new(Idc: idc)))
            .Select(idc =>
                Of(
                    idc,
                    Messages.ProxiesDown(idc),
                    [
                        .. StartKafkaFirst(analysis),
                        new(
                            RemediationAction.StartProxy,
                            [
                                .. analysis
                                    .Snapshot.Proxies.Where(proxy => proxy.Idc == idc)
                                    .Select(proxy => GetName(proxy.Host)),
                            ]
                        ),
                    ]
                ) with
                {
                    CanCause = condition => condition.Subject.Task is "" or ServiceRecord.Proxy,
                }
            );

    public static IEnumerable<Fault> FindOfflineServices(ClusterAnalysis analysis)
    {
        return analysis
            .Snapshot.Services.Services.Values.Where(service =>
                service.Service is ServiceRecord.Proxy or ServiceRecord.Scheduler
            )
            .SelectMany(service => service.Offline)
            .GroupBy(one => one.Idc, StringComparer.Ordinal)
            .Select(idc =>
                Of(
                    idc.Key,
                    string.Join(", ", idc.Select(one => $"{one.Service} {GetName(one.Host)}")) is var names
                    && idc.Count() == 1
                        ? Messages.IsDown(names)
                        : Messages.AreDown(names),
                    [
                        .. StartKafkaFirst(analysis),
                        .. idc.Select(one => new RemediationStep(
                            one.Service == ServiceRecord.Proxy
                                ? RemediationAction.StartProxy
                                : RemediationAction.StartScheduler,
                            GetName(one.Host)
                        )),
                    ]
                )
            );
    }

    /// <summary>Without Kafka no proxy and no scheduler starts.</summary>
    public static ImmutableArray<RemediationStep> StartKafkaFirst(ClusterAnalysis analysis) =>
        analysis.Snapshot.IsKafkaAway is true ? [new(RemediationAction.StartKafka)] : [];

    public static IEnumerable<Fault> FindKafkaAway(ClusterAnalysis analysis) =>
        analysis.Holds(ConditionKind.DeletionsFail)
            ? [new(Messages.KafkaUnreachable, new RemediationStep(RemediationAction.StartKafka))]
            : [];

    public static IEnumerable<Fault> FindExpiredHosts(ClusterAnalysis analysis)
    {
        var dead = GetDeadIdcs(analysis.Snapshot);
        var silent = ClusterFacts
            .GetExpiredBlobnodes(analysis.Snapshot)
            .Where(host => !dead.Contains(host.Idc))
            .ToList();
        return silent.Count == 0
            ? []
            :
            [
                new(
                    silent.Count == 1
                        ? Messages.BlobnodeExpired(GetName(silent[0].Host))
                        : Messages.BlobnodesExpired(silent.Count),
                    new RemediationStep(
                        RemediationAction.StartBlobnodes,
                        [.. silent.Select(host => GetName(host.Host))]
                    ),
                    new RemediationStep(RemediationAction.GiveUpHost, [.. silent.Select(host => GetName(host.Host))])
                )
                {
                    Idcs = [.. silent.Select(host => host.Idc).Distinct(StringComparer.Ordinal)],
                    CanCause = condition => condition.Subject.Task is "" or ServiceRecord.Blobnode,
                },
            ];
    }

    /// <summary>Members compute their space every five minutes. Until then they turn clients away, and count live disks
    /// as silent.</summary>
    public static IEnumerable<Fault> FindReturningHosts(ClusterAnalysis analysis) =>
        analysis.Writes?.Obstacle == WriteObstacle.Returning
        || (analysis.AreHostsBack && analysis.Holds(ConditionKind.DisksSilent))
            ? [new(Messages.HostsRecovering, RemediationStep.Wait(Messages.WaitForRefresh))]
            : [];

    public static IEnumerable<Fault> FindFullDisks(ClusterAnalysis analysis) =>
        analysis.Writes is { Obstacle: WriteObstacle.Space } or { Obstacle: WriteObstacle.Hosts, Where.IsEmpty: true }
            ? [new(analysis.Writes.Reason, new RemediationStep(RemediationAction.FreeSpace))]
            : [];

    /// <summary>Nothing else that is known explains why writes or reads through it fail.</summary>
    public static IEnumerable<Fault> FindFailingAccess(ClusterAnalysis analysis)
    {
        var isToBlame = analysis.Writes?.Obstacle == WriteObstacle.Canary;
        var failing = analysis
            .Snapshot.CanaryTries.Where(canary =>
                (isToBlame && canary.Put.IsFailing is true) || canary.Get.IsFailing is true
            )
            .ToList();
        // It goes on until it has worked several times.
        return failing.TrueForAll(canary => canary is { Put.Last.Error: "", Get.Last.Error: "" })
            ? []
            :
            [
                new(
                    Messages.AccessFails(failing[0].Access),
                    new RemediationStep(
                        RemediationAction.RestartAccess,
                        [.. failing.Select(canary => canary.Access).Distinct(StringComparer.Ordinal)]
                    )
                ),
            ];
    }

    private static Fault Of(string idc, Message what, params ImmutableArray<RemediationStep> remedy) =>
        new(what, remedy) { Idcs = [idc] };

    /// <summary>host:port of a URL.</summary>
    private static string GetName(string url) => url.Split("://")[^1];
}
