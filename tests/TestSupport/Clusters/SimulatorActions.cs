using ClustermgrSimulator.Storage;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Operations on the simulator that only tests need.</summary>
internal static class SimulatorActions
{
    extension(SimulatedCluster cluster)
    {
        /// <summary>Marks a shardnode disk as broken. Shardnode disks are numbered from 1, in IDC order.</summary>
        public void BreakShardnodeDisk(int disk) =>
            cluster.Update(() => cluster.State.Inventory.ShardnodeDisks[disk - 1].Status = SimulatedDiskStatus.Broken);

        /// <summary>Registers a new disk with the same host and path, and returns its id. The old disk stays
        /// registered.</summary>
        public uint ReplaceDisk(uint disk) =>
            cluster.Update(() =>
            {
                var old = cluster.State.Inventory.Find(disk);
                var id = (uint)cluster.State.Inventory.Disks.Count + 1;
                cluster.State.Inventory.Disks.Add(
                    new Disk(id, old.NodeId, old.Host, old.Path, old.Size) { CreatedAt = cluster.State.Now }
                );
                return id;
            });

        /// <summary>Moves a volume unit to the disk from another disk in the same IDC, regardless of the disk's status,
        /// as a volume creation already in progress would.</summary>
        public void PlaceUnit(uint disk) =>
            cluster.Update(() =>
            {
                var to = cluster.State.Inventory.Find(disk);
                var volume = cluster.State.Volumes.All.First(candidate => !candidate.Units.Contains(to));
                volume.Units[Array.FindIndex(volume.Units, unit => unit.Host.Idc == to.Host.Idc)] = to;
            });

        /// <summary>Uses up the free space of every volume.</summary>
        public void FillVolumes() =>
            cluster.Update(() =>
            {
                var volumes = cluster.State.Volumes.All;
                for (var i = 0; i < volumes.Count; i++)
                {
                    volumes[i] = volumes[i] with { Used = Volume.Size };
                }
            });

        /// <summary>Moves the member to another host under the same node id, as removing and adding it again
        /// would.</summary>
        public void Move(ulong member, string host) =>
            cluster.UpdateMember(member, moved => (moved.HttpHost, moved.RaftHost) = ($"{host}:9998", $"{host}:10110"));

        /// <summary>Removes the member from the raft configuration. Its process keeps running and reports its last
        /// leader.</summary>
        public void RemoveMember(ulong member) => cluster.UpdateMember(member, cluster.State.Raft.Remove);

        public void SetRepairStalled(bool stalled) => cluster.Update(() => cluster.State.Scheduler.Stalled = stalled);

        public void SetRepairErrors(double perSecond) =>
            cluster.Update(() => cluster.State.Scheduler.ErrorsPerSecond = perSecond);
    }

    extension(ManualClock clock)
    {
        /// <summary>Like Task.Delay, but a cancellation also resumes on the caller's thread instead of the thread
        /// pool.</summary>
        public async Task Delay(TimeSpan by, CancellationToken ct)
        {
            var done = new TaskCompletionSource();
            await using var timer = clock.Schedule(by, () => done.TrySetResult());
            await using var cancelled = ct.UnsafeRegister(_ => done.TrySetCanceled(ct), null);
            await done.Task;
        }
    }

    extension(SimulatedCluster cluster)
    {
        /// <summary>The number of blobs that clients have written and not deleted.</summary>
        public int StoredBlobs => cluster.Update(() => cluster.State.Access.BlobCount);
    }
}
