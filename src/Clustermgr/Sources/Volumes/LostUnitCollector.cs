namespace Clustermgr.Sources.Volumes;

/// <summary>How many units volumes have on some unavailable disks.</summary>
/// <param name="Disks">Those that were counted, or are covered by the bound.</param>
/// <param name="Counts">Volumes by code mode and lost units; some have <see cref="CodeMode.Unread"/>.</param>
/// <param name="BoundedIdcs">IDCs with too many unavailable disks to read their lists: each volume may have lost all
/// its units there.</param>
public sealed record LostUnits(
    ImmutableHashSet<ulong> Disks,
    ImmutableSortedDictionary<(int CodeMode, int Missing), long> Counts,
    int BoundedIdcs
)
{
    public static readonly LostUnits None = new([], ImmutableSortedDictionary<(int, int), long>.Empty, 0);

    /// <summary>Whether it was counted for exactly these disks.</summary>
    public bool Covers(IReadOnlyDictionary<ulong, string> disks) =>
        disks.Count == Disks.Count && disks.Keys.All(Disks.Contains);
}

/// <summary>Counts lost units from the unit lists of the unavailable disks. A healthy cluster costs no
/// request.</summary>
public sealed class LostUnitCollector(ClusterCollector cluster)
{
    /// <summary>Some racks. A list has about 1,000 units, and costs a member a database read for each.</summary>
    private const int MaxLists = 2000;

    /// <summary>For code modes, each time that the unavailable disks change.</summary>
    private const int MaxVolumeRequests = 100;

    /// <summary>The code modes of degraded volumes, where a cluster has several.</summary>
    private readonly Dictionary<ulong, int> _modes = [];

    /// <summary>Whether other disks are unavailable than were counted, or units have moved.</summary>
    public bool IsDue =>
        (
            !cluster.State.Snapshot.LostUnits.Covers(cluster.State.Analysis.Risk.Disks)
            || cluster.Units.Lists.Keys.Any(HasMoved)
        ) && !cluster.State.Snapshot.CodeModes.All.IsEmpty;

    /// <returns>False if a read failed.</returns>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        if (!IsDue)
        {
            return true;
        }
        var (disks, lists) = (cluster.State.Analysis.Risk.Disks, cluster.Units.Lists);
        var idcs = disks.GroupBy(disk => disk.Value, disk => disk.Key).OrderBy(idc => idc.Count()).ToList();
        var total = 0;
        var exact = idcs.TakeWhile(idc => (total += idc.Count()) <= MaxLists).ToList();
        var listed = exact.SelectMany(idc => idc).ToHashSet();
        foreach (var disk in lists.Keys.Where(disk => !listed.Contains(disk) || HasMoved(disk)).ToList())
        {
            lists.Remove(disk);
        }
        var isRead = await cluster.Units.ReadListsAsync(listed, ct);

        var lost = lists.Values.SelectMany(list => list).CountBy(volume => volume).ToDictionary();
        var hasChanged = !cluster.State.Snapshot.LostUnits.Covers(disks);
        var only = cluster.State.Snapshot.CodeModes.Only;
        isRead &= only is not null || !hasChanged || await ReadModesAsync(lost, ct);
        var counted = new LostUnits(
            [.. disks.Keys.Where(disk => lists.ContainsKey(disk) || !listed.Contains(disk))],
            lost.CountBy(volume =>
                    (only?.Number ?? _modes.GetValueOrDefault(volume.Key, CodeMode.Unread), volume.Value)
                )
                .ToImmutableSortedDictionary(count => count.Key, count => (long)count.Value),
            idcs.Count - exact.Count
        );
        cluster.State.Apply(before => before with { LostUnits = counted });
        return isRead;
    }

    private Task<bool> ReadModesAsync(Dictionary<uint, int> lost, CancellationToken ct)
    {
        foreach (var healed in _modes.Keys.Where(volume => !lost.ContainsKey((uint)volume)).ToList())
        {
            _modes.Remove(healed);
        }
        return cluster.Units.ReadVolumesAsync(
            [
                .. lost
                    .Keys.Where(volume => !_modes.ContainsKey(volume))
                    .OrderByDescending(volume => lost[volume])
                    .ThenBy(volume => volume),
            ],
            units: false,
            MaxVolumeRequests,
            batch =>
            {
                foreach (var volume in batch.Volumes)
                {
                    _modes[volume.Id] = volume.CodeMode;
                }
            },
            ct
        );
    }

    /// <summary>Whether the progress of its repair or drop shows fewer units than its list.</summary>
    private bool HasMoved(ulong disk) =>
        cluster.State.Snapshot.Disks.Progress.GetValueOrDefault(disk)?.Left < cluster.Units.Lists[disk].Length;
}
