namespace Clustermgr.Sources.Services;

/// <summary>The registered and the live instances of each service, by service name in lower case.</summary>
public sealed record ServiceRecords
{
    public static readonly ServiceRecords None = new();

    public ImmutableSortedDictionary<string, ServiceRecord> Services { get; init; } =
        ImmutableSortedDictionary.Create<string, ServiceRecord>(StringComparer.Ordinal);

    /// <summary>When the registered ones were last listed, however long ago; null before the first time.</summary>
    public DateTimeOffset? ListedAt { get; init; }

    /// <summary>Whether that list had none.</summary>
    public bool IsNoneRegistered { get; init; }

    /// <summary>Number of rows left out and texts shortened in the list of registered instances.</summary>
    public int ListCuts { get; init; }

    /// <summary>Number of services, IDCs, hosts and texts left out or shortened because they exceed a limit.</summary>
    public int Cuts => Services.IsEmpty ? 0 : ListCuts + Services.Values.Sum(service => service.Cuts);

    /// <summary>The instances that a row counts as offline, in order; at most
    /// <see cref="Thresholds.MaxServiceRows"/> of a service.</summary>
    public IEnumerable<OfflineInstance> GetOffline(ServiceCount row) =>
        Services[row.Service].Offline.Where(instance => instance.Idc == row.Idc);

    public IEnumerable<string> GetOfflineHosts(ServiceCount row) => GetOffline(row).Select(instance => instance.Host);

    /// <summary>URLs of the blobnodes that were silent a short while ago.</summary>
    public IReadOnlyCollection<string> GetReturnedBlobnodes(DateTimeOffset at) =>
        Services.TryGetValue(ServiceRecord.Blobnode, out var blobnodes)
            ?
            [
                .. blobnodes
                    .Returned.Where(host => at - host.Value < Thresholds.RefreshesWithin)
                    .Select(host => host.Key),
            ]
            : [];

    /// <summary>By service, then idc.</summary>
    public IEnumerable<ServiceCount> Counts => Services.Values.SelectMany(service => service.Counts);
}

/// <summary>One service, by ascending idc.</summary>
/// <param name="Offline">By idc, then host; at most <see cref="Thresholds.MaxServiceRows"/>.</param>
public sealed record ServiceRecord(
    string Service,
    DateTimeOffset ReadAt,
    ImmutableArray<ServiceCount> Counts,
    ImmutableArray<OfflineInstance> Offline
)
{
    /// <summary>The name under which schedulers register.</summary>
    public const string Scheduler = "scheduler";

    /// <summary>The name under which proxies register.</summary>
    public const string Proxy = "proxy";

    /// <summary>The name under which blobnodes register.</summary>
    public const string Blobnode = "blobnode";

    /// <summary>Hosts of all instances that are registered and not live.</summary>
    public ImmutableHashSet<string> OfflineHosts { get; init; } = [];

    /// <summary>Since when hosts that were offline are live again.</summary>
    public ImmutableDictionary<string, DateTimeOffset> Returned { get; private init; } =
        ImmutableDictionary.Create<string, DateTimeOffset>(StringComparer.Ordinal);

    /// <summary>Remembers which hosts have returned since an earlier reading, and since when the others are
    /// offline.</summary>
    public ServiceRecord After(ServiceRecord? before) =>
        before is null || (before.OfflineHosts.IsEmpty && before.Returned.IsEmpty)
            ? this
            : this with
            {
                Offline =
                [
                    .. Offline.Select(one =>
                        before.Offline.FirstOrDefault(old => (old.Host, old.Idc) == (one.Host, one.Idc)) ?? one
                    ),
                ],
                Returned = before
                    .Returned.Where(host => ReadAt - host.Value < Thresholds.RefreshesWithin)
                    .Concat(before.OfflineHosts.Select(host => KeyValuePair.Create(host, ReadAt)))
                    .Where(host => !OfflineHosts.Contains(host.Key))
                    .ToImmutableDictionary(StringComparer.Ordinal),
            };

    /// <summary>Of blobnodes, proxies and schedulers: all instances, live ones first.</summary>
    public ImmutableArray<ServiceHost> Hosts { get; init; } = [];

    /// <summary>Number of IDCs, hosts and texts left out or shortened because they exceed a limit.</summary>
    public int Cuts { get; init; }

    /// <summary>Converts a service name such as SCHEDULER to the lower case of metrics and batches.</summary>
    public static string ToLabel(string name) => name.ToLowerInvariant();

    /// <summary>An instance that is registered and not among the live ones is offline. Hosts are compared, since one
    /// host runs at most one instance of a service.</summary>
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
            var idc in registered
                .GroupBy(instance => instance.Idc, StringComparer.Ordinal)
                .OrderBy(idc => idc.Key, StringComparer.Ordinal)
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
                            idc.Select(one => new ServiceHost(one.Host, one.Idc, hosts.Contains(one.Host)))
                        )
                        .Take(Thresholds.MaxHosts)
                        .OrderBy(one => !one.IsLive)
                        .ThenBy(one => one.Host, StringComparer.Ordinal),
                ],
            OfflineHosts = [.. offline.Select(instance => instance.Host)],
            Cuts =
                live.Cuts
                + Math.Max(0, counts.Count - Thresholds.MaxServiceRows)
                + Math.Max(0, offline.Count - Thresholds.MaxServiceRows),
        };
    }
}

/// <summary>A registered instance.</summary>
/// <param name="IsLive">Whether clustermgr calls it live.</param>
public readonly record struct ServiceHost(string Host, string Idc, bool IsLive);

/// <summary>An instance that is registered and not live.</summary>
public sealed record OfflineInstance(string Service, string Idc, string Host)
{
    /// <summary>When this exporter first saw it so, without a break.</summary>
    public DateTimeOffset Since { get; init; }
}

public sealed record ServiceCount(string Service, string Idc, int Online, int Offline);

/// <summary>One row of /service/list or /service/get.</summary>
public sealed record ServiceInstance(string Name, string Host, string Idc)
{
    public ulong? ClusterId { get; init; }
}

/// <summary>All rows of /service/list (registered, dead ones included) or /service/get (the live ones).</summary>
public sealed record ServiceList(ImmutableArray<ServiceInstance> Instances)
{
    /// <summary>Number of texts shortened because they exceed a limit.</summary>
    public int Cuts { get; init; }
}
