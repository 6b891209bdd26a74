namespace ClustermgrExporter.Commands.Status;

/// <summary>One scan of all volumes of a cluster, on demand.</summary>
/// <param name="progress">Receives a line now and then; null for none.</param>
internal sealed class StatusScan(ClusterCollector collector, Removal removal, Action<string>? progress)
{
    private const int BatchesPerLine = 50;

    private static readonly TimeSpan BatchTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Hosts without their scheme, and disks as "disk 7".</summary>
    private readonly HashSet<string> _registered = new(StringComparer.OrdinalIgnoreCase);

    private long _seen;

    /// <summary>Null when no removal is simulated, or the scan did not end.</summary>
    public RemovalImpact? Impact { get; private set; }

    /// <summary>Null when the scan did not end.</summary>
    public VolumeScan? Scan { get; private set; }

    /// <summary>True when a removal was to be simulated and its effect is unknown.</summary>
    public bool IsInconclusive => !removal.IsEmpty && (Impact is null || Notes.Count > 0);

    /// <summary>What explains the result, as sentences.</summary>
    public List<string> Remarks { get; } = [];

    /// <summary>What went wrong, as sentences.</summary>
    public List<string> Notes { get; } = [];

    public async Task RunAsync(CancellationToken ct)
    {
        var impact = await CreateImpactAsync(ct);
        // A long scan outlasts these figures.
        var before = collector.State.Analysis;
        if (!await ScanVolumesAsync(impact, ct) || removal.IsEmpty)
        {
            return;
        }
        Impact = impact;
        foreach (var (idc, hosts) in impact.StopWritesWithoutSpareHosts(before, Scan!))
        {
            Remarks.Add(
                $"{idc} would keep {hosts} live hosts, and a stripe needs "
                    + $"{before.Snapshot.WidestCodeMode!.HostsPerIdc}: with host_aware, all writes stop"
            );
        }
        if (
            before.Snapshot is { HostChunks: null } or { WidestCodeMode: null }
            && !(removal.Hosts.IsEmpty && removal.Idcs.IsEmpty)
        )
        {
            Notes.Add(
                "whether enough hosts would remain for writes is not known: the disks or code modes cannot be read"
            );
        }
        foreach (var unseen in impact.Unmatched)
        {
            if (_registered.Contains(unseen))
            {
                Remarks.Add($"no unit of any volume is on {unseen}");
            }
            else
            {
                Notes.Add($"no unit of any volume is on {unseen}, and it is not registered: is it misspelled?");
            }
        }
        if (impact.UnknownCodeMode > 0)
        {
            Notes.Add($"{impact.UnknownCodeMode} volumes have an unknown code mode: what they survive is not known");
        }
    }

    /// <summary>Finds out which hosts and disks the removal means.</summary>
    private async Task<RemovalImpact> CreateImpactAsync(CancellationToken ct)
    {
        IReadOnlyList<string> hosts = [];
        var blobnodes = removal.IsEmpty ? null : await collector.Services.ListBlobnodesAsync(ct);
        var snapshot = collector.State.Snapshot;
        _registered.UnionWith(blobnodes?.SelectMany(idc => idc).Select(RemovalImpact.NormalizeHost) ?? []);
        _registered.UnionWith(
            snapshot
                .Disks.Disks.Select(disk => disk.Disk.Id)
                .Concat(snapshot.HostChunks?.Hosts.Values.SelectMany(host => host.Listed).Select(disk => disk.Id) ?? [])
                .Select(disk => $"disk {disk}")
        );
        if (!removal.Idcs.IsEmpty)
        {
            hosts = [.. removal.Idcs.SelectMany(idc => blobnodes?[idc] ?? [])];
            if (hosts.Count == 0)
            {
                Notes.Add($"no blobnode is registered in {string.Join(", ", removal.Idcs)}, or none can be listed");
            }
        }
        string[] gone = [.. removal.Hosts.SelectMany(FindBlobnodes), .. hosts];
        return new(
            gone,
            removal.Disks,
            [
                .. snapshot.Disks.Disks.Select(disk => disk.Disk.Id),
                // Disks are often read-only before maintenance; their units cannot be written already.
                .. await collector.NormalDisks.ListReadonlyDisksAsync(gone, ct),
            ],
            snapshot.Hosts.UnusableBlobnodes
        );

        IEnumerable<string> FindBlobnodes(string asked) =>
            (blobnodes ?? Enumerable.Empty<IGrouping<string, string>>())
                .SelectMany(idc => idc)
                .Where(host => RemovalImpact.IsHost(host, asked))
                .DefaultIfEmpty(asked);
    }

    /// <returns>Whether the scan came to its end; if not, <see cref="Notes"/> says why.</returns>
    private async Task<bool> ScanVolumesAsync(RemovalImpact impact, CancellationToken ct)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(ct);
        timeout.CancelAfter(BatchTimeout);
        try
        {
            Scan = await collector
                .Volumes.CreateScanner(units: !removal.IsEmpty, ScanShare.Patient)
                .ScanAsync(
                    (batch, sofar) =>
                    {
                        timeout.CancelAfter(BatchTimeout);
                        impact.Add(batch);
                        ReportProgress(batch, sofar);
                    },
                    timeout.Token
                );
            if (Scan is null)
            {
                Notes.Add("the list of volumes does not end");
            }
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            Notes.Add(
                $"the volumes are not known: no answer within {BatchTimeout.TotalSeconds} s, after {_seen} volumes"
            );
        }
        return Scan is not null;
    }

    private void ReportProgress(VolumeBatch batch, VolumeScan scan)
    {
        _seen += batch.Volumes.Length;
        if (scan.Batches % BatchesPerLine != 0)
        {
            return;
        }
        var snapshot = collector.State.Snapshot;
        var total = collector.State.Analysis.Leader?.Reading?.Volumes?.Total;
        progress?.Invoke($"{snapshot.Cluster}: {_seen}{(total is { } all ? $" of {all}" : "")} volumes scanned");
    }
}
