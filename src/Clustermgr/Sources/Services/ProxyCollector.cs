namespace Clustermgr.Sources.Services;

/// <summary>Asks the registered proxies whether they live.</summary>
public sealed class ProxyCollector(ClusterConfig cluster, ProxyClient client, ClusterState state, SteadyClock clock)
{
    /// <returns>False if none is known.</returns>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        var proxies = state.Snapshot.Proxies;
        var asked = proxies
            .Select(proxy => (proxy.Host, Address: MemberUrl.ParseAddress(proxy.Host, out _)))
            .Where(proxy => proxy.Address is { } address && cluster.CanReach(address))
            .Select(async proxy => (proxy.Host, Outcome: await client.AskAsync(proxy.Address!.Url, ct)));
        var outcomes = (await Task.WhenAll(asked)).ToDictionary(proxy => proxy.Host, proxy => proxy.Outcome);
        if (outcomes.Count > 0)
        {
            state.Apply(before => before.ApplyProxies(outcomes, clock.Now));
        }
        return !proxies.IsEmpty;
    }
}
