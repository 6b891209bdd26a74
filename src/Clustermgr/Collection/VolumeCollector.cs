namespace Clustermgr.Collection;

/// <summary>Scans all volumes of a cluster, batch by batch.</summary>
public sealed class VolumeCollector(ClusterCollector cluster)
{
    /// <summary>10,000 volumes. Of older ones hardly any has space left: they are read slowly, and only while
    /// clients may lack a volume.</summary>
    private const int RecentBatches = 50;

    /// <returns>False when the list did not end.</returns>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        var scanner = CreateScanner(units: false, ScanShare.Gentle);
        if (await scanner.ScanAsync(null, ct) is not { } scan)
        {
            return false;
        }
        cluster.State.Apply(before => before with { At = scan.At, VolumeScan = scan });
        return true;
    }

    /// <summary>Looks for volumes that clients can write to, the newest first, while /stat does not tell
    /// enough.</summary>
    /// <returns>False when the list could not be read.</returns>
    public async Task<bool> CollectStockAsync(CancellationToken ct)
    {
        var modes = cluster.State.Snapshot.CodeModes.Known;
        if (!VolumeStock.Matters(cluster.State.Snapshot) || modes.IsEmpty)
        {
            if (cluster.State.Snapshot.VolumeStock is not null)
            {
                cluster.State.Apply(before => before with { VolumeStock = null });
            }
            return true;
        }
        var figures = cluster.State.Snapshot.RecentFigures;
        var stock = VolumeStock.Create(cluster.Clock.Now) with { WasNoneLeft = VolumeStock.IsNoneLeft(figures) };
        var round = new ReadRound();
        // Volumes are numbered from 1, and stay.
        var last = (ulong)Math.Max(0, figures?.Volumes?.Total ?? 0);
        for (var batches = 1; ; batches++)
        {
            var from = last - Math.Min(last, ClustermgrClient.BatchSize);
            var answer = await cluster.AskAsync(
                Endpoint.Volumes,
                round,
                client => client.ListVolumesAsync(from, units: false, ct)
            );
            if (answer is not { Value: { } batch, Took: var took })
            {
                return false;
            }
            stock = stock.Add(batch, cluster.Clock.Now) with { IsWhole = from == 0 };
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
            await cluster.Clock.DelayAsync(ScanShare.GetPause(took, isOld ? ScanShare.Gentle : ScanShare.Patient), ct);
        }

        cluster.State.Apply(before => before with { VolumeStock = stock });
        return true;

        // Volumes that are created meanwhile are found by the next read.
        bool IsStillNeeded() =>
            stock.IsUndecided(cluster.State.Snapshot.CodeModes)
            && cluster.State.Snapshot.RecentFigures is var now
            && now?.Volumes?.Total == figures?.Volumes?.Total
            && !stock.IsOutdated(now);
    }

    /// <param name="units">True to read the units even while all disks are writable.</param>
    /// <param name="share">Share of a member's time that the scan may use, from 0 to 1.</param>
    public ListScanner<VolumeBatch, VolumeScan> CreateScanner(
        bool units,
        double share,
        int maxFailures = int.MaxValue
    ) =>
        new(
            async (member, marker, ct) =>
            {
                // Health scores count the disks of running hosts whose heartbeats a member loses.
                var analysis = cluster.State.Analysis;
                var isDistorted = share == ScanShare.Gentle && analysis.AreHeartbeatsDistorted(cluster.Clock.Now);
                var needsUnits = units || isDistorted || !analysis.DiskMap.AreAllWritable;
                var answer = await cluster.AskAsync<VolumeBatch>(
                    member,
                    Endpoint.Volumes,
                    client => client.ListVolumesAsync(marker, needsUnits, ct),
                    null
                );
                if (!needsUnits || answer.Value is not { } batch)
                {
                    return answer;
                }

                var volumes = batch.Volumes.Select(volume =>
                    volume with
                    {
                        Damage = analysis.Evaluate(volume, trustsScore: !isDistorted),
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
