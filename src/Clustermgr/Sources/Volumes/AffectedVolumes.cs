namespace Clustermgr.Sources.Volumes;

/// <summary>The volumes that a command about some disks must judge, without a scan of all. The unit lists show how many
/// units each would lack; only those are read for which that may do harm.</summary>
public sealed class AffectedVolumes
{
    /// <summary>So few more requests are worth knowing the code mode of each volume.</summary>
    private const int FewBatches = 15;

    private readonly IReadOnlySet<ulong> _leaving;

    /// <summary>Disks that accept no writes now.</summary>
    private readonly HashSet<ulong> _unwritable;

    private readonly Dictionary<ulong, string> _hosts = [];
    private readonly CodeModePolicies _modes;

    private AffectedVolumes(ClusterSnapshot snapshot, HostChunks normal, IReadOnlySet<ulong> leaving)
    {
        (_leaving, _modes) = (leaving, snapshot.CodeModes);
        _unwritable = [.. snapshot.GetLostDisks().Select(lost => lost.Disk.Id)];
        foreach (
            var (host, disk) in normal.Hosts.Values.SelectMany(host => host.Listed, (host, disk) => (host.Host, disk))
        )
        {
            Add(disk.Id, host, disk.IsReadonly || snapshot.Hosts.UnusableBlobnodes.Contains(host));
        }
        foreach (var record in snapshot.Disks.All)
        {
            Add(record.Disk.Id, record.Disk.Host, record.IsUnderWay);
        }

        void Add(ulong disk, string host, bool isUnwritable)
        {
            _hosts[disk] = host;
            if (isUnwritable)
            {
                _unwritable.Add(disk);
            }
        }
    }

    private List<ulong> Disks => [.. _unwritable.Union(_leaving).Where(_hosts.ContainsKey)];

    /// <returns>Null if a scan takes fewer requests, or if only its health scores show which units are
    /// missing.</returns>
    public static AffectedVolumes? Choose(ClusterSnapshot snapshot, IReadOnlySet<ulong> leaving)
    {
        if (
            snapshot.HostChunks is not { IsEachHostKnown: true } normal
            || !snapshot.CodeModes.AreAllKnown
            || !snapshot.Disks.IsWhole(DiskState.Dropping)
            || UnavailableDisks.Find(snapshot).Doubt is not null
        )
        {
            return null;
        }
        var affected = new AffectedVolumes(snapshot, normal, leaving);
        var batches = snapshot.GetLeaderFigures()?.Volumes?.Total / ClustermgrClient.BatchSize;
        return affected.Disks.Count + (snapshot.CodeModes.Only is null ? FewBatches : 0) < batches ? affected : null;
    }

    /// <param name="onBatch">Receives each volume with a unit on a disk that leaves or accepts no writes. One that was
    /// not read has only these units.</param>
    /// <returns>False if a read failed.</returns>
    public async Task<bool> ReadAsync(ClusterCollector cluster, Action<VolumeBatch> onBatch, CancellationToken ct)
    {
        var disks = Disks;
        if (!await cluster.Units.ReadListsAsync(disks, ct))
        {
            return false;
        }
        var volumes = disks
            .SelectMany(disk => cluster.Units.Lists[disk], (disk, volume) => (Disk: disk, Volume: volume))
            .GroupBy(unit => unit.Volume, unit => unit.Disk)
            .ToLookup(MayBeHarmed);
        onBatch(new([.. volumes[false].Select(CreateRow)], 0, 0));
        return await cluster.Units.ReadVolumesAsync(
            [.. volumes[true].Select(volume => volume.Key).Order()],
            units: true,
            int.MaxValue,
            batch => onBatch(batch.CountMissing(cluster.State.Snapshot)),
            ct
        );
    }

    private bool MayBeHarmed(IGrouping<uint, ulong> disks) =>
        disks.Any(_leaving.Contains)
        && _modes.All.Any(mode => mode!.WritesLeft(disks.Count()) < 0 || mode.IsHalfLost(disks.Count()));

    private VolumeRow CreateRow(IGrouping<uint, ulong> disks) =>
        new(disks.Key, _modes.Only?.Number ?? CodeMode.Unread, disks.Count(_unwritable.Contains))
        {
            Units = [.. disks.Select(disk => new VolumeUnit(disk, _hosts[disk]))],
        };
}
