using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Collection;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Admin.Disks;

/// <summary>What the volumes on some disks will face if those disks are repaired or dropped.</summary>
public sealed class VolumeImpactForecast
{
    private const int MaxFailures = 3;

    private const int BatchesPerLine = 50;

    private readonly Dictionary<ulong, ListedDisk> _disks;
    private readonly HashSet<ulong> _targetIds;

    /// <summary>The remaining disks that have a free chunk for a moved unit, by IDC.</summary>
    private readonly ILookup<string, ListedDisk> _candidates;

    private readonly string _idc;
    private readonly VolumeAnalysis _analysis;

    private VolumeImpactForecast(DiskSurvey survey)
    {
        (_idc, _analysis) = (survey.Targets[0].Disk.Idc, survey.Analysis.Volumes);
        _disks = survey.OfBlobnodes.ToDictionary(listed => listed.Disk.Id);
        _targetIds = [.. survey.Targets.Select(target => target.Disk.Id)];
        _candidates = survey
            .OfBlobnodes.Where(listed => listed.UsableChunks > 0 && !_targetIds.Contains(listed.Disk.Id))
            .ToLookup(listed => listed.Disk.Idc, StringComparer.Ordinal);
    }

    public long Units { get; private set; }

    /// <summary>The number of units in the same IDC that already await a repair or drop, and also need free
    /// chunks.</summary>
    public long Waiting { get; private set; }

    /// <summary>The volumes that would have too few units left to be read.</summary>
    public SortedSet<ulong> Unreadable { get; } = [];

    /// <summary>The volumes for whose moved unit no eligible disk has a free chunk.</summary>
    public SortedSet<ulong> WithoutTarget { get; } = [];

    public SortedSet<ulong> OfUnknownCodeMode { get; } = [];

    public double CountUsableChunks(string idc) => _candidates[idc].Sum(disk => (double)disk.UsableChunks!.Value);

    /// <summary>Reads the volumes on the target disks, or scans all volumes if few hosts can take their
    /// units.</summary>
    /// <returns>Null if the volumes could not be read completely.</returns>
    public static async Task<VolumeImpactForecast?> ReadAsync(
        DiskSurvey survey,
        ClusterCollector collector,
        Action<string> reportProgress,
        CancellationToken ct
    )
    {
        var outlook = new VolumeImpactForecast(survey);
        var snapshot = survey.Analysis.Snapshot;
        var hosts = outlook._candidates[outlook._idc].DistinctBy(listed => listed.Disk.Host).Count();
        if (
            AffectedVolumes.Choose(survey.Analysis.Storage, outlook._targetIds, collector.Units) is { } affected
            && snapshot.CodeModes.All.All(mode => hosts >= mode!.HostsPerIdc + mode.WritesThroughLosses)
        )
        {
            return await affected.ReadAsync(collector, outlook.Add, ct) ? outlook : null;
        }
        var scanner = collector.Volumes.CreateScanner(units: true, ScanShare.Interactive, MaxFailures);
        return await scanner.ScanAsync(Add, ct) is null ? null : outlook;

        void Add(VolumeBatch batch, VolumeScan scan)
        {
            outlook.Add(batch);

            if (scan.Batches % BatchesPerLine == 0)
            {
                reportProgress($"{snapshot.Cluster}: {scan.Volumes} volumes scanned");
            }
        }
    }

    private void Add(VolumeBatch batch)
    {
        foreach (var volume in batch.Volumes)
        {
            Add(volume);
        }
    }

    private void Add(VolumeRow volume)
    {
        var leaving = volume.Units.Where(unit => _targetIds.Contains(unit.DiskId)).ToList();
        var waiting = volume.Units.Count(unit =>
            _disks.GetValueOrDefault(unit.DiskId)
                is { State: DiskState.Broken or DiskState.Repairing or DiskState.Dropping } disk
            && disk.Disk.Idc == _idc
        );
        Waiting += waiting;
        if (leaving.Count == 0)
        {
            return;
        }
        Units += leaving.Count;
        if (volume.CodeMode == CodeMode.Unread)
        {
            return; // The volume was not read, because it survives this loss under every code mode.
        }
        var left = _analysis.Evaluate(volume, unit => _targetIds.Contains(unit.DiskId)).DataLeft;
        if (left is null or < 0)
        {
            (left is null ? OfUnknownCodeMode : Unreadable).Add(volume.Id);
        }

        // clustermgr does not report whether host_aware is on. Two units on one host prove that it is off.
        var isHostAware = volume.Units.DistinctBy(unit => unit.Host).Count() == volume.Units.Length;
        var places = _candidates[_idc]
            .Where(candidate =>
                !volume.Units.Any(unit =>
                    isHostAware ? unit.Host == candidate.Disk.Host : unit.DiskId == candidate.Disk.Id
                )
            )
            .DistinctBy(candidate => (candidate.Disk.Host, isHostAware ? 0 : candidate.Disk.Id));
        if (!places.Skip(leaving.Count + waiting - 1).Any())
        {
            WithoutTarget.Add(volume.Id);
        }
    }
}
