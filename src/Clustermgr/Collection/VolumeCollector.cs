using Clustermgr.Client;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Collection;

/// <summary>Lists volumes: all of them for the scan, or enough to know whether any can be allocated.</summary>
public sealed class VolumeCollector(ClusterCollector cluster)
{
    /// <summary>The newest 10,000 volumes. Older volumes rarely have free space, so they are read slowly, and only
    /// while clients may have no volume to write to.</summary>
    private const int RecentBatches = 50;

    private static readonly TimeSpan MaxWaitForProbes = TimeSpan.FromMinutes(1);

    /// <summary>The first scan waits for the code modes, and until each blobnode was probed. Before that, it would
    /// count the units that are being compacted as missing, and its result would stay for a whole interval.</summary>
    private bool IsTooEarly =>
        cluster.State.Snapshot is { VolumeScan: null, Hosts: var hosts } snapshot
        && (
            !snapshot.Reads.WasAttempted(Endpoint.Services)
            || (
                cluster.Probes is not null
                && (
                    !hosts.ListedAt.ContainsKey(ServiceRecord.Blobnode)
                    || hosts.All.Any(host => host is { IsBlobnode: true, Probes.Last: null })
                )
            )
        );

    /// <summary>Scans all volumes into the snapshot. Returns false if the scan was aborted.</summary>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        var deadline = cluster.Clock.Now + MaxWaitForProbes;
        while (IsTooEarly && cluster.Clock.Now < deadline)
        {
            await cluster.Clock.DelayAsync(TimeSpan.FromSeconds(1), ct);
        }
        var scanner = CreateScanner(units: false, ScanShare.Background);
        if (await scanner.ScanAsync(null, ct) is not { } scan)
        {
            return false;
        }
        cluster.State.Apply(before => before with { At = scan.At, VolumeScan = scan });
        return true;
    }

    /// <summary>Searches for writable volumes, newest first, when the counts in /stat are inconclusive. Returns false
    /// if a request failed.</summary>
    public async Task<bool> CollectStockAsync(CancellationToken ct)
    {
        var modes = cluster.State.Snapshot.CodeModes.Known;
        if (!VolumeStock.IsNeeded(cluster.State.Snapshot) || modes.IsEmpty)
        {
            if (cluster.State.Snapshot.VolumeStock is not null)
            {
                cluster.State.Apply(before => before with { VolumeStock = null });
            }
            return true;
        }
        var statistics = cluster.State.Snapshot.RecentStatistics;
        var stock = VolumeStock.Create(cluster.Clock.Now) with { WasNoneLeft = VolumeStock.IsNoneLeft(statistics) };
        var round = new ReadRound(cluster, Endpoint.Volumes);
        // Volume IDs start at 1 and volumes are never deleted, so the total is also the highest ID.
        var last = (ulong)Math.Max(0, statistics?.Volumes?.Total ?? 0);
        for (var batches = 1; ; batches++)
        {
            var from = last - Math.Min(last, ClustermgrClient.BatchSize);
            var answer = await round.AskAsync(client => client.ListVolumesAsync(from, units: false, ct));
            if (answer is not { Value: { } batch, Took: var took })
            {
                return false;
            }
            stock = stock.Add(batch, cluster.State.Snapshot.CodeModes, cluster.Clock.Now) with { IsWhole = from == 0 };
            var isOld = batches >= RecentBatches;
            if (
                stock.IsWhole
                || modes.All(mode => stock.Allocatable.Contains(mode.Number))
                || (isOld && !IsStillNeeded())
            )
            {
                break;
            }
            if (batches == RecentBatches && cluster.State.Snapshot.VolumeStock is not { IsWhole: true })
            {
                cluster.State.Apply(before => before with { VolumeStock = stock });
            }
            last = from;
            await cluster.Clock.DelayAsync(
                ScanShare.GetPause(took, isOld ? ScanShare.Background : ScanShare.Interactive),
                ct
            );
        }

        cluster.State.Apply(before => before with { VolumeStock = stock });
        return true;

        // Stop if volumes were created during the search: the next search will start with them.
        bool IsStillNeeded() =>
            stock.IsUndecided(cluster.State.Snapshot.CodeModes)
            && cluster.State.Snapshot.RecentStatistics is var now
            && now?.Volumes?.Total == statistics?.Volumes?.Total
            && !stock.IsOutdated(now);
    }

    /// <param name="units">True to read the units of healthy volumes even while all disks are writable.</param>
    /// <param name="share">One of <see cref="ScanShare"/>.</param>
    public ListScanner<VolumeBatch, VolumeScan> CreateScanner(
        bool units,
        double share,
        int maxFailures = int.MaxValue
    ) =>
        new(
            async (member, marker, ct) =>
            {
                // While a member blocks heartbeats, health scores count working disks as lost, so read the units
                // instead.
                var analysis = cluster.State.Analysis;
                var isDistorted =
                    share == ScanShare.Background && analysis.Raft.AreHeartbeatsUnreliable(cluster.Clock.Now);
                var needsUnits = units || isDistorted || !analysis.Storage.DiskMap.AreAllHealthy;
                var answer = await cluster.AskAsync(member, Endpoint.Volumes, client =>
                    client.ListVolumesAsync(marker, needsUnits, ct)
                );
                if (answer.Value is not { } batch)
                {
                    return answer;
                }

                var volumes = batch
                    .Volumes.Select(volume => volume.Locate(analysis.Snapshot.LastHostChunks))
                    .Select(volume =>
                        volume with
                        {
                            Damage = analysis.Volumes.Evaluate(volume, trustsScore: !isDistorted),
                        }
                    );
                return answer with { Value = batch with { Volumes = [.. volumes] } };
            },
            at => new VolumeScan(at, at),
            cluster.State,
            cluster.Clock,
            share
        )
        {
            MaxFailures = maxFailures,
        };
}
