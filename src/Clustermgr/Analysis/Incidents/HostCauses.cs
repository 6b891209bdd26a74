using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Incidents;

/// <summary>Finds the faults of blobnodes, proxies and whole IDCs, with their remediation.</summary>
internal static class HostCauses
{
    public static IEnumerable<Fault> FindDeadIdcs(ConditionAnalysis analysis)
    {
        if (analysis.Services.FindDeadIdcs() is not { IsEmpty: false } dead)
        {
            return [];
        }
        var hosts = analysis
            .Services.Hosts.Unhealthy.Where(host => dead.Contains(host.Idc) && host.Liveness.IsUnavailable)
            .ToList();
        // Suspect power or network only if hosts are unreachable: a host that refuses connections has both.
        var isDark = hosts.Exists(host =>
            host is { IsBlobnode: true, Liveness: Liveness.HostDown or Liveness.Unverified }
        );
        Func<string, Message> describe = hosts
            .Where(host => host.IsBlobnode)
            .Select(host => host.Liveness)
            .Distinct()
            .ToList() switch
        {
            [Liveness.Hung] => Messages.IdcHung,
            [Liveness.HostDown] => Messages.IdcUnreachable,
            [Liveness.Disconnected] => Messages.IdcDisconnected,
            _ => Messages.IdcExpired,
        };
        var left = analysis.Services.Hosts.Get(ServiceRecord.Blobnode).Select(host => host.Idc).Except(dead).Count();
        RemediationStep[] changeMode =
            left > 0 && left < analysis.Snapshot.WidestCodeMode?.Azs
                ? [new(RemediationAction.ChangeCodeMode, dead) { IsFallback = true }]
                : [];
        return
        [
            new(
                describe(string.Join(" and ", dead)),
                isDark
                    ?
                    [
                        new(RemediationAction.RestoreIdc, dead),
                        .. Revive(analysis, hosts.Select(host => host with { Liveness = Liveness.Down })),
                        .. changeMode,
                    ]
                    : [.. Revive(analysis, hosts), .. changeMode]
            )
            {
                Idcs = dead,
                Hosts = [.. hosts.Where(host => host.IsBlobnode)],
                // An IDC is down since its last blobnode failed.
                DownSince =
                [
                    .. from host in hosts
                    where host.IsBlobnode
                    group host by host.Idc into idc
                    select idc.Max(analysis.Services.GetDownSince),
                ],
                CanCause = condition =>
                    condition.Kind != ConditionKind.SchedulerLeaderDown
                    || analysis.Services.FindLeadingSchedulers().All(scheduler => dead.Contains(scheduler.Idc)),
            },
        ];
    }

    /// <summary>Each IDC is a fault, as it is a page, unless no proxy is left anywhere.</summary>
    public static IEnumerable<Fault> FindIdcsWithoutProxy(ConditionAnalysis analysis)
    {
        ImmutableArray<string> idcs =
        [
            .. analysis.FindHolding(ConditionKind.ProxiesDown).Select(found => found.Subject.Idc),
        ];
        return idcs.Length > 1 && analysis.Services.AreAllProxiesDown
            ? [OfProxies(analysis, idcs)]
            : idcs.Select(idc => OfProxies(analysis, [idc]));
    }

    private static Fault OfProxies(ConditionAnalysis analysis, ImmutableArray<string> idcs)
    {
        var proxies = analysis
            .Services.Hosts.Get(ServiceRecord.Proxy)
            .Where(proxy => idcs.Contains(proxy.Idc))
            .ToList();
        var what =
            proxies.TrueForAll(proxy => proxy.Liveness is Liveness.Hung or Liveness.NotAccepting) ? Describe(proxies)
            : idcs is [var idc] ? Messages.ProxiesDown(idc)
            : Messages.AllProxiesDown;
        return new(what, Revive(analysis, proxies))
        {
            Idcs = idcs,
            DownSince = [.. proxies.Select(analysis.Services.GetDownSince)],
            CanCause = condition =>
                condition.Subject.Task is "" or ServiceRecord.Proxy
                && (
                    condition.Kind != ConditionKind.ConnectionsBlocked
                    || !analysis.Services.Hosts.Get(Liveness.NotAccepting).Except(proxies).Any()
                ),
        };
    }

    public static IEnumerable<Fault> FindOfflineServices(ConditionAnalysis analysis) =>
        analysis
            .Services.Hosts.Unhealthy.Where(host => !host.IsBlobnode && host.Liveness.IsUnavailable)
            .GroupBy(host => host.Idc, StringComparer.Ordinal)
            .SelectMany(idc => Of(analysis, [.. idc]));

