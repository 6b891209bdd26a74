using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Analysis.Disks;

/// <summary>The state of every disk, shared by the risk analysis, volume scan and command safety checks.</summary>
public sealed class DiskMap
{
    private readonly Dictionary<string, UnitState> _hosts = [];
    private readonly Dictionary<ulong, UnitState> _disks = [];
    private readonly Dictionary<ulong, UnavailableDisk> _unavailable = [];
    private readonly ImmutableHashSet<ulong> _readOnly;
    private readonly HashSet<ulong> _unloaded;
    private readonly HostRecords _probed;

    internal DiskMap(DiskAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        _probed = snapshot.Hosts;
        _readOnly = snapshot.HostChunks?.ReadOnlyDisks ?? [];
        _unloaded = [.. analysis.Services.Hosts.LostDisks.Select(lost => lost.Disk.Id)];
        foreach (var host in analysis.Services.Hosts.Unhealthy.Where(host => host.IsBlobnode))
        {
            var state = GetState(host);
            if (state != UnitState.Writable)
            {
                _hosts[host.Url] = state;
            }

            var lost = state == UnitState.Lost ? snapshot.HostChunks?.GetDisks(host.Url) ?? [] : host.LostDisks;
            foreach (var disk in lost)
            {
                AddLost(disk.Id, host.Idc);
            }
        }

        foreach (var (disk, health) in analysis.Health.Unhealthy)
        {
            if (health is DiskHealth.Failed or DiskHealth.Hung)
            {
                AddLost(disk.Id, disk.Idc);
            }
            else if (analysis.Health.GetDamage(disk) is { } damage && DiskHealthRules.IsWidespread(damage))
            {
                // Clients still write to a corrupt disk, but a repair cannot rely on its shards.
                _unavailable.TryAdd(disk.Id, new(disk.Idc, damage.Volumes));
            }
            if (health == DiskHealth.Suspect)
            {
                _disks.TryAdd(disk.Id, UnitState.Doubtful);
            }
        }

        foreach (var (disk, state, since) in snapshot.Disks.All)
        {
            _disks.TryAdd(disk.Id, state == DiskState.Dropping ? UnitState.ReadOnly : UnitState.Lost);
            var hasUnitsLeftBehind =
                state != DiskState.Dropping
                && snapshot.Disks.Progress.GetValueOrDefault(disk.Id) is { Left: > 0 } units
                && units.ReadAt >= since;
            if (state is DiskState.Broken or DiskState.Repairing || hasUnitsLeftBehind)
            {
                AddLost(disk.Id, disk.Idc);
            }
            else if (state != DiskState.Dropping)
            {
                _unavailable.Remove(disk.Id);
            }
        }

        foreach (var held in analysis.Health.Unidentified)
        {
            foreach (var disk in held.Candidates.Where(disk => _disks.GetValueOrDefault(disk.Id) != UnitState.Lost))
            {
                _unavailable[disk.Id] = new(disk.Idc, [], (held.Host, held.Count));
            }
        }
        UnknownReason = FindDoubt(analysis);
        IsCertain = UnknownReason is null && !analysis.IsExpiryInDoubt;

        void AddLost(ulong disk, string idc) => (_disks[disk], _unavailable[disk]) = (UnitState.Lost, new(idc, []));
    }

    /// <summary>The disks with lost units, by id. Omits repaired and dropped disks that are empty.</summary>
    public IReadOnlyDictionary<ulong, UnavailableDisk> Unavailable => _unavailable;

    /// <summary>The reason why the set of unavailable disks may be incomplete; null if it is complete.</summary>
    public Message? UnknownReason { get; }

    /// <summary>Whether a guard may rely on this map. After a member fault, an expired disk can be missing.</summary>
    public bool IsCertain { get; }

    public bool AreAllHealthy => _hosts.Count + _disks.Count + _readOnly.Count + _unavailable.Count == 0;

    /// <summary>Whether a volume cannot rely on its unit on a disk. Risk, simulated removals and guards all ask
    /// this.</summary>
    public bool IsLost(ulong disk, ulong volume) =>
        _unavailable.GetValueOrDefault(disk)?.Volumes is { } volumes
        && (volumes.IsEmpty || volumes.Contains((uint)volume));

    /// <summary>Whether the disk's blobnode answered its last probe, and had the disk loaded.</summary>
    public bool IsLoaded(ulong disk) => _probed.LoadedDisks.Contains(disk);

    public UnitState GetState(ulong disk, string host)
    {
        var own = _disks.GetValueOrDefault(disk, _readOnly.Contains(disk) ? UnitState.ReadOnly : UnitState.Writable);
        return _hosts.TryGetValue(host, out var shared) && shared > own ? shared : own;
    }

    /// <summary>Whether the disk is missing from its blobnode, or the blobnode may be out of service.</summary>
    public bool IsOffline(DiskReading disk) => _hosts.ContainsKey(disk.Host) || _unloaded.Contains(disk.Id);

    private static UnitState GetState(HostState host) =>
        host switch
        {
            // Clients still read from a blobnode whose heartbeats do not arrive.
            { Liveness: Liveness.Disconnected or Liveness.Unknown } => UnitState.Doubtful,
            // While the heartbeat is live, the host may be unreachable only for the exporter.
            { Liveness: Liveness.HostDown or Liveness.Starting, ExpiredSince: null } => UnitState.Doubtful,
            { Liveness.IsUnavailable: true } or { Liveness: Liveness.Retired } => UnitState.Lost,
            _ => UnitState.Writable,
        };

    private static Message? FindDoubt(DiskAnalysis analysis)
    {
        var (snapshot, hosts) = (analysis.Snapshot, analysis.Services.Hosts);
        var failed = hosts.GetUnavailable(ServiceRecord.Blobnode).ToList();
        if (
            analysis.Statistics?.Blobnodes is not { } statistics
            || !snapshot.Disks.IsWhole(DiskState.Broken)
            || !snapshot.Disks.IsWhole(DiskState.Repairing)
            || analysis.Health.Unidentified.Any(held => held.Candidates.IsEmpty)
            || failed.Exists(host => snapshot.HostChunks?.Knows(host.Idc) is not true)
        )
        {
            return Messages.DisksNotListed;
        }

        if (hosts.IsAnyUnknown(ServiceRecord.Blobnode))
        {
            return Messages.HostStatesUnknown;
        }

        return statistics.Idcs.Any(idc => analysis.CountExpired(ServiceRecord.Blobnode, idc) > CountExplained(idc.Idc))
            ? Messages.ExpiredDisksUnknown
            : null;

        int CountExplained(string idc) =>
            failed.Where(host => host.Idc == idc).Sum(host => snapshot.HostChunks!.GetDisks(host.Url).Length)
            + hosts.LostDisks.Count(lost => lost.Host.Idc == idc);
    }
}
