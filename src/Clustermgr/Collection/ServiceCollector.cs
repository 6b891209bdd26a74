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
        cluster.State.Apply(before => before.NoteRound(Endpoint.Services));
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
        await CollectCodeModesAsync(round, ct);
        return all;
    }

    /// <summary>Reads the site's own definitions only if the cluster names a code mode that is not built in.</summary>
    private async Task CollectCodeModesAsync(ReadRound round, CancellationToken ct)
    {
        var known = cluster.State.Snapshot.CodeModes.Own;
        if (
            await AskAsync(known) is { Value: { } policies }
            && policies.All.Any(mode => mode is null || known.Contains(mode))
            && await round.AskAsync(client => client.GetOwnCodeModesAsync(ct)) is { Value: { } own }
            && !known.SequenceEqual(own)
        )
        {
            await AskAsync([.. own]);
        }

        Task<Answer<CodeModePolicies>?> AskAsync(ImmutableArray<CodeMode> modes) =>
            round.AskAsync(client => client.GetCodeModesAsync(modes, ct), (before, read, _) => before.Apply(read));
    }
}