    public static IEnumerable<Fault> FindFailedBlobnodes(ConditionAnalysis analysis) =>
        OfFailedBlobnodes(analysis, [.. analysis.Services.FindFailedBlobnodes()]);

    private static IEnumerable<Fault> OfFailedBlobnodes(ConditionAnalysis analysis, List<HostState> hosts)
    {
        var gone = hosts.FindAll(host =>
            host.Liveness is not (Liveness.Hung or Liveness.Disconnected or Liveness.Starting)
        );
        return Of(analysis, hosts)
            .Select(fault =>
                fault with
                {
                    Remediation = [.. fault.Remediation, .. Step(RemediationAction.GiveUpHost, gone)],
                    Narrow = subject =>
                        OfFailedBlobnodes(analysis, hosts.FindAll(host => host.Url == subject.Host)).FirstOrDefault(),
                    CanCause = condition => condition.Subject.Task is "" or ServiceRecord.Blobnode,
                }
            );
    }

    public static IEnumerable<Fault> FindBlockedHosts(ConditionAnalysis analysis) =>
        analysis.Holds(ConditionKind.ConnectionsBlocked)
            ? Of(analysis, [.. analysis.Services.Hosts.Get(Liveness.NotAccepting)])
            : [];

    /// <param name="serveClients">True selects blobnodes and proxies; false selects schedulers.</param>
    public static IEnumerable<Fault> FindSlowHosts(ConditionAnalysis analysis, bool serveClients) =>
        Of(
                analysis,
                [
                    .. analysis
                        .Services.Hosts.Get(Liveness.Slow)
                        .Where(host => (host.Service != ServiceRecord.Scheduler) == serveClients),
                ]
            )
            .Select(fault =>
                fault with
                {
                    CanCause = condition =>
                        condition.Subject.Member.Length == 0
                        && (condition.Subject.Task != ServiceRecord.Scheduler) == serveClients,
                }
            );

    public static IEnumerable<Fault> FindLostDisks(ConditionAnalysis analysis) =>
        analysis
            .Services.Hosts.LostDisks.Where(lost => lost.Host.UnregisteredDisk is null)
            .GroupBy(lost => lost.Host.Idc, StringComparer.Ordinal)
            .Select(idc =>
            {
                var (host, disk) = idc.First();
                return DiskCauses.Locate(disk.Path, host.Name, place => Messages.DiskLost(disk.Id, place)) with
                {
                    Remediation =
                    [
                        new RemediationStep(
                            RemediationAction.MountDisks,
                            [.. idc.Select(lost => $"{lost.Host.Name}:{lost.Disk.Path}")]
                        ),
                        new RemediationStep(RemediationAction.GiveUpDisk, [.. idc.Select(lost => $"{lost.Disk.Id}")])
                        {
                            IsFallback = true,
                        },
                    ],
                    Idcs = [idc.Key],
                    Hosts = [.. idc.Select(lost => lost.Host).Distinct()],
                    CanCause = condition => condition.Subject.Task is "" or ServiceRecord.Blobnode,
                };
            });

    /// <summary>After hosts recover, members reject clients until their next five-minute statistics refresh.</summary>
    public static IEnumerable<Fault> FindReturningHosts(ConditionAnalysis analysis) =>
        analysis.Clients.ForAlerts.Writes?.Obstacle == WriteObstacle.Returning
            ? [OfSilentBlobnodes(analysis) ?? StaleMembers.Advise(analysis)]
            : [];

    public static IEnumerable<Fault> FindSilentBlobnodes(ConditionAnalysis analysis) =>
        analysis.Holds(ConditionKind.NoBlobnodeAnswers) ? [OfSilentBlobnodes(analysis)!] : [];

    public static Fault? OfSilentBlobnodes(ConditionAnalysis analysis) =>
        analysis.Services.FindSilentBlobnodes() is [_, ..] hosts
            ? new(
                Messages.NoBlobnodeAnswers,
                new RemediationStep(RemediationAction.StartBlobnodes, [.. hosts.Select(host => host.Name)])
                {
                    MayBeBlocked = true,
                }
            )
            : null;

