namespace Clustermgr.Sources.Services;

public sealed record ServiceRecords : ISourceRecord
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

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot)
    {
        var services = snapshot.Services.Services;
        var stale = services
            .Keys.Where(name => snapshot.IsStale(services[name].ReadAt, snapshot.Settings.ServiceInterval))
            .ToList();
        return stale.Count == 0 ? snapshot : snapshot.WithServices(services.RemoveRange(stale));
    }

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) => snapshot;
}

public readonly record struct ServiceHost(string Host, string Idc, bool IsLive);
