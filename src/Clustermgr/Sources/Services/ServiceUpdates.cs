using Clustermgr.Sources.Hosts;

namespace Clustermgr.Sources.Services;

public static class ServiceUpdates
{
    extension(ClusterSnapshot before)
    {
        /// <summary>Applies a /service/list response, and drops the services that are no longer registered.</summary>
        public ClusterSnapshot ApplyRegistered(ServiceList list)
        {
            var registered = list.Instances.Select(instance => ServiceRecord.ToLabel(instance.Name)).ToHashSet();
            before = before with
            {
                Services = before.Services with
                {
                    ListCuts = list.Cuts + Math.Max(0, registered.Count - Thresholds.MaxServices),
                    ListedAt = before.At,
                    Registered = registered,
                },
                ClusterId = list.Instances.FirstOrDefault()?.ClusterId ?? before.ClusterId,
                // Keep proxies that have unregistered: clients need them, so their absence is still an outage.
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

        public ClusterSnapshot Apply(ServiceRecord record)
        {
            record = record.After(before.Services.Services.GetValueOrDefault(record.Service));
            var next = before.WithServices(before.Services.Services.SetItem(record.Service, record));
            return record.Hosts.IsEmpty ? next : next.ApplyListing(record);
        }

        /// <summary>Stores the code modes, and drops the canary results of modes that are no longer enabled.</summary>
        public ClusterSnapshot Apply(CodeModePolicies policies) =>
            before with
            {
                CodeModes = policies,
                Canaries = [.. before.Canaries.Select(canary => canary.Without(policies))],
            };
    }

    extension(ClusterSnapshot snapshot)
    {
        internal ClusterSnapshot WithServices(ImmutableSortedDictionary<string, ServiceRecord> services) =>
            snapshot with
            {
                Services = snapshot.Services with { Services = services },
            };
    }
}
