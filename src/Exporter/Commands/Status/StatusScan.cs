using Clustermgr.Admin.Disks;
using Clustermgr.Analysis;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Volumes;

namespace ClustermgrExporter.Commands.Status;

/// <summary>Scans the volumes of a cluster on demand: all volumes, or only those that a simulated removal
/// affects.</summary>
internal sealed class StatusScan(ClusterCollector collector, Removal removal, Action<string>? progress)
{
    private const int BatchesPerLine = 50;

    private static readonly TimeSpan BatchTimeout = TimeSpan.FromSeconds(30);

    /// <summary>The hosts (without scheme) and disks (as "disk 7") that clustermgr knows, used to detect misspelled
    /// names.</summary>
    private readonly HashSet<string> _registered = new(StringComparer.OrdinalIgnoreCase);

    private long _seen;

    public bool ScansAll { get; init; }

    /// <summary>The impact of the removal; null if none is simulated or the scan did not finish.</summary>
    public RemovalImpact? Impact { get; private set; }

    /// <summary>The result of the full volume scan; null if none was needed or it did not finish.</summary>
    public VolumeScan? Scan { get; private set; }

    /// <summary>True if a removal was requested but its impact could not be determined.</summary>
    public bool IsInconclusive => !removal.IsEmpty && (Impact is null || Notes.Count > 0);

    /// <summary>Informational sentences that explain the result.</summary>
    public List<string> Remarks { get; } = [];

    /// <summary>Sentences about problems. Any note makes the impact of a removal inconclusive.</summary>
    public List<string> Notes { get; } = [];

    public async Task RunAsync(CancellationToken ct)
    {
        // Capture the analysis first: its data would be stale after a long scan.
        var before = collector.State.Analysis;
        var (impact, leaving) = CreateImpact(before);
        var lacking = removal.IsEmpty ? [] : impact.FindShortIdcs();
        if (
            !ScansAll
            && lacking.Count == 0
            && AffectedVolumes.Choose(before.Storage, leaving, collector.Units) is { } affected
        )
        {
            if (!await affected.ReadAsync(collector, impact.Add, ct))
            {
                Notes.Add("the volumes are not known: the units of a disk cannot be listed");
                return;
            }
        }
        else if (!await ScanVolumesAsync(impact, ct) || removal.IsEmpty)
        {
            return;
        }
        impact.Finish();
        Impact = impact;
        DescribeProcesses(impact);
        foreach (var (idc, hosts) in lacking)
        {
            impact.StopWrites(Scan!);

            Remarks.Add(
                $"{idc} would keep {hosts} live hosts, and a stripe needs "
                    + $"{before.Snapshot.WidestCodeMode!.HostsPerIdc}: with host_aware, all writes stop"
            );
        }
        if (before.Snapshot is { HostChunks: null } or { WidestCodeMode: null } && removal.HasHosts)
        {
            Notes.Add(
                "whether enough hosts would remain for writes is not known: the disks or code modes cannot be read"
            );
        }
        Notes.AddRange(
            from source in before.Snapshot.Reads.Unread
            select $"what the removal would cost is not fully known: {source.Text}"
        );
        if (CountUnprobed(before.Services) is > 0 and var unprobed)
        {
            Notes.Add($"{Pluralizer.Count(unprobed, "blobnode")} could not be probed in time; raise the timeout");
        }
        else if (before.Services.CountUnreachedBlobnodes() is > 0 and var unreached)
        {
            Remarks.Add(
                $"this trusts the heartbeats of {Pluralizer.Count(unreached, "blobnode")} that no probe has reached"
            );
        }
        foreach (var unmatched in impact.Unmatched)
        {
            if (_registered.Contains(unmatched))
            {
                Remarks.Add($"no unit of any volume is on {unmatched}");
            }
            else
            {
                Notes.Add($"no unit of any volume is on {unmatched}, and it is not registered: is it misspelled?");
            }
        }
        if (impact.UnknownCodeMode > 0)
        {
            Notes.Add($"{impact.UnknownCodeMode} volumes have an unknown code mode: their fault tolerance is unknown");
        }
    }

    /// <param name="total">The volume count before the scan. New volumes can make the scanned count exceed it.</param>
    public static string DescribeProgress(long seen, long? total) =>
        $"{seen}{(total is { } all ? $" of {Math.Max(all, seen)}" : "")} volumes scanned";

    private void DescribeProcesses(RemovalImpact impact)
    {
        Notes.AddRange(impact.CoLocated.Select(process => process.Doubt).OfType<string>().Distinct());
        Remarks.AddRange(
            from process in impact.CoLocated
            let verb = impact.Machines.NamesProcess(process.Name) ? "would stop" : "runs there too"
            select $"{process.Kind} {process.Name} {verb}"
                + (process.Doubt is null ? $": {process.Cost ?? "others would take over"}" : "")
        );
        if (impact.CoLocated.Any(process => process.Kind == CoLocated.Member))
        {
            Remarks.Add(
                "powering off a member's machine can page, although stopping its process for under ten minutes does not"
            );
        }
    }

