namespace Clustermgr.Sources.Services;

/// <summary>Folds the registered services, and what proxies answer themselves, into the snapshot.</summary>
public static class ServiceUpdates
{
    /// <summary>Drops the services that are no longer registered.</summary>
    /// <param name="registered">All names of /service/list, in lower case.</param>
    /// <param name="cuts">Number of rows left out and texts shortened in the list.</param>
    /// <param name="clusterId">The id with which they are registered; null for none.</param>
    public static ClusterSnapshot ApplyRegistered(
        this ClusterSnapshot before,
        ImmutableHashSet<string> registered,
        int cuts,
        ulong? clusterId = null
    )
    {
        before = before with
        {
            Services = before.Services with
            {
                ListCuts = cuts,
                ListedAt = before.At,
                IsNoneRegistered = registered.IsEmpty,
            },
            ClusterId = clusterId ?? before.ClusterId,
        };
        var gone = before.Services.Services.Keys.Where(service => !registered.Contains(service));
        return before.WithServices(before.Services.Services.RemoveRange(gone));
    }

    public static ClusterSnapshot Apply(this ClusterSnapshot before, string service, ServiceRecord record)
    {
        record = record.After(before.Services.Services.GetValueOrDefault(service));
        var next = before.WithServices(before.Services.Services.SetItem(service, record)).WithCompleteDisks();
        return service == ServiceRecord.Proxy ? next.ApplyListing(record) : next;
    }

    private static ClusterSnapshot ApplyListing(this ClusterSnapshot before, ServiceRecord proxies) =>
        before with
        {
            Proxies =
            [
                .. proxies.Hosts.Select(listed =>
                    (
                        before.Proxies.FirstOrDefault(proxy => proxy.Host == listed.Host)
                        ?? new(listed.Host, listed.Idc)
                    ).WithListing(
                        listed.Idc,
                        listed.IsLive,
                        UnresponsiveMembers.BlockHeartbeats(before),
                        proxies.ReadAt
                    )
                ),
            ],
        };

    /// <summary>Folds a round in which the proxies were asked themselves.</summary>
    public static ClusterSnapshot ApplyProxies(
        this ClusterSnapshot before,
        Dictionary<string, Outcome> outcomes,
        DateTimeOffset at
    )
    {
        var isAnyHeard = outcomes.ContainsValue(Outcome.Ok) || before.Proxies.Any(proxy => proxy.HasAnswered);
        return before with
        {
            At = at,
            Proxies =
            [
                .. before.Proxies.Select(proxy =>
                    outcomes.TryGetValue(proxy.Host, out var outcome) ? proxy.WithOutcome(outcome, isAnyHeard) : proxy
                ),
            ],
        };
    }

    /// <summary>Forgets code modes that were disabled.</summary>
    public static ClusterSnapshot Apply(this ClusterSnapshot before, CodeModePolicies policies) =>
        before with
        {
            CodeModes = policies,
            Canaries = [.. before.Canaries.Select(canary => canary.Without(policies))],
        };

    internal static ClusterSnapshot WithServices(
        this ClusterSnapshot snapshot,
        ImmutableSortedDictionary<string, ServiceRecord> services
    ) => snapshot with { Services = snapshot.Services with { Services = services } };
}
