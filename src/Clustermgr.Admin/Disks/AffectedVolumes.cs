using Clustermgr.Analysis.Disks;
using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Admin.Disks;

/// <summary>Reads only the volumes that removing some disks would affect, instead of scanning all volumes. The disks'
/// unit lists show how many units each volume would lose, and a volume is fetched only if that puts it at
/// risk.</summary>
public sealed class AffectedVolumes
{
    /// <summary>The allowance of extra requests for fetching volumes if the cluster has several code modes.</summary>
    private const int ExtraRequests = 15;

    /// <summary>A batch of a scan and its pause take at least as long as this many unit lists.</summary>
    private const int ListsPerBatch = 5;

    /// <summary>The largest gap between volume IDs in one request. Each volume in the gap costs database
    /// reads.</summary>
    private const int MaxGap = 4;

    private readonly DiskMap _map;
    private readonly CodeModePolicies _modes;
    private readonly IReadOnlySet<ulong> _leaving;

    /// <summary>All code modes, each with the highest put quorum that an access service uses.</summary>
    private readonly ImmutableArray<CodeMode> _strictest;

    /// <summary>Maps each disk that is being removed, corrupt or not writable to its host.</summary>
    private readonly Dictionary<ulong, string> _hosts;

    private AffectedVolumes(DiskAnalysis analysis, HostChunks normal, IReadOnlySet<ulong> leaving)
    {
        (_map, _modes, _leaving) = (analysis.DiskMap, analysis.Snapshot.CodeModes, leaving);
        _strictest = [.. _modes.All.Select(mode => analysis.Snapshot.Access.ApplyPutQuorums(mode!))];
        _hosts = normal
            .Hosts.Values.SelectMany(host => host.Listed, (host, disk) => (disk.Id, host.Host))
            .Concat(
                analysis
                    .Snapshot.Disks.All.Where(record => record.IsUnderWay || IsAffected(record.Disk.Id))
                    .Select(record => (record.Disk.Id, record.Disk.Host))
            )
            .Where(disk => IsAffected(disk.Id) || _map.GetState(disk.Id, disk.Host) != UnitState.Writable)
            .Distinct()
            .ToDictionary();

        bool IsAffected(ulong disk) => leaving.Contains(disk) || _map.Unavailable.ContainsKey(disk);
    }

    /// <summary>Returns null if a full scan is faster, or if disks or code modes are unknown.</summary>
    /// <param name="units">The lists that it has read already cost no request.</param>
    public static AffectedVolumes? Choose(DiskAnalysis analysis, IReadOnlySet<ulong> leaving, UnitReader units)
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
        var batches = analysis.Statistics?.Volumes?.Total / ClustermgrClient.BatchSize;
        var unread = affected._hosts.Keys.Count(disk => !units.Lists.ContainsKey(disk));
        return (unread / ListsPerBatch) + (snapshot.CodeModes.Only is null ? ExtraRequests : 0) < batches
            ? affected
            : null;
    }

    /// <param name="onBatch">Receives each volume with a unit on a removed or unwritable disk. A volume that was not
    /// fetched lists only those units.</param>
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
            .ToLookup(MayBeAtRisk);
        onBatch(new([.. volumes[false].Select(CreateRow)], 0, 0));
        return await cluster.Units.ReadVolumesAsync(
            [.. volumes[true].Select(volume => volume.Key).Order()],
            MaxGap,
            int.MaxValue,
            onBatch,
            ct
        );
    }

    /// <summary>Whether a volume must be fetched. If some unavailable disks cannot be identified, only the volume's
    /// health score shows how many units it has lost.</summary>
    private bool MayBeAtRisk(IGrouping<uint, ulong> disks) =>
        disks.Any(_leaving.Contains)
        && (
            !_map.IsCertain
            || _strictest.Any(mode => mode.WritesLeft(disks.Count()) < 0 || mode.IsHalfLost(disks.Count()))
        );

    private VolumeRow CreateRow(IGrouping<uint, ulong> disks) =>
        new(disks.Key, _modes.Only?.Number ?? CodeMode.Unread, 0)
        {
            Units = [.. disks.Select(disk => new VolumeUnit(disk, _hosts[disk]))],
        };
}
