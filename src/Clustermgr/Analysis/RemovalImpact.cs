namespace Clustermgr.Analysis;

/// <summary>The hosts, disks, racks and IDCs whose removal is simulated.</summary>
/// <param name="Hosts">URLs of blobnodes.</param>
public sealed record Removal(ImmutableArray<string> Hosts, ImmutableArray<ulong> Disks, ImmutableArray<string> Idcs)
{
    public static readonly Removal Nothing = new([], [], []);

    /// <summary>RACK or IDC/RACK.</summary>
    public ImmutableArray<string> Racks { get; init; } = [];

    public bool HasHosts => !(Hosts.IsEmpty && Idcs.IsEmpty && Racks.IsEmpty);

    public bool IsEmpty => !HasHosts && Disks.IsEmpty;
}

/// <summary>The effect of a removal on the volumes of one code mode.</summary>
/// <param name="Affected">Volumes that have a unit on a removed host or disk.</param>
/// <param name="NothingLeft">Affected volumes that could lose no further unit.</param>
/// <param name="DataLost">Affected volumes whose data would be lost.</param>
/// <param name="WritesStop">Affected volumes that accept writes now and would not any more.</param>
public sealed record CodeModeImpact(string CodeMode, long Affected, long NothingLeft, long DataLost, long WritesStop);

