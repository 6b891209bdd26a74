namespace Clustermgr.Sources.Services;

public sealed record ServiceRecords
{
    public static readonly ServiceRecords None = new();

    public ImmutableSortedDictionary<string, ServiceRecord> Services { get; init; } =
        ImmutableSortedDictionary.Create<string, ServiceRecord>(StringComparer.Ordinal);

    /// <summary>When the registered services were last listed, even if that list is stale; null if never.</summary>
    public DateTimeOffset? ListedAt { get; init; }

    /// <summary>The services in the last list of registered instances; null before the first.</summary>
    public IReadOnlySet<string>? Registered { get; init; }

    public bool IsNoneRegistered => Registered is { Count: 0 };

    /// <summary>The number of rows dropped and strings truncated in the list of registered instances.</summary>
    public int ListCuts { get; init; }

    /// <summary>The number of services, IDCs, hosts and strings dropped or truncated because of size limits.</summary>
    public int Cuts => Services.IsEmpty ? 0 : ListCuts + Services.Values.Sum(service => service.Cuts);

    /// <summary>Returns the offline instances of one service in one IDC, limited to
    /// <see cref="Thresholds.MaxServiceRows"/> per service.</summary>
    public IEnumerable<OfflineInstance> GetOffline(ServiceCount row) =>
        Services[row.Service].Offline.Where(instance => instance.Idc == row.Idc);

    public IEnumerable<string> GetOfflineHosts(ServiceCount row) => GetOffline(row).Select(instance => instance.Host);

    /// <summary>Returns the URLs of blobnodes that recovered so recently that clustermgr's statistics may
    /// lag.</summary>
    public IReadOnlyCollection<string> GetReturnedBlobnodes(DateTimeOffset at) =>
        Services.TryGetValue(ServiceRecord.Blobnode, out var blobnodes)
            ?
            [
                .. blobnodes
                    .Returned.Where(host => at - host.Value < Thresholds.StatisticsRefreshDelay)
                    .Select(host => host.Key),
            ]
            : [];

    public IEnumerable<ServiceCount> Counts => Services.Values.SelectMany(service => service.Counts);
}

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

public readonly record struct ServiceHost(string Host, string Idc, bool IsLive);

public sealed record OfflineInstance(string Service, string Idc, string Host)
{
    /// <summary>When the exporter first saw the instance offline in the current outage.</summary>
    public DateTimeOffset Since { get; init; }
}

public sealed record ServiceCount(string Service, string Idc, int Online, int Offline);

public sealed record ServiceInstance(string Name, string Host, string Idc)
{
    public ulong? ClusterId { get; init; }
}

/// <summary>All rows of /service/list (registered, dead ones included) or /service/get (the live ones).</summary>
public sealed record ServiceList(ImmutableArray<ServiceInstance> Instances)
{
    /// <summary>The number of strings truncated because of size limits.</summary>
    public int Cuts { get; init; }
}
