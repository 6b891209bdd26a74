using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Conditions;

/// <summary>Decides the conditions about blobnodes, proxies and schedulers from their liveness.</summary>
internal static class HostConditions
{
    public static IEnumerable<Condition> Find(ClientAnalysis clients) =>
        [
            .. FindProxiesDown(clients.Services),
            .. FindServicesOffline(clients.Services),
            .. FindBlobnodesDown(clients.Services),
            .. FindSlow(clients.Services),
            clients.MayBeCutOff
                ? ConditionKind.ConnectionsBlocked.Yes(
                    "No blobnode, proxy or scheduler accepts the exporter's connections any more, although heartbeats arrive.",
                    "Clients may be cut off too.",
                    "Check the firewall of the storage hosts."
                )
                : FindBlocked(clients.Services),
        ];

    public static IEnumerable<Sentence> Describe(IEnumerable<HostState> hosts) =>
        hosts
            .Take(Finding.MaxNames)
            .Select(host => new Sentence(
                host.UnregisteredDisk is { } disk
                    ? $"{host.Url} has loaded {disk.Path} as disk {disk.Id}, which is not registered, so "
                        + "clustermgr rejects its heartbeats."
                    : $"{host.Url} {DescribeState(host.Liveness)}.",
                // The sentences about the other states say more than a title does.
                host.Liveness
                    is Liveness.Down
                        or Liveness.Hung
                        or Liveness.HostDown
                        or Liveness.NotAccepting
                    ? Summarize(host)
                    : null
            ));

    /// <summary>The state of a process, as a title names it.</summary>
    public static Message Summarize(HostState host)
    {
        var name = $"{host.Service} {host.Name}";
        return host.Liveness switch
        {
            _ when host.UnregisteredDisk is { } disk => Messages.HasUnregisteredDisk(name, disk.Id),
            Liveness.Down => Messages.IsDown(name),
            Liveness.Hung => Messages.Hangs(name),
            Liveness.HostDown when host.Probes.MayBeHung => Messages.HungOrUnreachable(name),
            Liveness.HostDown => Messages.IsUnreachable(name),
            Liveness.NotAccepting => Messages.AcceptsNoConnections(name),
            Liveness.Starting => Messages.IsStarting(name),
            Liveness.Disconnected => Messages.SendsNoHeartbeat(name),
            Liveness.Slow => Messages.IsSlow(name),
            _ => Messages.ExpiredUnverified(name),
        };
    }

    private static string DescribeState(Liveness liveness) =>
        liveness switch
        {
            Liveness.Down => "is down",
            Liveness.Hung => "is hung",
            Liveness.HostDown => "is unreachable",
            Liveness.NotAccepting => "accepts no connections",
            Liveness.Starting => "is starting or crash-looping: check its log",
            Liveness.Disconnected => "is running, but its heartbeat has expired",
            Liveness.Slow => "repeatedly takes over 1 s to respond",
            _ => "has an expired heartbeat (unverified)",
        };

    private static IEnumerable<Condition> FindProxiesDown(HostAnalysis analysis)
    {
        // If no member responds, the exporter's own network may be down.
        if (analysis.Snapshot.AreAllMembersDown)
        {
            return [ConditionKind.ProxiesDown.Unknown];
        }

        var proxies = analysis.Hosts.Get(ServiceRecord.Proxy);
        var isKnown =
            (proxies.Any() || !analysis.Snapshot.Services.Services.IsEmpty)
            && !analysis.FindIdcsWithoutProxy(orUnknown: true).Except(analysis.FindIdcsWithoutProxy()).Any();
        return
        [
            .. ConditionKind.ProxiesDown.DecideEach(
                isKnown,
                from idc in analysis.FindIdcsWithoutProxy()
                select new Finding(
                    new(Idc: idc),
                    [
                        $"All proxies in {idc} are offline: clients there cannot write, and reads may fail.",
                        .. Describe(proxies.Where(proxy => proxy.Idc == idc)),
                    ]
                )
            ),
            // Report an explicit No to override other exporters that cannot reach these proxies. Do so only if the
            // state is known, because any known value releases an alert that the rules are holding.
            .. proxies
                .Where(proxy =>
                    isKnown && (proxy.Probes.Verdict == ProbeOutcome.Answers || analysis.DoClientsWriteThrough([proxy]))
                )
                .DistinctBy(proxy => proxy.Idc)
                .Select(proxy => ConditionKind.ProxiesDown.No with { Subject = new(Idc: proxy.Idc) }),
        ];
    }

    private static IEnumerable<Condition> FindServicesOffline(HostAnalysis analysis) =>
        ConditionKind.ServiceOffline.DecideEach(
            isKnown: !analysis.Snapshot.Services.Services.IsEmpty
                && analysis.Hosts.Get(Liveness.Unknown).All(host => host.IsBlobnode),
            ByServiceAndIdc(analysis.Hosts.Unhealthy.Where(host => !host.IsBlobnode && host.Liveness.IsUnavailable))
        );

    /// <summary>One condition per host, so that a silence can match it. Hosts of a dead IDC are left out.</summary>
    private static IEnumerable<Condition> FindBlobnodesDown(HostAnalysis analysis) =>
        ConditionKind.BlobnodeDown.DecideEach(
            isKnown: !analysis.Snapshot.Services.Services.IsEmpty
                && !analysis.Hosts.IsAnyUnknown(ServiceRecord.Blobnode),
            analysis
                .FindFailedBlobnodes()
                .Select(host => new Finding(new(Host: host.Url, Idc: host.Idc), Describe([host])))
        );

    private static IEnumerable<Condition> FindSlow(HostAnalysis analysis) =>
        ConditionKind.SlowProcess.DecideEach(
            isKnown: true,
            [
                .. ByServiceAndIdc(analysis.Hosts.Get(Liveness.Slow)),
                .. from member in analysis.Raft.Members
                where member.IsSlow
                select new Finding(new(Member: member.Name), $"{member.Name} {DescribeState(Liveness.Slow)}."),
            ]
        );

    /// <summary>A firewall may block only the exporter, so this counts only if clients fail or are slow too.</summary>
    private static Condition FindBlocked(HostAnalysis analysis)
    {
        var blocked = analysis.Hosts.Get(Liveness.NotAccepting).Where(host => host.Service != ServiceRecord.Scheduler);
        return ConditionKind.ConnectionsBlocked.Decide(
            blocked.Any()
                && (
                    analysis.Snapshot.HasFailedWrites
                    || analysis.Snapshot.CanaryTries.Any(tries =>
                        tries.Put.IsFailing is true || tries.Get.IsFailing is true || tries.Put.Latency.IsSlow
                    )
                ),
            () => ["Clients fail or are slow.", .. Describe(blocked)]
        );
    }

    private static IEnumerable<Finding> ByServiceAndIdc(IEnumerable<HostState> hosts) =>
        hosts
            .GroupBy(host => new Subject(Idc: host.Idc, Task: host.Service))
            .Select(group => new Finding(group.Key, Describe(group)));
}
