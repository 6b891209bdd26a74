using Clustermgr.Client;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Collection;

public sealed class ServiceCollector(ClusterCollector cluster)
{
    /// <summary>Reads the registered instances, the live instances of each service, and the code modes. The reads are
    /// sequential because they share connections with the disk reads.</summary>
    /// <returns>True if all service lists were read.</returns>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        var all = await CollectAllAsync(ct);
        cluster.State.Apply(before => before with { ServicesAttempted = true });
        return all;
    }

    private async Task<bool> CollectAllAsync(CancellationToken ct)
    {
        var round = new ReadRound(cluster, Endpoint.Services);
        var all = true;
        var registered = await round.AskAsync(
            client => client.ListServicesAsync(ct),
            (before, list, _) => before.ApplyRegistered(list)
        );
        if (registered?.Value is not { } batch)
        {
            return false;
        }
        // Each service costs one request, so limit the number of services.
        var services = batch.Instances.GroupBy(instance => instance.Name, StringComparer.Ordinal);
        foreach (var service in services.Take(Thresholds.MaxServices))
        {
            var live = await round.AskAsync(
                client => client.GetServiceAsync(service.Key, ct),
                (before, batch, at) =>
                    before.Apply(ServiceRecord.Create(ServiceRecord.ToLabel(service.Key), service, batch, at))
            );
            all &= live?.Value is not null;
        }
        round.Endpoint = Endpoint.Config;
        await round.AskAsync(client => client.GetCodeModesAsync(ct), (before, policies, _) => before.Apply(policies));
        return all;
    }
}
