using Clustermgr.Analysis.Disks;

namespace Clustermgr.Collection;

/// <summary>Reads the sources that a command names, once, into the cluster's state.</summary>
public sealed record OneOffReader(ClusterCollector Cluster)
{
    /// <summary>For <see cref="Source.NormalDisks"/>: a value of <see cref="ScanShare"/>.</summary>
    public double Share { get; init; } = ScanShare.Urgent;

    /// <summary>For <see cref="Source.NormalDisks"/>: gets the number of disks that are listed so far.</summary>
    public Action<int> OnListed { get; init; } = _ => { };

    /// <summary>The result of <see cref="Source.NormalDisks"/>; null if the disks were not listed.</summary>
    public DiskInventory? Inventory { get; private set; }

    /// <summary>For <see cref="Source.DiskIo"/>: the minimum time for which all disks are observed.</summary>
    public TimeSpan MeasureFor { get; init; }

    /// <summary>For <see cref="Source.DiskIo"/>: selects the disks that are watched until they count as
    /// hung.</summary>
    public Func<ulong, bool> NeedsProof { get; init; } = _ => false;

    public Action<string>? Progress { get; init; }

    /// <summary>Reads the sources in order, also after a failure. Returns true if everything was read. A source that
    /// is turned off is skipped.</summary>
    public async Task<bool> ReadAsync(IEnumerable<Source> sources, CancellationToken ct)
    {
        var isComplete = true;
        foreach (var source in sources.Where(source => source.IsEnabled(Cluster)))
        {
            isComplete &= await source.ReadOnce(this, ct);
        }
        return isComplete;
    }

    internal async Task<bool> ListAllDisksAsync(CancellationToken ct)
    {
        Inventory = await Cluster.NormalDisks.ListDisksAsync(Share, OnListed, ct);
        return Inventory is { IsComplete: true };
    }
}
