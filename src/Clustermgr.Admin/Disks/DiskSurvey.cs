using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Collection;

namespace Clustermgr.Admin.Disks;

public sealed record DiskSurvey(
    DiskChangeRequest Order,
    ClusterAnalysis Analysis,
    ImmutableArray<ListedDisk> OfBlobnodes,
    ImmutableArray<ListedDisk> OfShardnodes
)
{
    /// <summary>All disks of the selected node type: blobnode or shardnode.</summary>
    public ImmutableArray<ListedDisk> All => Order.IsOfShardnode is true ? OfShardnodes : OfBlobnodes;

    /// <summary>The disks that the user selected, sorted by ID.</summary>
    public ImmutableArray<ListedDisk> Named => [.. All.Where(Order.Means).OrderBy(listed => listed.Disk.Id)];

    /// <summary>The selected disks that can be changed and are not yet in the requested state.</summary>
    public ImmutableArray<ListedDisk> Targets => Named.RemoveAll(disk => !disk.IsInUse || Order.IsDone(disk.State));

    /// <summary>A disk of the other node type that also matches the selection; null if there is none.</summary>
    public ListedDisk? Namesake =>
        (Order.IsOfShardnode is true ? OfBlobnodes : OfShardnodes).FirstOrDefault(Order.Means);

    /// <returns>Null if the disk lists or the service list could not be read completely.</returns>
    public static async Task<DiskSurvey?> ReadAsync(
        DiskChangeRequest order,
        ClusterView view,
        Task<ExporterKnowledge?> exporter,
        Action<string> reportProgress,
        CancellationToken ct
    )
    {
        var collector = view.Collector;
        var shardnodes = view.Analysis.Snapshot.Members.Any(member => member.Reading?.Shardnodes?.Idcs.IsEmpty is false)
            ? await collector.DiskQueries.ListOfShardnodesAsync(ct)
            : [];
        var reader = new OneOffReader(collector) { Progress = reportProgress };
        var isRead = await reader.ReadAsync([Source.Services, Source.NormalDisks], ct);
        if (shardnodes is null || !isRead || reader.Inventory is not { } inventory)
        {
            return null;
        }
        if (collector.Probes is not null && inventory.Disks.Any(order.Means))
        {
            await reader.ReadAsync([Source.Hosts], ct);
            if (order.MovesUnits && collector.DiskIo is not null)
            {
                collector.State.AdoptDamage(await exporter);
                var unproven = inventory.Disks.Where(listed => !order.IsForced && order.Means(listed));
                reader = reader with { NeedsProof = unproven.Select(listed => listed.Disk.Id).ToHashSet().Contains };
                await reader.ReadAsync([Source.DiskIo], ct);
            }
        }

        var analysis = collector.State.Analysis;
        return new(
            order,
            analysis,
            [
                .. inventory
                    .WithHealth(analysis.Storage.Health.Measure)
                    .Disks.Select(listed =>
                        listed with
                        {
                            IsExpired = analysis.Storage.DiskMap.IsOffline(listed.Disk),
                        }
                    ),
            ],
            shardnodes.Value
        );
    }

    /// <summary>Formats disks as the start of a sentence, as in "disk 5 is" or "disks 4, 5, 6 are".</summary>
    public static string NameWithVerb(IReadOnlyCollection<ListedDisk> disks) =>
        disks.Count == 1
            ? $"disk {disks.First().Disk.Id} is"
            : $"disks {string.Join(", ", disks.Select(listed => listed.Disk.Id))} are";
}
