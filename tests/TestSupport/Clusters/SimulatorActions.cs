using ClustermgrSimulator.Access;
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

        /// <summary>Partitions the member from the whole cluster, so that it turns no client away.</summary>
        public void Unplug(ulong member) =>
            cluster.UpdateLinks(member, m => (m.IsolatedAt, m.IsUnplugged) = (m.IsolatedAt ?? cluster.State.Now, true));

        /// <summary>Cuts the link between two members, until the first is healed. Both still reach the
        /// others.</summary>
        public void Separate(ulong member, ulong other) => cluster.UpdateLinks(member, m => m.ApartFrom = other);

        public void SetReadOnly(ulong member, bool readOnly) =>
            cluster.UpdateMember(member, m => m.ReadOnly = readOnly);

        /// <summary>Keeps the member's raft log this many entries behind the leader's.</summary>
        public void Lag(ulong member, ulong entries) => cluster.UpdateMember(member, m => m.LagEntries = entries);

        /// <summary>Keeps the member's applied index this many entries behind its commit index.</summary>
        public void DelayApply(ulong member, ulong entries) =>
            cluster.UpdateMember(member, m => m.ApplyBacklog = entries);

        /// <summary>Restarts a blobnode at another address, as enable_node_ip_change allows. The old address stays
        /// registered, and stays in the units of volumes.</summary>
        public void MoveBlobnode(string url, string newUrl)
        {
            cluster.KillBlobnode(url);
            cluster.Update(() =>
            {
                var host = cluster.State.Inventory.Blobnodes.Single(blobnode => blobnode.Url == url);
                (host.FormerUrl, host.Url) = (url, newUrl);
                host.SetSending(true, cluster.State.Now);
                cluster.State.Services.Add(new(ProcessActions.BlobnodeService, newUrl, host.Idc));
            });
        }

        /// <summary>Restarts a blobnode at another address, of which clustermgr's list of disks does not learn. Its
        /// heartbeats carry ids, so they still arrive.</summary>
        public void MoveBlobnodeUnnoticed(string url, string newUrl)
        {
            cluster.KillBlobnode(url);
            cluster.Update(() =>
            {
                var host = cluster.State.Inventory.Blobnodes.Single(blobnode => blobnode.Url == url);
                (host.ServesAt, host.IsBlocked) = (newUrl, true);
                host.SetSending(true, cluster.State.Now);
                cluster.State.Services.Add(new(ProcessActions.BlobnodeService, newUrl, host.Idc));
            });
        }

        public void SetDiskUse(uint disk, double share) =>
            cluster.Update(() =>
            {
                var found = cluster.State.Inventory.Find(disk);
                cluster.State.Inventory.FillTo(cluster.State.Now);
                found.Used = (long)(found.Size * share);
            });

        /// <summary>Gives the disk another size, of which the same share is used, and another usual latency.</summary>
        public void SetDiskModel(uint disk, double tebibytes, double milliseconds) =>
            cluster.Update(() =>
            {
                var found = cluster.State.Inventory.Find(disk);
                var size = (long)(tebibytes * (1L << 40));
                (found.Size, found.Used) = (size, (long)((double)found.Used / found.Size * size));
                found.Device.SetLatency(milliseconds, cluster.State.Now);
            });

        /// <summary>Sends the requests of clients that are due, and returns how many were sent and have failed so
        /// far.</summary>
        public SentRequests SendClientRequests() =>
            cluster.Update(() =>
            {
                var access = cluster.State.Access;
                cluster
                    .State.Services.FindAll(service => service.Name == SimulatedAccess.Service)
                    .ForEach(access.SendTraffic);
                return access.Traffic.Total;
            });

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