/// <summary>
/// Computes which volumes would lose data or writes if hosts or disks were removed, as before maintenance. A unit that
/// cannot be written already is not counted twice, if its disk is known not to be normal, or its host to be silent.
/// </summary>
/// <param name="hosts">URLs of blobnodes.</param>
/// <param name="notNormal">Ids of disks whose units are missing already.</param>
/// <param name="silent">URLs of blobnodes whose units are missing already.</param>
public sealed class RemovalImpact(
    IEnumerable<string> hosts,
    IEnumerable<ulong> disks,
    IEnumerable<ulong> notNormal,
    IReadOnlySet<string> silent
)
{
    private const int MaxWorst = 20;

    private readonly HashSet<string> _hosts = new(hosts.Select(NormalizeHost), StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<ulong> _disks = [.. disks];
    private readonly HashSet<ulong> _notNormal = [.. notNormal];
    private readonly HashSet<string> _seenHosts = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<ulong> _seenDisks = [];
    private readonly Dictionary<int, CodeModeImpact> _modes = [];
    private readonly List<(VolumeRow Volume, int Missing)> _worst = [];
    private long _halfLost;

    /// <summary>The effects by code mode. An unknown code mode is named by its number, and only its affected volumes
    /// are counted.</summary>
    public IEnumerable<CodeModeImpact> Modes => _modes.OrderBy(mode => mode.Key).Select(mode => mode.Value);

    /// <summary>Volumes that would be lost or have nothing left, with the units that would be missing: at most 20, the
    /// worst first.</summary>
    public IReadOnlyList<(VolumeRow Volume, int Missing)> Worst => [.. _worst.OrderBy(GetUnitsLeft)];

    /// <summary>Removed hosts and disks that hold no unit of any volume.</summary>
    public IEnumerable<string> Unmatched =>
        [
            .. _hosts.Except(_seenHosts, StringComparer.OrdinalIgnoreCase),
            .. _disks.Except(_seenDisks).Select(disk => $"disk {disk}"),
        ];

    /// <summary>Affected volumes of a code mode that is unknown here.</summary>
    public long UnknownCodeMode =>
        _modes
            .Where(mode => mode.Key != CodeMode.Unread && CodeMode.Find(mode.Key) is null)
            .Sum(mode => mode.Value.Affected);

    /// <summary>True when data would be lost, writes would stop, or the risk would page.</summary>
    public bool IsHarmful => _halfLost > 0 || _modes.Values.Any(mode => mode.DataLost > 0 || mode.WritesStop > 0);

    /// <summary>"3 volumes would lose data and 5 volumes would accept no writes".</summary>
    public string Describe()
    {
        var lost = _modes.Values.Sum(mode => mode.DataLost);
        var stopped = _modes.Values.Sum(mode => mode.WritesStop);
        string[] harms =
        [
            lost > 0 ? $"{Pluralizer.Count(lost, "volume")} would lose data" : "",
            stopped > 0 ? $"{Pluralizer.Count(stopped, "volume")} would accept no writes" : "",
            lost + stopped == 0 ? $"{Pluralizer.Count(_halfLost, "volume")} would lack half of their parity" : "",
        ];
        return IsHarmful ? string.Join(" and ", harms.Where(impact => impact.Length > 0))
            : _modes.Values.Sum(mode => mode.Affected) is > 0 and var affected
                ? $"{Pluralizer.Count(affected, "volume")} would lack a unit, and none would lose data or writes"
            : "no volume would lack anything";
    }

    public void Add(VolumeBatch batch)
    {
        foreach (var volume in batch.Volumes)
        {
            Add(volume);
        }
    }

    /// <summary>The IDCs that would keep fewer live hosts than a stripe needs, with these hosts: with host_aware, all
    /// writes stop then.</summary>
    public IReadOnlyList<(string Idc, int Hosts)> FindShortIdcs(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        if (!ClusterFacts.GetSpareHosts(analysis).Any())
        {
            return [];
        }
        var gone = snapshot.HostChunks!.Hosts.Keys.Where(host => _hosts.Contains(NormalizeHost(host)));
        var needed = snapshot.WidestCodeMode!.HostsPerIdc;
        return snapshot
            .HostChunks.GetReserves(snapshot.Hosts.UnusableBlobnodes.Union(gone))
            .Where(idc => idc.Hosts < needed)
            .Select(idc => (idc.Idc, idc.Hosts))
            .ToList();
    }

    /// <summary>Counts all volumes as not writable.</summary>
    public void StopWrites(VolumeScan scan)
    {
        foreach (var volumes in scan.Counts.GroupBy(count => count.Key.CodeMode))
        {
            var known = _modes.GetValueOrDefault(volumes.Key, new(CodeMode.GetName(volumes.Key), 0, 0, 0, 0));
            var writable = volumes.Where(count => CodeMode.Find(volumes.Key)?.WritesLeft(count.Key.Missing) >= 0);
            _modes[volumes.Key] = known with { WritesStop = writable.Sum(count => count.Value) };
        }
    }

    private void Add(VolumeRow volume)
    {
        var gone = 0;
        var here = false;
        var mode = CodeMode.Find(volume.CodeMode);
        foreach (var (index, unit) in volume.Units.Index())
        {
            var host = NormalizeHost(unit.Host);
            if (!_hosts.Contains(host) && !_disks.Contains(unit.DiskId))
            {
                continue;
            }
            here = true;
            _seenHosts.Add(host);
            _seenDisks.Add(unit.DiskId);
            // Local parity, which comes last, helps within its AZ alone: its loss costs neither data nor writes.
            gone +=
                _notNormal.Contains(unit.DiskId) || silent.Contains(unit.Host) || index >= mode?.Data + mode?.Parity
                    ? 0
                    : 1;
        }
        if (!here)
        {
            return;
        }
        var missing = volume.Missing + gone;
        var known = _modes.GetValueOrDefault(volume.CodeMode, new(CodeMode.GetName(volume.CodeMode), 0, 0, 0, 0));
        var left = mode?.DataLeft(missing);
        _halfLost += gone > 0 && mode?.IsHalfLost(missing) is true ? 1 : 0;
        _modes[volume.CodeMode] = known with
        {
            Affected = known.Affected + 1,
            NothingLeft = known.NothingLeft + (left == 0 ? 1 : 0),
            DataLost = known.DataLost + (left < 0 ? 1 : 0),
            WritesStop =
                known.WritesStop + (mode?.WritesLeft(missing) < 0 && mode.WritesLeft(volume.Missing) >= 0 ? 1 : 0),
        };
        if (left <= 0)
        {
            _worst.Add((volume with { Units = [] }, missing));
            if (_worst.Count > MaxWorst)
            {
                _worst.Remove(_worst.MaxBy(GetUnitsLeft));
            }
        }
    }

    private static int GetUnitsLeft((VolumeRow Volume, int Missing) one) =>
        CodeMode.Find(one.Volume.CodeMode)?.DataLeft(one.Missing) ?? int.MaxValue;

    /// <param name="asked">A URL, host:port or the host alone.</param>
    public static bool IsHost(string url, string asked)
    {
        var (address, name) = (NormalizeHost(url), NormalizeHost(asked));
        return address == name || address[..Math.Max(0, address.LastIndexOf(':'))] == name;
    }

    /// <summary>Removes the scheme and a trailing slash.</summary>
    public static string NormalizeHost(string host)
    {
        var at = host.IndexOf("://", StringComparison.Ordinal);
        return (at < 0 ? host : host[(at + 3)..]).TrimEnd('/');
    }
}
