using System.Text.Json.Serialization;
using Clustermgr.Formatting;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Sources.Volumes;

[JsonConverter(typeof(NeverSerialized))]
public sealed record VolumeScan(DateTimeOffset BeganAt, DateTimeOffset At)
    : IListScan<VolumeBatch, VolumeScan>,
        ISourceRecord
{
    /// <summary>Maximum number of combinations of code mode and missing units; a cluster has a few dozen.</summary>
    private const int MaxCounts = 1024;

    public int Batches { get; init; }

    public long Bytes { get; init; }

    public ImmutableDictionary<VolumeDamage, long> Counts { get; init; } = [];

    public IEnumerable<KeyValuePair<VolumeDamage, long>> OrderedCounts =>
        Counts.OrderBy(count => (count.Key.CodeMode, count.Key.Missing, count.Key.Lost, count.Key.Unwritable));

    /// <summary>The volumes closest to data loss, worst first.</summary>
    public ImmutableArray<DamagedVolume> Worst { get; init; } = [];

    public bool IsWithinLimits => Counts.Count <= MaxCounts;

    public long Volumes => Counts.Values.Sum();

    public long Degraded => Counts.Where(count => count.Key.Missing > 0).Sum(count => count.Value);

    public long Unknown => Counts.Where(count => count.Key.Mode is null).Sum(count => count.Value);

    /// <summary>Counts the volumes whose remaining fault tolerance, in units, satisfies a predicate.</summary>
    public long CountWithDataLeft(Func<int, bool> left) =>
        Counts.Where(count => count.Key.DataLeft is { } units && left(units)).Sum(count => count.Value);

    public VolumeScan Complete(DateTimeOffset at) => this with { At = at };

    public bool IsComplete(StatReading? leader) =>
        Volumes >= (leader?.Volumes?.Total ?? 0) * IListScan<VolumeBatch, VolumeScan>.MinShareOfTotal;

    public VolumeScan Add(VolumeBatch batch, DateTimeOffset at)
    {
        var counts = Counts.ToBuilder();
        foreach (var volume in batch.Volumes)
        {
            counts[volume.Damage] = counts.GetValueOrDefault(volume.Damage) + 1;
        }
        var degraded = batch
            .Volumes.Where(volume => volume.Damage.Missing > 0)
            .Select(volume => new DamagedVolume(volume.Id, volume.Damage));
        return this with
        {
            At = at,
            Batches = Batches + 1,
            Bytes = Bytes + batch.Bytes,
            Counts = counts.ToImmutable(),
            Worst = DamagedVolume.TakeWorst(Worst.Concat(degraded)),
        };
    }

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot) =>
        snapshot.VolumeScan is { } scan
        && snapshot.IsStale(scan.At, snapshot.Settings.VolumeScanInterval + (scan.At - scan.BeganAt))
            ? snapshot with
            {
                VolumeScan = null,
            }
            : snapshot;

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) =>
        snapshot.Settings.VolumeScanInterval > TimeSpan.Zero ? snapshot : snapshot with { VolumeScan = null };
}
