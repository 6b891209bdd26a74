using Clustermgr.Analysis.Disks;
using Clustermgr.Client;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Collection;

/// <summary>Polls the disks that are not normal, and the progress of their repairs and drops.</summary>
public sealed class DiskCollector(ClusterCollector cluster)
{
    /// <summary>The maximum number of disks whose units are counted per round; each disk costs one request.</summary>
    private const int MaxUnitReads = 32;

    /// <summary>If a disk drop moves no unit for this long, check whether active volumes block it.</summary>
    private static readonly TimeSpan DropPause = TimeSpan.FromMinutes(2);

    /// <summary>Reads the lists of disks that are not normal. Returns true if every list was read.</summary>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        var lists = new Dictionary<DiskState, DiskList>();
        var round = new ReadRound(cluster, Endpoint.Disks);
        var kinds = DiskStates.Listed;
        foreach (var kind in kinds)
        {
            var (outcome, list) = await DiskListReader.ReadAsync(kind, round, (client, from) =>
                client.ListDisksAsync(kind, from, ct)
            );
            if (list is not null)
            {
                lists.Add(kind, list);
            }
            // Without a quorum, the other lists would time out too. An HTTP error affects only this list: the cluster's
            // version may not support it.
            if (
                outcome is not (Outcome.Ok or Outcome.HttpError)
                && cluster.State.Snapshot.LinearizableReadUp is not true
            )
            {
                break;
            }
        }
        cluster.State.Apply(before => before.Apply(lists));
        if (lists.Count == kinds.Length)
        {
            await CollectNewDisksAsync(round, ct);
            await CollectUnitsAsync(round, ct);
            await CollectUnlockingAsync(round, ct);
            await CollectShardnodeDisksAsync(round, ct);
        }
        return lists.Count == kinds.Length;
    }

    /// <summary>Detects replacements of repaired disks early, so that an operator does not pull the new disk by
    /// mistake. The full list of normal disks is read only every five minutes.</summary>
    private async Task CollectNewDisksAsync(ReadRound round, CancellationToken ct)
    {
        var (disks, hosts) = (cluster.State.Snapshot.Disks, cluster.State.Snapshot.HostChunks);
        if (hosts is null || !disks.Replaced.ContainsValue(false))
        {
            return;
        }
        var newest = Math.Max(hosts.NewestDisk, disks.Disks.Max(disk => disk.Disk.Id));
        await round.AskAsync(
            client => client.ListNewDisksAsync(newest, ct),
            (before, batch, _) => before with { Disks = before.Disks.WithReplaced(before.HostChunks, batch.Disks) }
        );
    }

    /// <summary>A repair begins within seconds, and can end before the counts in /stat show the failure.</summary>
    private async Task CollectShardnodeDisksAsync(ReadRound round, CancellationToken ct)
    {
        var snapshot = cluster.State.Snapshot;
        if (
            !snapshot.Members.Any(member => member.Reading?.Shardnodes is { Idcs.IsEmpty: false })
            && snapshot.ShardnodeDisks.All.All(record => record.IsRepaired)
        )
        {
            return;
        }
        List<(DiskReading, DiskState)> listed = [];
        foreach (var state in ShardnodeDisks.States)
        {
            var (_, list) = await DiskListReader.ReadAsync(state, round, (client, from) =>
                client.ListShardnodeDisksAsync(state, from, ct)
            );
            if (list is null)
            {
                return;
            }
            listed.AddRange(list.Rows.Select(disk => (disk, state)));
        }
        cluster.State.Apply(before => before with { ShardnodeDisks = before.ShardnodeDisks.Apply(listed, before.At) });
    }

    private async Task CollectUnlockingAsync(ReadRound round, CancellationToken ct)
    {
        if (cluster.State.Analysis.Raft.Leader?.Reading?.Volumes?.Unlocking > 0)
        {
            await round.AskAsync(
                client => client.ListUnlockingVolumesAsync(ct),
                (before, batch, _) =>
                    before with
                    {
                        UnlockingVolumes =
                        [
                            .. batch.Volumes.Take(Thresholds.MaxUnlockingVolumes).Select(volume => volume.Id),
                        ],
                    }
            );
        }
        else if (!cluster.State.Snapshot.UnlockingVolumes.IsEmpty)
        {
            cluster.State.Apply(before => before with { UnlockingVolumes = [] });
        }
    }

    /// <summary>Counts the units left on disks that are not normal: repairing disks first, then the least recently
    /// read. An empty, retired disk is checked once more after some minutes.</summary>
    private async Task CollectUnitsAsync(ReadRound round, CancellationToken ct)
    {
        var disks = cluster.State.Snapshot.Disks;
        var due = disks
            .Disks.Where(disk => disks.HasToBeRead(disk, cluster.Clock.Now))
            .OrderBy(disk => disk.State != DiskState.Repairing)
            .ThenBy(disk => disks.Progress.GetValueOrDefault(disk.Disk.Id)?.ReadAt)
            .ThenBy(disk => !disk.IsUnderWay)
            .Take(MaxUnitReads)
            .ToList();
        foreach (var disk in due)
        {
            var answer = await round.AskAsync(
                client => client.ListUnitsAsync(disk.Disk.Id, ct),
                (before, units, at) => before.ApplyUnits(disk, units.Units.Length, at)
            );
            if (answer is not { Outcome: Outcome.Ok or Outcome.HttpError })
            {
                return; // requests for the other disks would fail too
            }
        }
        var (storage, now) = (cluster.State.Analysis.Storage, cluster.Clock.Now);
        var moving = ProgressFacts.GetDisksInProgress(storage).Where(disk => !disk.IsDone).ToList();
        var drops = moving.FindAll(disk => disk.Task == TaskReading.DiskDrop);
        var doDropsPause = now - drops.Max(disk => (DateTimeOffset?)disk.AdvancedAt) >= DropPause;
        await CollectObstaclesAsync(
            [
                .. moving
                    .Where(disk => drops.Contains(disk) ? doDropsPause : ProgressFacts.IsStalled(storage, disk))
                    .DistinctBy(disk => disk.Task),
            ],
            round,
            ct
        );
    }

    /// <summary>Reads what a drop waits for, in a command that cannot watch it pause.</summary>
    public Task ExplainDropAsync(ulong disk, CancellationToken ct) =>
        cluster.State.Snapshot.Disks.Progress.GetValueOrDefault(disk)
            is { Task: TaskReading.DiskDrop, IsDone: false } drop
            ? CollectObstaclesAsync([drop], new(cluster, Endpoint.Disks), ct)
            : Task.CompletedTask;

    /// <summary>Reads the jobs of disks that make no progress. For a drop, also lists the active volumes: a volume
    /// held by a proxy cannot be moved.</summary>
    private static async Task CollectObstaclesAsync(List<DiskProgress> stuck, ReadRound round, CancellationToken ct)
    {
        foreach (var disk in stuck)
        {
            await round.AskAsync(
                client => client.ListJobsAsync(disk.Task, disk.Disk, ct),
                (before, jobs, _) => before.ApplyJobs(disk.Disk, jobs)
            );
        }
        if (stuck.Exists(disk => disk.Task == TaskReading.DiskDrop))
        {
            await round.AskAsync(
                client => client.ListActiveVolumesAsync(ct),
                (before, active, _) => before.ApplyActiveVolumes(active)
            );
        }
    }
}
