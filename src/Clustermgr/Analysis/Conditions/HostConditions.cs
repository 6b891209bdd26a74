namespace Clustermgr.Analysis.Conditions;

/// <summary>What follows from the <see cref="Liveness"/> of blobnodes, proxies and schedulers.</summary>
internal static class HostConditions
{
    public static IEnumerable<Condition> Find(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        return
        [
            .. FindProxiesDown(snapshot),
            .. FindServicesOffline(snapshot),
            .. FindBlobnodesDown(snapshot),
            .. FindSlow(snapshot),
            FindBlocked(analysis),
        ];
    }

    /// <summary>"a is down. b hangs."</summary>
    public static string Describe(IEnumerable<HostRecord> hosts) =>
        string.Join(
            ' ',
            hosts.Take(ConditionText.MaxNames).Select(host => $"{host.Url} {DescribeState(host.Liveness)}.")
        );

    private static string DescribeState(Liveness liveness) =>
        liveness switch
        {
            Liveness.Down => "is down",
            Liveness.Hung => "hangs",
            Liveness.HostDown => "is unreachable",
            Liveness.NotAccepting => "accepts no connections",
            Liveness.Disconnected => "runs, and its heartbeat has expired",
            Liveness.Slow => "repeatedly takes over 1 s to answer",
            _ => "has an expired heartbeat (unverified)",
        };

    private static IEnumerable<Condition> FindProxiesDown(ClusterSnapshot snapshot)
    {
        var proxies = snapshot.Hosts.Proxies;
        // If no member answers, the exporter's own network may be down.
        return ConditionKind.ProxiesDown.DecideEach(
            isKnown: !snapshot.IsBlind
                && !(proxies.IsEmpty && snapshot.Services.Services.IsEmpty)
                && !ClusterFacts.GetIdcsWithoutProxy(snapshot, orUnknown: true).Any(),
            (snapshot.IsBlind ? [] : ClusterFacts.GetIdcsWithoutProxy(snapshot)).Select(idc => new Finding(
                new(Idc: idc),
                $"All proxies in {idc} are offline: clients there can neither write nor read. "
                    + Describe(proxies.Where(proxy => proxy.Idc == idc))
            ))
        );
    }

    private static IEnumerable<Condition> FindServicesOffline(ClusterSnapshot snapshot) =>
        ConditionKind.ServiceOffline.DecideEach(
            isKnown: !snapshot.Services.Services.IsEmpty
                && snapshot.Hosts.Get(Liveness.Unknown).All(host => host.IsBlobnode),
            snapshot
                .Hosts.Unhealthy.Where(host => !host.IsBlobnode && host.Liveness.IsOut)
                .GroupBy(host => new Subject(Idc: host.Idc, Task: host.Service))
                .Select(hosts => new Finding(hosts.Key, Describe(hosts)))
        );

    /// <summary>One for each host, so that a silence can match it. A dead IDC pages instead.</summary>
    private static IEnumerable<Condition> FindBlobnodesDown(ClusterSnapshot snapshot)
    {
        var hosts = snapshot.Hosts.GetOut(ServiceRecord.Blobnode).ToList();
        var dead = hosts.Count == 0 ? [] : HostCauses.GetDeadIdcs(snapshot);
        return ConditionKind.BlobnodeDown.DecideEach(
            isKnown: !snapshot.Services.Services.IsEmpty && !snapshot.Hosts.IsAnyUnknown(ServiceRecord.Blobnode),
            hosts
                .Where(host => !dead.Contains(host.Idc))
                .Select(host => new Finding(new(Host: host.Url, Idc: host.Idc), Describe([host])))
        );
    }

    private static IEnumerable<Condition> FindSlow(ClusterSnapshot snapshot) =>
        ConditionKind.SlowProcess.DecideEach(
            isKnown: true,
            snapshot
                .Hosts.Get(Liveness.Slow)
                .GroupBy(host => new Subject(Idc: host.Idc, Task: host.Service))
                .Select(hosts => new Finding(hosts.Key, Describe(hosts)))
                .Concat(
                    snapshot
                        .Members.Where(member => member.IsSlow)
                        .Select(member => new Finding(
                            new(Member: member.Name),
                            $"{member.Name} {DescribeState(Liveness.Slow)}."
                        ))
                )
        );

    /// <summary>A firewall may keep only this exporter out, so it counts only if clients fail or are slow.</summary>
    private static Condition FindBlocked(ClusterAnalysis analysis)
    {
        var blocked = analysis.Snapshot.Hosts.Get(Liveness.NotAccepting);
        return ConditionKind.ConnectionsBlocked.Decide(
            blocked.Any()
                && analysis.Snapshot.CanaryTries.Any(tries =>
                    tries.Put.IsFailing is true || tries.Get.IsFailing is true || tries.Put.Latency.IsSlow
                ),
            () => $"Clients fail or are slow. {Describe(blocked)}"
        );
    }
}
