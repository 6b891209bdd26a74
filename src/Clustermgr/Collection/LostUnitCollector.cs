using Clustermgr.Client;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Collection;

/// <summary>Counts lost units from the unit lists of the unavailable disks. A healthy cluster costs no
/// request.</summary>
public sealed class LostUnitCollector(ClusterCollector cluster)
{
    /// <summary>Enough unit lists for the disks of a few racks. A list has about 1,000 units, and each unit costs the
    /// member a database read.</summary>
    private const int MaxLists = 2000;

    /// <summary>The maximum number of requests per round for looking up the code modes of volumes.</summary>
    private const int MaxVolumeRequests = 100;

    private static readonly TimeSpan JobsFinishWithin = TimeSpan.FromMinutes(1);

    /// <summary>The code mode of each degraded volume, by volume ID. Needed only if the cluster has several.</summary>
    private readonly Dictionary<ulong, int> _modes = [];

    private Dictionary<ulong, (DateTimeOffset At, DateTimeOffset? RecheckAt)> _listings = [];
    private bool _needsModes;

    /// <summary>True if the set of unavailable disks has changed, units have moved, or code modes are
    /// missing.</summary>
    public bool IsDue =>
        !cluster.State.Snapshot.CodeModes.All.IsEmpty
        && (
            _needsModes
            || !cluster.State.Snapshot.LostUnits.Covers(cluster.State.Analysis.Volumes.Risk.Disks)
            || cluster.Units.Lists.Keys.Any(HasMoved)
        );

    /// <summary>Counts the lost units again if that is due. Returns false if a read failed.</summary>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        if (!IsDue)
        {
            return true;
        }

        var map = cluster.State.Analysis.Storage.DiskMap;
        var (disks, lists) = (map.Unavailable, cluster.Units.Lists);
        var idcs = disks.GroupBy(disk => disk.Value.Idc, disk => disk.Key).OrderBy(idc => idc.Count()).ToList();
        var total = 0;
        var exact = idcs.TakeWhile(idc => (total += idc.Count()) <= MaxLists).ToList();
        var listed = exact.SelectMany(idc => idc).ToHashSet();
        var isRead = await UpdateListsAsync(listed, ct);
        var lost = lists
            .GroupBy(
                list => disks.GetValueOrDefault(list.Key)?.OneOf,
                list => list.Value.Where(unit => map.IsLost(list.Key, unit.Volume))
            )
            .SelectMany(same => TakeWorst(same.SelectMany(units => units), same.Key?.Count))
            .AggregateBy(unit => unit.Volume, default(UnitSet), (units, unit) => units.Add(unit.Position))
            .ToDictionary();
        var policies = cluster.State.Snapshot.CodeModes;
        var modes = policies.All;
        if (_needsModes || !cluster.State.Snapshot.LostUnits.Covers(disks))
        {
            isRead &= await ReadModesAsync(lost, modes, ct);
        }

        var counted = new LostUnits(
            [.. disks.Where(disk => lists.ContainsKey(disk.Key) || !listed.Contains(disk.Key))],
            lost.CountBy(volume => VolumeDamage.Create(policies, FindMode(volume, modes), volume.Value, volume.Value))
                .ToImmutableDictionary(count => count.Key, count => (long)count.Value),
            [.. idcs.Except(exact).Select(idc => idc.Key)]
        );
        cluster.State.Apply(before => before with { LostUnits = counted });
        return isRead;
    }

    /// <summary>Limits the units of each volume. The worst case loses the first ones: local parity comes
    /// last.</summary>
    private static IEnumerable<UnitId> TakeWorst(IEnumerable<UnitId> units, int? limit) =>
        limit is { } count
            ? units.GroupBy(unit => unit.Volume).SelectMany(volume => volume.OrderBy(unit => unit.Position).Take(count))
            : units;

    /// <summary>Looks up code modes, starting with the most damaged volumes. The lookup continues in the next round if
    /// a request failed, or if a remaining volume may be close to data loss.</summary>
    private async Task<bool> ReadModesAsync(
        Dictionary<uint, UnitSet> lost,
        ImmutableArray<CodeMode?> modes,
        CancellationToken ct
    )
    {
        foreach (var healed in _modes.Keys.Where(volume => !lost.ContainsKey((uint)volume)).ToList())
        {
            _modes.Remove(healed);
        }

        var (unread, known) = (lost.Where(volume => FindMode(volume, modes) == CodeMode.Unread), _modes.Count);
        var isRead = await cluster.Units.ReadVolumesAsync(
            [
                .. unread
                    .OrderByDescending(volume => volume.Value.Count)
                    .ThenBy(volume => volume.Key)
                    .Select(volume => volume.Key),
            ],
            ClustermgrClient.BatchSize,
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
        _needsModes =
            !isRead
            || (
                _modes.Count > known && unread.Any(volume => modes.Any(mode => mode?.DataLeft(volume.Value.Count) <= 1))
            );
        return isRead;
    }

    /// <summary>Infers the code mode if the positions of the lost units fit only one, which saves a request.</summary>
    private int FindMode(KeyValuePair<uint, UnitSet> volume, ImmutableArray<CodeMode?> modes) =>
        modes.RemoveAll(mode => mode is not null && !volume.Value.Fits(mode)) is [{ } only]
            ? only.Number
            : _modes.GetValueOrDefault(volume.Key, CodeMode.Unread);

    /// <summary>Whether a disk's units may have changed since they were listed. Even a failed disk can gain units,
    /// because a prepared job finishes onto its target. Only abnormal disks are counted regularly, so the others are
    /// listed once more if a migration was running.</summary>
    private bool HasMoved(ulong disk)
    {
        var (listedAt, recheckAt) = _listings.GetValueOrDefault(disk);
        return cluster.State.Snapshot.Disks.Progress.GetValueOrDefault(disk) is { } counted
            ? counted.ReadAt >= listedAt && counted.Left != cluster.Units.Lists[disk].Length
            : cluster.Clock.Now >= recheckAt;
    }

    /// <summary>Reads the unit lists of these disks that are missing or outdated, and drops all others.</summary>
    private Task<bool> UpdateListsAsync(HashSet<ulong> disks, CancellationToken ct)
    {
        var (lists, now) = (cluster.Units.Lists, cluster.Clock.Now);
        foreach (var disk in lists.Keys.Where(disk => !disks.Contains(disk) || HasMoved(disk)).ToList())
        {
            lists.Remove(disk);
        }
        var isMigrating = cluster.State.Snapshot.Disks.Disks.Any(disk => disk.IsUnderWay);
        _listings = _listings.Where(listing => disks.Contains(listing.Key)).ToDictionary();
        foreach (var disk in disks.Except(lists.Keys))
        {
            _listings[disk] = (now, isMigrating && !_listings.ContainsKey(disk) ? now + JobsFinishWithin : null);
        }
        return cluster.Units.ReadListsAsync(disks, ct);
    }
}
