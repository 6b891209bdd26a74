using System.Text.Json.Serialization;
using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Switches;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Analysis.Volumes;

/// <summary>Computes which volumes would lose data or writes if hosts or disks were removed, as before
/// maintenance.</summary>
/// <param name="hosts">URLs of blobnodes.</param>
[JsonConverter(typeof(NeverSerialized))]
public sealed class RemovalImpact(VolumeAnalysis analysis, IEnumerable<string> hosts, IEnumerable<ulong> disks)
{
    private readonly HashSet<string> _hosts = new(hosts.Select(NormalizeHost), StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<ulong> _disks = [.. disks];

    /// <summary>The disks that their blobnodes have not loaded, which clustermgr counts as live for minutes.</summary>
    private readonly HashSet<ulong> _unloaded =
    [
        .. analysis.Snapshot.Hosts.All.SelectMany(host => host.Probes.MissingDisks, (_, disk) => disk.Id),
    ];

    private readonly HashSet<string> _seenHosts = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<ulong> _seenDisks = [];
    private readonly Dictionary<int, CodeModeImpact> _modes = [];

    /// <summary>The disks that hold a unit of a volume with a perfect health score.</summary>
    private readonly HashSet<ulong> _liveDisks = [];

    /// <summary>The affected volumes with a lower score, which wait until all live disks are known.</summary>
    private readonly List<VolumeRow> _lowered = [];

    private long _halfLost;

    /// <summary>The effects by code mode. For an unknown code mode, only the affected volumes are counted.</summary>
    public IEnumerable<CodeModeImpact> Modes => _modes.OrderBy(mode => mode.Key).Select(mode => mode.Value);

    /// <summary>The worst of the volumes that would be lost or have no parity left.</summary>
    public ImmutableArray<DamagedVolume> Worst { get; private set; } = [];

    public SharedMachines Machines => field ??= new(analysis.Storage.Services, _hosts);

    public ImmutableArray<CoLocated> CoLocated => field.IsDefault ? field = Machines.FindStopped() : field;

    /// <summary>Removed hosts and disks that hold no unit of any volume.</summary>
    public IEnumerable<string> Unmatched =>
        [
            .. _hosts.Except(_seenHosts, StringComparer.OrdinalIgnoreCase).Where(name => !Machines.NamesProcess(name)),
            .. _disks.Except(_seenDisks).Select(disk => $"disk {disk}"),
        ];

    public long UnknownCodeMode =>
        _modes
            .Where(mode => mode.Key != CodeMode.Unread && analysis.Snapshot.CodeModes.FindMode(mode.Key) is null)
            .Sum(mode => mode.Value.Affected);

    /// <summary>Whether a disk is taken out while only heartbeats say that a scheduler would repair it.</summary>
    public bool TrustsSchedulers => NeedsRepair && IsLeadingSchedulerUnknown;

    private bool NeedsRepair => _seenDisks.Overlaps(_disks);

    private bool IsLeadingSchedulerUnknown => analysis.Snapshot.Scheduler.LeaderAnswers is null;

    /// <summary>True when data would be lost, writes would stop, or an alert would page.</summary>
    public bool IsHarmful => DescribeImpacts().Any();

    /// <summary>Example: "3 volumes would lose data and 5 volumes would accept no writes".</summary>
    public string Describe() =>
        _modes.Values.Sum(mode => mode.Affected) switch
        {
            _ when IsHarmful => string.Join(" and ", DescribeImpacts()),
            0 => "no volume would be affected",
            var affected =>
                $"{Pluralizer.Count(affected, "volume")} would lack a unit, and none would lose data or writes",
        };

    public void Add(VolumeBatch batch)
    {
        foreach (var volume in batch.Volumes)
        {
            if (volume.Missing == 0)
            {
                _liveDisks.UnionWith(volume.Units.Select(unit => unit.DiskId));
                Add(volume);
            }
            else if (volume.Units.Any(IsRemoved))
            {
                _lowered.Add(volume);
            }
        }
    }

    /// <summary>Ends the calculation, after the last batch. A disk that has expired lowers the score of all its
    /// volumes, and a compaction only that of one. So a score cannot count more units than lie on disks that are not
    /// known to be live.</summary>
    public void Finish()
    {
        foreach (var volume in _lowered)
        {
            var live = volume.Units.Count(unit => _liveDisks.Contains(unit.DiskId));
            Add(volume with { Missing = Math.Min(volume.Missing, volume.Units.Length - live) });
        }
    }

    /// <summary>The IDCs that would keep fewer live hosts than a stripe needs, with their remaining host count. With
    /// host_aware, any such IDC stops all writes.</summary>
    public IReadOnlyList<(string Idc, int Hosts)> FindShortIdcs()
    {
        var snapshot = analysis.Snapshot;
        if (snapshot is not { HostChunks: { } chunks, WidestCodeMode: { HostsPerIdc: var needed, Azs: var idcs } })
        {
            return [];
        }
        // A host that fails probes may still count for clustermgr, which then reports writable space.
        var mayBeHostAware =
            DiskFacts.GetSpareHosts(analysis.Storage).Any()
            || chunks.GetReserves([]).Count(idc => idc.Hosts >= needed) == idcs;
        if (!mayBeHostAware)
        {
            return [];
        }
        var removed = chunks.Hosts.Keys.Where(Removes);
        return chunks
            .GetReserves(analysis.Storage.Services.Hosts.UnusableBlobnodes.Union(removed))
            .Where(idc => idc.Hosts < needed)
            .Select(idc => (idc.Idc, idc.Hosts))
            .ToList();
    }

    /// <summary>Records that the removal would stop writes to every volume that is writable now.</summary>
    public void StopWrites(VolumeScan scan)
    {
        foreach (var volumes in scan.Counts.GroupBy(count => count.Key.CodeMode))
        {
            var known = _modes.GetValueOrDefault(volumes.Key, new(volumes.First().Key.ModeName, 0, 0, 0, 0));
            var writable = volumes.Where(count => count.Key.WritesLeft >= 0);
            _modes[volumes.Key] = known with { WritesStop = writable.Sum(count => count.Value) };
        }
    }

    private void Add(VolumeRow volume)
    {
        if (volume.Units.RemoveAll(unit => !IsRemoved(unit)) is not { IsEmpty: false } removed)
        {
            return;
        }

        _seenHosts.UnionWith(removed.Select(unit => NormalizeHost(unit.Host)));
        _seenDisks.UnionWith(removed.Select(unit => unit.DiskId));
        var before = analysis.Evaluate(volume, unit => _unloaded.Contains(unit.DiskId));
        var after = analysis.Evaluate(volume, unit => _unloaded.Contains(unit.DiskId) || IsRemoved(unit));
        var known = _modes.GetValueOrDefault(volume.CodeMode, new(after.ModeName, 0, 0, 0, 0));
        _halfLost += after.Lost > before.Lost && after.Mode?.IsHalfLost(after.Lost) is true ? 1 : 0;
        var stopsWrites =
            before.WritesLeft >= 0
            && analysis.Snapshot.Access.ApplyPutQuorums(after.Mode!).WritesLeft(after.Unwritable) < 0;
        _modes[volume.CodeMode] = known with
        {
            Affected = known.Affected + 1,
            NothingLeft = known.NothingLeft + (after.DataLeft == 0 ? 1 : 0),
            DataLost = known.DataLost + (after.DataLeft < 0 ? 1 : 0),
            WritesStop = known.WritesStop + (stopsWrites ? 1 : 0),
        };
        if (after.DataLeft <= 0)
        {
            Worst = DamagedVolume.TakeWorst(Worst.Add(new(volume.Id, after)));
        }
    }

    /// <summary>Describes each harm, the worst first.</summary>
    public IEnumerable<string> DescribeImpacts()
    {
        var (lost, stopped) = (_modes.Values.Sum(mode => mode.DataLost), _modes.Values.Sum(mode => mode.WritesStop));
        var costs = CoLocated.ToLookup(process => process.Kind == Volumes.CoLocated.Member, process => process.Cost);
        string?[] impacts =
        [
            Count(lost, "would lose data"),
            .. costs[true],
            Count(stopped, "would accept no writes"),
            .. costs[false],
            FindBlockedRepair(),
            Count(
                lost + stopped == 0 ? _halfLost : 0,
                $"would lack half of {(_halfLost == 1 ? "its" : "their")} parity"
            ),
        ];
        return impacts.OfType<string>().Distinct();

        static string? Count(long volumes, string text) =>
            volumes > 0 ? $"{Pluralizer.Count(volumes, "volume")} {text}" : null;
    }

    /// <summary>A disk that is taken out must be repaired, and a repair that cannot begin pages.</summary>
    private string? FindBlockedRepair()
    {
        var snapshot = analysis.Snapshot;
        var full = (
            from host in snapshot.HostChunks?.Hosts.Values ?? []
            where host.Listed.Any(disk => _seenDisks.Contains(disk.Id) && _disks.Contains(disk.Id))
            where analysis.Storage.FindReserve(host.Idc)?.Usable == 0
            select host.Idc
        ).Min(StringComparer.Ordinal);
        var state = snapshot.Switches.First(entry => entry.Key == TaskReading.DiskRepair).State;
        return !NeedsRepair ? null
            : analysis.Storage.Services.IsLeadingSchedulerDown() is true
                ? "no repair would begin while the leading scheduler is down"
            : IsLeadingSchedulerUnknown && analysis.Storage.Services.Hosts.GetUnavailable(ServiceRecord.Scheduler).Any()
                ? "no repair may begin: a scheduler is down, and none says which one leads"
            : state is not (SwitchState.Enabled or SwitchState.Unknown)
                ? "no repair would begin while disk_repair is off"
            : full is not null ? $"no repair would begin while {full} has no free chunk"
            : null;
    }

    public bool Removes(string host) => _hosts.Contains(NormalizeHost(host));

    private bool IsRemoved(VolumeUnit unit) => _disks.Contains(unit.DiskId) || Removes(unit.Host);

    /// <summary>Whether the URL matches a host that the user gave as a URL, host:port, name or address.</summary>
    public static bool IsHost(string url, string host)
    {
        var (address, name) = (NormalizeHost(url), NormalizeHost(host));
        return address == name
            || address[..Math.Max(0, address.LastIndexOf(':'))].Trim('[', ']') == name.Trim('[', ']');
    }

    public static string NormalizeHost(string host)
    {
        var at = host.IndexOf("://", StringComparison.Ordinal);
        return (at < 0 ? host : host[(at + 3)..]).TrimEnd('/');
    }
}
