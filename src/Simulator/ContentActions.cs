namespace ClustermgrSimulator;

/// <summary>The faults and changes that a test can apply to a simulated cluster's disks, hosts and switches.</summary>
public static class ContentActions
{
    extension(SimulatedCluster cluster)
    {
        public IReadOnlyList<uint> GetDisksOfVolume(uint volume) =>
            cluster.Update(() =>
                cluster
                    .State.Volumes.All.Find(candidate => candidate.Id == volume)
                    ?.Units.Select(disk => disk.Id)
                    .ToList()
                ?? []
            );

        /// <summary>Sets a disk's status. Returns false if there is no quorum to commit the change.</summary>
        public bool SetDisk(uint disk, SimulatedDiskStatus status) => cluster.Commit(disk, d =>
            {
                (d.Status, d.Dropping) = (status, d.Dropping && status is not SimulatedDiskStatus.Dropped);
                if (status is SimulatedDiskStatus.Repaired or SimulatedDiskStatus.Dropped)
                {
                    cluster.State.Volumes.MoveAll(d, cluster.State.Inventory);
                }
            });

        public void SetShardnodeDisk(uint disk, SimulatedDiskStatus status) =>
            cluster.Update(() =>
                cluster.State.Inventory.ShardnodeDisks.Single(found => found.Id == disk).Status = status
            );

        /// <summary>Sets a device fault. A failing disk is marked broken, unless it is being dropped: clustermgr
        /// rejects that.</summary>
        public void SetDiskFault(uint id, DiskFault fault) =>
            cluster.Update(() =>
            {
                var disk = cluster.State.Inventory.Find(id);
                disk.Device.SetFault(fault, cluster.State.Now);
                disk.IsHeldBack = false;
                if (disk is { Device.Fault: DiskFault.Failing, Status: SimulatedDiskStatus.Normal, Dropping: false })
                {
                    cluster.ReportFailure(disk);
                }
            });

        /// <summary>While three other hosts have broken or repairing disks, a blobnode of master holds the disk back,
        /// and looks again later.</summary>
        private void ReportFailure(Disk disk)
        {
            var hosts = cluster
                .State.Inventory.Disks.Where(other =>
                    other.Status is SimulatedDiskStatus.Broken or SimulatedDiskStatus.Repairing
                )
                .Select(other => other.Host)
                .ToHashSet();
            disk.IsHeldBack =
                cluster.Options.Has(Difference.HeldBackDisks) && hosts.Count >= 3 && !hosts.Contains(disk.Host);
            if (!disk.IsHeldBack)
            {
                cluster.SetDisk(disk.Id, SimulatedDiskStatus.Broken);
                return;
            }

            cluster.SetDiskReadonly(disk.Id, value: true);
            cluster.Schedule(cluster.Age + TimeSpan.FromMinutes(1), _ => cluster.Update(() =>
                {
                    if (disk.IsHeldBack)
                    {
                        cluster.ReportFailure(disk);
                    }
                }));
        }

        public bool SetDiskReadonly(uint disk, bool value) => cluster.Commit(disk, d => d.Readonly = value);

        /// <summary>Adds the disk to the dropping list and makes it read-only, which clustermgr requires for a
        /// drop.</summary>
        public bool DropDisk(uint disk) => cluster.Commit(disk, d => (d.Readonly, d.Dropping) = (true, true));

        /// <summary>Stores a task switch, or deletes it if the value is null. Returns false without a quorum.</summary>
        public bool SetSwitch(string key, string? value) => cluster.Update(() => cluster.State.SetSwitch(key, value));

        /// <summary>Kills a blobnode: its service goes offline and its disks stop sending heartbeats.</summary>
        public void KillBlobnode(string url) => cluster.SetBlobnode(url, online: false);

        public void StartBlobnode(string url) => cluster.SetBlobnode(url, online: true);

        /// <summary>Takes the instances of a service offline or online, and returns how many changed.</summary>
        /// <param name="name">SCHEDULER, PROXY, ACCESS, BLOBNODE or WORKER.</param>
        public int SetService(string name, bool online, string? idc = null) =>
            cluster.SetOnline(s => s.Name == name && (idc is null || s.Idc == idc), online);

        public void SetFillRate(double bytesPerSecond) =>
            cluster.Update(() => cluster.State.Inventory.SetFillRate(bytesPerSecond, cluster.State.Now));

        private void SetBlobnode(string url, bool online)
        {
            cluster.SetOnline(IsIt, online);
            cluster.Update(() =>
            {
                if (!cluster.State.Services.Exists(IsIt))
                {
                    cluster
                        .State.Inventory.Blobnodes.Single(host => host.Url == url)
                        .SetSending(online, cluster.State.Now);
                }
            });

            bool IsIt(SimulatedService service) =>
                service.Name == ProcessActions.BlobnodeService && service.Host == url;
        }

        /// <summary>Starts or stops the matching services. Starting a hung process does nothing; stopping it clears the
        /// hang.</summary>
        internal int SetOnline(Predicate<SimulatedService> which, bool online) =>
            cluster.Update(() =>
            {
                var (state, services) = (cluster.State, cluster.State.Services);
                var changed = services.FindAll(service =>
                    (service.Online || service.Fault == ProcessFault.Hung) != online && which(service)
                );
                var keepsBadShards =
                    state.Options.Has(Difference.StoredBadShards) && state.Scheduler.IsEnabled("data_inspect");
                changed.ForEach(service =>
                {
                    services[services.IndexOf(service)] = service with
                    {
                        Online = online,
                        OfflineSince = online ? null : service.OfflineSince ?? state.Now,
                        StartedAt = online ? state.Now : service.StartedAt,
                        Fault = service.Fault == ProcessFault.Hung ? ProcessFault.None : service.Fault,
                    };
                    state.FindBlobnode(service)?.SetSending(online, state.Now);

                    state
                        .Inventory.Disks.FindAll(disk => disk.Host.Url == service.Host)
                        .ForEach(disk => disk.Restart(keepsBadShards, state.Now));
                    state.Heartbeats.Begin(service.Host);
                    state.Work.Restart(service.Host);
                });
                cluster.NotifyServices();
                return changed.Count;
            });

        private bool Commit(uint disk, Action<Disk> change) =>
            cluster.Update(() =>
            {
                var found = cluster.State.Inventory.Find(disk);
                if (!cluster.State.Raft.Propose())
                {
                    return false;
                }
                cluster.State.Inventory.FillTo(cluster.State.Now);
                change(found);
                return true;
            });
    }
}
