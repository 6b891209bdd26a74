namespace Clustermgr.Admin.Disks;

/// <summary>The disks of a cluster, as they were read for an order.</summary>
/// <param name="Analysis">With the services and the code modes.</param>
public sealed record DiskSurvey(
    DiskOrder Order,
    ClusterAnalysis Analysis,
    ImmutableArray<ListedDisk> OfBlobnodes,
    ImmutableArray<ListedDisk> OfShardnodes
)
{
    /// <summary>All disks of the kind of node that the order is about.</summary>
    public ImmutableArray<ListedDisk> All => Order.IsOfShardnode is true ? OfShardnodes : OfBlobnodes;

    /// <summary>Those that the order names, by id.</summary>
    public ImmutableArray<ListedDisk> Named => [.. All.Where(Order.Means).OrderBy(one => one.Disk.Id)];

    /// <summary>Those of them that have to be changed, and can be.</summary>
    public ImmutableArray<ListedDisk> Targets => Named.RemoveAll(one => !one.IsInUse || Order.IsDone(one.State));

    /// <summary>A disk of the other kind of node that the order could name as well.</summary>
    public ListedDisk? Namesake =>
        (Order.IsOfShardnode is true ? OfBlobnodes : OfShardnodes).FirstOrDefault(Order.Means);

    /// <returns>Null unless all disks, and which hosts are live, could be read.</returns>
    public static async Task<DiskSurvey?> ReadAsync(
        DiskOrder order,
        ClusterView view,
        Action<string> say,
        CancellationToken ct
    )
    {
        var collector = view.Collector;
        var shardnodes = view.Analysis.Snapshot.Members.Any(member => member.Reading?.Shardnodes?.Idcs.IsEmpty is false)
            ? await collector.Disks.ListOfShardnodesAsync(ct)
            : [];
        var isHeard = await collector.Services.CollectAsync(ct);
        var inventory = await collector.NormalDisks.ListDisksAsync(ScanShare.Urgent, _ => { }, ct);
        if (shardnodes is null || !isHeard || inventory is not { IsComplete: true })
        {
            return null;
        }
        if (collector.Probes is { } probes && inventory.Disks.Any(order.Means))
        {
            await probes.SweepAsync(ct);
            if (order.MovesUnits && collector.DiskIo is { } io)
            {
                await io.MeasureAsync(TimeSpan.Zero, say, ct);
            }
        }

        var analysis = collector.State.Analysis;
        return new(
            order,
            analysis,
            [
                .. inventory
                    .WithHealth(analysis.Health.Measure)
                    .Disks.Select(one => one with { IsExpired = analysis.DiskMap.IsOffline(one.Disk) }),
            ],
            shardnodes.Value
        );
    }

    /// <summary>"disk 5", "disks 4, 5, 6".</summary>
    public static string Name(IEnumerable<ListedDisk> disks)
    {
        var ids = disks.Select(one => one.Disk.Id).ToList();
        return $"{(ids.Count == 1 ? "disk" : "disks")} {string.Join(", ", ids)}";
    }

    /// <summary>"disk 5 is", "disks 4, 5, 6 are".</summary>
    public static string NameWithVerb(IReadOnlyCollection<ListedDisk> disks) =>
        $"{Name(disks)} {(disks.Count == 1 ? "is" : "are")}";
}
