namespace Clustermgr.Sources.Hosts;

/// <summary>Folds heartbeats and probes into the snapshot.</summary>
public static class HostUpdates
{
    /// <summary>Folds the registered instances of one service.</summary>
    internal static ClusterSnapshot ApplyListing(this ClusterSnapshot before, ServiceRecord service)
    {
        var known = before.Hosts.All.Where(host => host.Service == service.Service).ToDictionary(host => host.Url);
        var listed = service.Hosts.Select(one =>
        {
            var host = known.GetValueOrDefault(one.Host) ?? new(service.Service, one.Host, one.Idc);
            return
                host with
                {
                    Idc = one.Idc,
                    ExpiredSince = one.IsLive ? null : host.ExpiredSince ?? service.ReadAt,
                    WasLive = host.WasLive || one.IsLive,
                }
                    is var next
                && next == host
                ? host
                : next;
        });
        var all = before
            .Hosts.All.Where(host => host.Service != service.Service)
            .Concat(listed)
            .OrderBy(host => host.Service, StringComparer.Ordinal);
        return before with { Hosts = new([.. all], before.Hosts.ListedAt.SetItem(service.Service, service.ReadAt)) };
    }

    /// <summary>Folds probes, by URL.</summary>
    /// <param name="expected">The disks as they were known before the probes were sent.</param>
    public static ClusterSnapshot ApplyProbes(
        this ClusterSnapshot before,
        IReadOnlyDictionary<string, ProbeResult> results,
        HostChunks? expected,
        DateTimeOffset at
    ) =>
        before with
        {
            At = at,
            Hosts = before.Hosts.Select(host =>
                results.TryGetValue(host.Url, out var result)
                    ? host with
                    {
                        Probes = host.Add(result, expected, at),
                    }
                    : host
            ),
        };

    internal static ProbeHistory Add(
        this HostRecord host,
        ProbeResult result,
        HostChunks? expected,
        DateTimeOffset at
    ) => host.Probes.Add(result, expected?.Hosts.GetValueOrDefault(host.Url)?.Listed ?? [], at);
}
