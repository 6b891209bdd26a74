namespace Clustermgr.Collection;

/// <summary>Reads the volumes that a command about some disks must evaluate, without a scan of all. The unit lists show
/// how many units each volume would lack; a volume is read only if that may do harm.</summary>
public sealed class AffectedVolumes
{
    /// <summary>So few additional requests are worth knowing the code mode of each volume.</summary>
    private const int FewBatches = 15;

    /// <summary>Volumes share a request only if their ids are this close: each row costs a member database
    /// reads.</summary>
    private const int MaxGap = 4;

    private readonly DiskMap _map;
    private readonly CodeModePolicies _modes;
    private readonly IReadOnlySet<ulong> _leaving;

    /// <summary>The host of each disk that leaves or accepts no writes.</summary>
    private readonly Dictionary<ulong, string> _hosts;

    private AffectedVolumes(DiskAnalysis analysis, HostChunks normal, IReadOnlySet<ulong> leaving)
    {
        (_map, _modes, _leaving) = (analysis.DiskMap, analysis.Snapshot.CodeModes, leaving);
        _hosts = normal
            .Hosts.Values.SelectMany(host => host.Listed, (host, disk) => (disk.Id, host.Host))
            .Concat(
                analysis
                    .Snapshot.Disks.All.Where(record => record.IsUnderWay || leaving.Contains(record.Disk.Id))
                    .Select(record => (record.Disk.Id, record.Disk.Host))
            )
            .Where(disk => leaving.Contains(disk.Id) || _map.GetState(disk.Id, disk.Host) != UnitState.Writable)
            .Distinct()
            .ToDictionary();
    }

    /// <returns>Null if a scan takes fewer requests, or if disks or code modes are not known.</returns>
    public static AffectedVolumes? Choose(DiskAnalysis analysis, IReadOnlySet<ulong> leaving)
    {
        var snapshot = analysis.Snapshot;
        if (
            snapshot.HostChunks is not { IsEachHostKnown: true } normal
            || !snapshot.CodeModes.AreAllKnown
            || !snapshot.Disks.IsWhole(DiskState.Dropping)
        )
        {
            return null;
        }

        var affected = new AffectedVolumes(analysis, normal, leaving);
        var batches = analysis.Figures?.Volumes?.Total / ClustermgrClient.BatchSize;
        return affected._hosts.Count + (snapshot.CodeModes.Only is null ? FewBatches : 0) < batches ? affected : null;
    }

    /// <param name="onBatch">Receives each volume with a unit on a disk that leaves or accepts no writes. A volume that
    /// was not read has only these units.</param>
    /// <returns>False if a read failed.</returns>
    public async Task<bool> ReadAsync(ClusterCollector cluster, Action<VolumeBatch> onBatch, CancellationToken ct)
    {
        if (!await cluster.Units.ReadListsAsync(_hosts.Keys, ct))
        {
            return false;
        }

        var volumes = _hosts
            .Keys.SelectMany(disk => cluster.Units.Lists[disk], (disk, unit) => (Disk: disk, unit.Volume))
            .GroupBy(unit => unit.Volume, unit => unit.Disk)
            .ToLookup(MayBeHarmed);
        onBatch(new([.. volumes[false].Select(CreateRow)], 0, 0));
        return await cluster.Units.ReadVolumesAsync(
            [.. volumes[true].Select(volume => volume.Key).Order()],
            MaxGap,
            int.MaxValue,
            onBatch,
            ct
        );
    }

    /// <summary>While some unavailable disks cannot be identified, only its health score shows what a volume
    /// lacks.</summary>
    private bool MayBeHarmed(IGrouping<uint, ulong> disks) =>
        disks.Any(_leaving.Contains)
        && (
            _map.Doubt is not null
            || _modes.All.Any(mode => mode!.WritesLeft(disks.Count()) < 0 || mode.IsHalfLost(disks.Count()))
        );

    private VolumeRow CreateRow(IGrouping<uint, ulong> disks) =>
        new(disks.Key, _modes.Only?.Number ?? CodeMode.Unread, 0)
        {
            Units = [.. disks.Select(disk => new VolumeUnit(disk, _hosts[disk]))],
        };
}