    public static ImmutableArray<RemediationStep> Revive(ConditionAnalysis analysis, IEnumerable<HostState> hosts)
    {
        var all = hosts.ToList();
        var steps = GetSteps(all).ToList();
        // Without a working probe, a hung process looks like a dead one, so add a restart as a fallback.
        var restarts = GetSteps(
                all.Where(host => host.Liveness == Liveness.Unverified)
                    .Select(host => host with { Liveness = Liveness.Hung })
            )
            .Select(step => step with { IsFallback = true });
        var needsKafka = steps.Exists(step =>
            step.Action
                is RemediationAction.StartProxy
                    or RemediationAction.StartScheduler
                    or RemediationAction.RestartProxy
                    or RemediationAction.RestartScheduler
        );
        return (needsKafka, analysis.Clients.IsKafkaUnavailable) switch
        {
            (false, _) => [.. steps, .. restarts],
            (true, true) => [new(RemediationAction.StartKafka), .. steps, .. restarts],
            // Kafka may be down without the exporter knowing: only a running proxy reveals its state.
            _ => [.. steps, new(RemediationAction.StartKafka) { IsFallback = true }, .. restarts],
        };
    }

    private static IEnumerable<RemediationStep> GetSteps(IEnumerable<HostState> hosts) =>
        hosts
            .GroupBy(GetAction)
            .Where(same => same.Key is not null)
            .SelectMany(same =>
                same.Key == RemediationAction.UnloadDisk ? Unload([.. same]) : Step(same.Key!.Value, [.. same])
            );

    /// <summary>A blobnode does not start while its file lacks a disk that clustermgr lists as normal.</summary>
    private static IEnumerable<RemediationStep> Unload(List<HostState> hosts) =>
        [
            .. from host in hosts
            from disk in host.LostDisks
            from step in (RemediationStep[])
                [
                    new(RemediationAction.MountDisks, $"{host.Name}:{disk.Path}"),
                    new(RemediationAction.GiveUpDisk, $"{disk.Id}"),
                ]
            select step,
            new(RemediationAction.UnloadDisk, [.. hosts.Select(host => $"{host.Name}:{host.UnregisteredDisk!.Path}")]),
        ];

    private static RemediationAction? GetAction(HostState host) =>
        (host.Liveness, host.Service) switch
        {
            _ when host.UnregisteredDisk is not null => RemediationAction.UnloadDisk,
            (Liveness.Down or Liveness.Unverified, ServiceRecord.Blobnode) => RemediationAction.StartBlobnodes,
            (Liveness.Down or Liveness.Unverified, ServiceRecord.Proxy) => RemediationAction.StartProxy,
            (Liveness.Down or Liveness.Unverified, _) => RemediationAction.StartScheduler,
            (Liveness.Hung, ServiceRecord.Blobnode) => RemediationAction.RestartBlobnode,
            (Liveness.Hung, ServiceRecord.Proxy) => RemediationAction.RestartProxy,
            (Liveness.Hung, _) => RemediationAction.RestartScheduler,
            (Liveness.HostDown, _) => RemediationAction.PowerHost,
            (Liveness.NotAccepting, _) => RemediationAction.ConnectHost,
            (Liveness.Starting, _) => RemediationAction.CheckLog,
            (Liveness.Disconnected, _) => RemediationAction.ConnectClustermgr,
            (Liveness.Slow, _) => RemediationAction.CheckLoad,
            _ => null,
        };

    private static IEnumerable<Fault> Of(ConditionAnalysis analysis, List<HostState> hosts) =>
        hosts.Count == 0
            ? []
            :
            [
                new(Describe(hosts), Revive(analysis, hosts))
                {
                    Hosts = [.. hosts],
                    DownSince =
                    [
                        .. from host in hosts
                        where host.Liveness is Liveness.Starting or { IsUnavailable: true }
                        select analysis.Services.GetDownSince(host),
                    ],
                    Idcs = [.. hosts.Select(host => host.Idc).Distinct(StringComparer.Ordinal)],
                },
            ];

    private static IEnumerable<RemediationStep> Step(RemediationAction action, List<HostState> hosts) =>
        hosts.Count == 0
            ? []
            :
            [
                new(action, [.. hosts.Select(host => host.Name)])
                {
                    MayBeHung = hosts.Exists(host => host.Probes.MayBeHung),
                },
            ];

    private static Message Describe(List<HostState> hosts)
    {
        var first = HostConditions.Summarize(hosts[0]);
        return hosts.Count == 1 ? first : Messages.AndOthers(first, hosts.Count - 1) with { Gist = first };
    }
}