    /// <summary>Resolves the hosts, racks and IDCs of the removal to blobnodes and disk ids.</summary>
    private (RemovalImpact Impact, HashSet<ulong> Disks) CreateImpact(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var blobnodes = snapshot.Hosts.All.Where(host => host.IsBlobnode).ToList();
        var normal = snapshot.HostChunks?.Hosts.Values.ToList() ?? [];
        var disks = normal
            .SelectMany(host => host.Listed, (host, disk) => (disk.Id, host.Host))
            .Concat(snapshot.Disks.All.Select(record => (record.Disk.Id, record.Disk.Host)))
            .ToList();
        _registered.UnionWith(blobnodes.Select(host => RemovalImpact.NormalizeHost(host.Url)));
        _registered.UnionWith(
            snapshot
                .Hosts.All.Select(host => host.Name)
                .Concat(snapshot.Members.Select(member => member.Address))
                .Concat(snapshot.Access.All.Select(access => access.Name))
                .Select(address => address[..Math.Max(0, address.LastIndexOf(':'))])
        );
        _registered.UnionWith(disks.Select(disk => $"disk {disk.Id}"));
        List<string> removedHosts =
        [
            .. removal.Hosts.SelectMany(FindHost),
            .. removal.Idcs.SelectMany(FindIdc),
            .. removal.Racks.SelectMany(FindRack),
        ];
        var names = removedHosts.Select(RemovalImpact.NormalizeHost).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return (
            new(analysis.Volumes, removedHosts, removal.Disks),
            [
                .. removal.Disks,
                .. disks.Where(disk => names.Contains(RemovalImpact.NormalizeHost(disk.Host))).Select(disk => disk.Id),
            ]
        );

        IEnumerable<string> FindHost(string name) =>
            blobnodes.Select(host => host.Url).Where(url => RemovalImpact.IsHost(url, name)).DefaultIfEmpty(name);

        IEnumerable<string> FindIdc(string idc) =>
            Require(idc, [.. blobnodes.Where(host => host.Idc == idc).Select(host => host.Url)]);

        IEnumerable<string> FindRack(string rack)
        {
            var hosts = normal.FindAll(host => rack == host.Rack || rack == $"{host.Idc}/{host.Rack}");
            if (hosts.Select(host => $"{host.Idc}/{host.Rack}").Distinct().Order().ToList() is { Count: > 1 } racks)
            {
                Notes.Add(
                    $"several IDCs have a rack {rack}, and all were counted; name one: {string.Join(", ", racks)}"
                );
            }
            return Require($"rack {rack}", [.. hosts.Select(host => host.Host)]);
        }

        List<string> Require(string place, List<string> hosts)
        {
            if (hosts.Count == 0)
            {
                Notes.Add($"no blobnode is registered in {place}, or none can be listed");
            }
            return hosts;
        }
    }

    /// <summary>A live heartbeat stands in for a probe only where probes reach no blobnode, as behind a
    /// firewall.</summary>
    private static int CountUnprobed(HostAnalysis services) =>
        services.Snapshot.Hosts.All.Count(host =>
            host is { IsBlobnode: true, ExpiredSince: null, Probes.Verdict: null }
            && services.IsVerified(host)
            && MemberUrl.ParseAddress(host.Url).Result is not null
        );

    /// <summary>Returns whether the scan finished. If not, the reason is added to <see cref="Notes"/>.</summary>
    private async Task<bool> ScanVolumesAsync(RemovalImpact impact, CancellationToken ct)
    {
        using var timeout = collector.Clock.CreateDeadline(BatchTimeout);
        using var caller = ct.Register(timeout.Cancel);
        var scanner = collector.Volumes.CreateScanner(units: !removal.IsEmpty, ScanShare.Interactive);
        scanner.MaxRejections = collector.State.Snapshot.Members.Length;
        try
        {
            Scan = await scanner.ScanAsync(
                (batch, sofar) =>
                {
                    timeout.CancelAfter(BatchTimeout);
                    impact.Add(batch);
                    _seen += batch.Volumes.Length;
                    if (sofar.Batches % BatchesPerLine == 0)
                    {
                        var total = collector.State.Analysis.Raft.Leader?.Reading?.Volumes?.Total;
                        progress?.Invoke($"{collector.State.Snapshot.Cluster}: {DescribeProgress(_seen, total)}");
                    }
                },
                timeout.Token
            );
            if (Scan is null)
            {
                Notes.Add(
                    scanner.Failure is { } rejection
                        ? $"the volumes are not known: their list was rejected: {rejection}"
                        : "the list of volumes does not end"
                );
            }
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            var reason = scanner.Failure ?? $"no answer within {BatchTimeout.TotalSeconds} s";
            Notes.Add($"the volumes are not known: {reason}, after {_seen} volumes");
        }
        return Scan is not null;
    }
}
