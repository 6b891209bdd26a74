namespace Clustermgr.Sources.Services;

/// <summary>Folds the registered services into the snapshot.</summary>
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
            // Clients miss the proxies also if they have unregistered.
            Hosts = new(
                before.Hosts.All.RemoveAll(host =>
                    host.Service != ServiceRecord.Proxy && !registered.Contains(host.Service)
                ),
                before.Hosts.ListedAt
            ),
        };
        var gone = before.Services.Services.Keys.Where(service => !registered.Contains(service));
        return before.WithServices(before.Services.Services.RemoveRange(gone));
    }

    public static ClusterSnapshot Apply(this ClusterSnapshot before, string service, ServiceRecord record)
    {
        record = record.After(before.Services.Services.GetValueOrDefault(service));
        var next = before.WithServices(before.Services.Services.SetItem(service, record));
        return record.Hosts.IsEmpty ? next : next.ApplyListing(record);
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
