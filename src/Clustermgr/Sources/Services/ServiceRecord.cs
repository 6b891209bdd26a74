namespace Clustermgr.Sources.Services;

/// <summary>The instances of one service. Counts and Offline are sorted by IDC, and limited to
/// <see cref="Thresholds.MaxServiceRows"/> entries.</summary>
public sealed record ServiceRecord(
    string Service,
    DateTimeOffset ReadAt,
    ImmutableArray<ServiceCount> Counts,
    ImmutableArray<OfflineInstance> Offline
)
{
    public const string Scheduler = "scheduler";

    public const string Proxy = "proxy";

    public const string Blobnode = "blobnode";

    /// <summary>The URLs of all instances that are registered but not live, without a row limit.</summary>
    public ImmutableHashSet<string> OfflineHosts { get; init; } = [];

    /// <summary>When each recently offline host became live again.</summary>
    public ImmutableDictionary<string, DateTimeOffset> Returned { get; private init; } = [];

    /// <summary>Carries history over from the previous reading: which hosts recovered, and when the rest went
    /// offline.</summary>
    public ServiceRecord After(ServiceRecord? before) =>
        before is null || (before.OfflineHosts.IsEmpty && before.Returned.IsEmpty)
            ? this
            : this with
            {
                Offline =
                [
                    .. Offline.Select(instance =>
                        before.Offline.FirstOrDefault(old => (old.Host, old.Idc) == (instance.Host, instance.Idc))
                        ?? instance
                    ),
                ],
                Returned = before
                    .Returned.Where(host => ReadAt - host.Value < Thresholds.StatisticsRefreshDelay)
                    .Concat(before.OfflineHosts.Select(host => KeyValuePair.Create(host, ReadAt)))
                    .Where(host => !OfflineHosts.Contains(host.Key))
                    .ToImmutableDictionary(StringComparer.Ordinal),
            };

    /// <summary>All instances, live ones first. Empty for services other than blobnode, proxy and scheduler.</summary>
    public ImmutableArray<ServiceHost> Hosts { get; init; } = [];

    /// <summary>The number of IDCs, hosts and strings dropped or truncated because of size limits.</summary>
    public int Cuts { get; init; }

    public static string ToLabel(string name) => name.ToLowerInvariant();

    /// <summary>An instance is offline if it is registered but not live. Instances are matched by host, since a host
    /// runs at most one instance of a service.</summary>
    public static ServiceRecord Create(
        string service,
        IEnumerable<ServiceInstance> registered,
        ServiceList live,
        DateTimeOffset at
    )
    {
        var hosts = live.Instances.Select(instance => instance.Host).ToHashSet(StringComparer.Ordinal);
        var counts = new List<ServiceCount>();
        var offline = new List<OfflineInstance>();
        foreach (
            var idc in registered.GroupBy(instance => instance.Idc).OrderBy(idc => idc.Key, StringComparer.Ordinal)
        )
        {
            var all = idc.Select(instance => instance.Host).Distinct(StringComparer.Ordinal).ToList();
            var dead = all.Where(host => !hosts.Contains(host)).Order(StringComparer.Ordinal).ToList();
            counts.Add(new ServiceCount(service, idc.Key, all.Count - dead.Count, dead.Count));
            offline.AddRange(dead.Select(host => new OfflineInstance(service, idc.Key, host) { Since = at }));
        }
        return new ServiceRecord(
            service,
            at,
            [.. counts.Take(Thresholds.MaxServiceRows)],
            [.. offline.Take(Thresholds.MaxServiceRows)]
        )
        {
            Hosts = service is not (Scheduler or Proxy or Blobnode)
                ? []
                :
                [
                    .. registered
                        .DistinctBy(instance => instance.Host)
                        .GroupBy(instance => instance.Idc, StringComparer.Ordinal)
                        .Take(Thresholds.MaxIdcs)
                        .SelectMany(idc =>
                            idc.Select(instance => new ServiceHost(
                                instance.Host,
                                instance.Idc,
                                hosts.Contains(instance.Host)
                            ))
                        )
                        .Take(Thresholds.MaxHosts)
                        .OrderBy(host => !host.IsLive)
                        .ThenBy(host => host.Host, StringComparer.Ordinal),
                ],
            OfflineHosts = [.. offline.Select(instance => instance.Host)],
            Cuts =
                live.Cuts
                + Math.Max(0, counts.Count - Thresholds.MaxServiceRows)
                + Math.Max(0, offline.Count - Thresholds.MaxServiceRows),
        };
    }
}
