namespace Clustermgr.Collection;

public sealed class ServiceCollector(ClusterCollector cluster)
{
    /// <summary>Reads the registered instances, for each service that has some the live ones, and the code modes; one
    /// after another, since these reads share their connections with the disks.</summary>
    /// <returns>True when all was read.</returns>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        var all = await CollectAllAsync(ct);
        cluster.State.Apply(before => before with { ServicesAttempted = true });
        return all;
    }

    private async Task<bool> CollectAllAsync(CancellationToken ct)
    {
        var round = new ReadRound();
        var all = true;
        var registered = await cluster.AskAsync(
            Endpoint.Services,
            round,
            client => client.ListServicesAsync(ct),
            (before, list, _) =>
            {
                var names = list
                    .Instances.Select(instance => ServiceRecord.ToLabel(instance.Name))
                    .ToImmutableHashSet(StringComparer.Ordinal);
                return before.ApplyRegistered(
                    names,
                    list.Cuts + Math.Max(0, names.Count - Thresholds.MaxServices),
                    list.Instances.FirstOrDefault()?.ClusterId
                );
            }
        );
        if (registered?.Value is not { } batch)
        {
            return false;
        }
        // One read per service: an unbounded number of registered names must not cause an unbounded number of reads.
        var services = batch.Instances.GroupBy(instance => instance.Name, StringComparer.Ordinal);
        foreach (var service in services.Take(Thresholds.MaxServices))
        {
            var live = await cluster.AskAsync(
                Endpoint.Services,
                round,
                client => client.GetServiceAsync(service.Key, ct),
                (before, batch, at) =>
                {
                    var record = ServiceRecord.Create(ServiceRecord.ToLabel(service.Key), service, batch, at);
                    return before.Apply(record.Service, record);
                }
            );
            all &= live?.Value is not null;
        }
        await cluster.AskAsync(
            Endpoint.Config,
            round,
            client => client.GetCodeModesAsync(ct),
            (before, policies, _) => before.Apply(policies)
        );
        return all;
    }
}
