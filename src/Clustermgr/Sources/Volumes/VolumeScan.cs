namespace Clustermgr.Sources.Volumes;

/// <summary>One row of /volume/list, as far as it is read.</summary>
/// <param name="Missing">Units that cannot be written: −health_score.</param>
public readonly record struct VolumeRow(ulong Id, int CodeMode, int Missing)
{
    /// <summary>1 idle, 2 active, 3 locked, 4 unlocking.</summary>
    public int Status { get; init; }

    /// <summary>In bytes, like the next.</summary>
    public long Size { get; init; }

    public long Free { get; init; }

    public long Used { get; init; }

    /// <summary>Where its units are; empty when they were not requested.</summary>
    public ImmutableArray<VolumeUnit> Units { get; init; } = [];
}

/// <param name="Host">URL of the blobnode.</param>
public readonly record struct VolumeUnit(ulong DiskId, string Host);

/// <summary>One batch of volumes. An empty one is the last.</summary>
/// <param name="Marker">Where the next batch starts.</param>
/// <param name="Bytes">Size of the answer.</param>
public sealed record VolumeBatch(ImmutableArray<VolumeRow> Volumes, ulong Marker, int Bytes) : IListBatch
{
    public bool IsEmpty => Volumes.IsEmpty;

    public static readonly VolumeBatch Empty = new([], 0, 0);

    /// <summary>Counts the units on silent hosts and on disks that are not normal, where clustermgr counts fewer: it
    /// takes every disk for live after it started, and leaves its health scores as they are when more than 2,000 fall
    /// silent at once.</summary>
    /// <param name="trustsScores">False to count nothing but these.</param>
    public VolumeBatch CountMissing(ClusterSnapshot snapshot, bool trustsScores = true)
    {
        var hosts = snapshot.Hosts.UnusableBlobnodes;
        var disks = snapshot
            .Disks.All.Where(disk => disk.State is DiskState.Broken or DiskState.Repairing)
            .Select(disk => disk.Disk.Id)
            .Concat(snapshot.GetLostDisks().Select(lost => lost.Disk.Id))
            .ToHashSet();
        return this with
        {
            Volumes =
            [
                .. Volumes.Select(volume =>
                    volume with
                    {
                        Missing = Math.Max(
                            trustsScores ? volume.Missing : 0,
                            volume.Units.Count(unit => hosts.Contains(unit.Host) || disks.Contains(unit.DiskId))
                        ),
                    }
                ),
            ],
        };
    }
}

/// <summary>The result of a complete volume scan.</summary>
/// <param name="BeganAt">When its first batch was requested.</param>
/// <param name="At">When its last batch arrived.</param>
public sealed record VolumeScan(DateTimeOffset BeganAt, DateTimeOffset At) : IListScan<VolumeBatch, VolumeScan>
{
    private const int MaxWorst = 20;

    /// <summary>Maximum number of combinations of code mode and missing units; a cluster has a few dozen.</summary>
    private const int MaxCounts = 1024;

    public int Batches { get; init; }

    public long Bytes { get; init; }

    /// <summary>Volumes by code mode and units that cannot be written.</summary>
    public ImmutableSortedDictionary<(int CodeMode, int Missing), long> Counts { get; init; } =
        ImmutableSortedDictionary<(int CodeMode, int Missing), long>.Empty;

    /// <summary>Degraded volumes with the fewest units left to lose, worst first, at most 20.</summary>
    public ImmutableArray<VolumeRow> Worst { get; init; } = [];

    public bool IsWithinLimits => Counts.Count <= MaxCounts;

    public long Volumes => Counts.Values.Sum();

    public long Degraded => Counts.Where(count => count.Key.Missing > 0).Sum(count => count.Value);

    /// <summary>Number of volumes with an unknown code mode.</summary>
    public long Unknown => Counts.Where(count => CodeMode.Find(count.Key.CodeMode) is null).Sum(count => count.Value);

    /// <summary>Of the known code modes.</summary>
    public IEnumerable<VolumeLoss> Losses =>
        Counts
            .Select(count =>
                CodeMode.Find(count.Key.CodeMode) is { } mode
                    ? new VolumeLoss(mode, count.Key.Missing, count.Value, IsBound: false)
                    : null
            )
            .OfType<VolumeLoss>();

    /// <summary>Counts volumes by the number of units that may still be lost before data is lost.</summary>
    public long CountWithDataLeft(Func<int, bool> left) =>
        Losses.Where(loss => left(loss.Left)).Sum(loss => loss.Volumes);

    public VolumeScan Complete(DateTimeOffset at) => this with { At = at };

    public bool IsComplete(ClusterAnalysis analysis) =>
        Volumes >= (analysis.Leader?.Reading?.Volumes?.Total ?? 0) * IListScan<VolumeBatch, VolumeScan>.MinShareOfTotal;

    public VolumeScan Add(VolumeBatch batch, DateTimeOffset at)
    {
        var counts = Counts.ToBuilder();
        foreach (var volume in batch.Volumes)
        {
            var key = (volume.CodeMode, volume.Missing);
            counts[key] = counts.GetValueOrDefault(key) + 1;
        }
        var degraded = batch.Volumes.Where(volume => volume.Missing > 0).Select(volume => volume with { Units = [] });
        return this with
        {
            At = at,
            Batches = Batches + 1,
            Bytes = Bytes + batch.Bytes,
            Counts = counts.ToImmutable(),
            Worst =
            [
                .. Worst
                    .Concat(degraded)
                    .OrderBy(volume => CodeMode.Find(volume.CodeMode)?.DataLeft(volume.Missing) ?? int.MaxValue)
                    .ThenByDescending(volume => volume.Missing)
                    .ThenBy(volume => volume.Id)
                    .Take(MaxWorst),
            ],
        };
    }
}
