namespace ClustermgrSimulator;

public enum ProcessFault
{
    None,

    /// <summary>The process accepts connections, but never responds and sends no heartbeats until it is
    /// restarted.</summary>
    Hung,

    /// <summary>Incoming packets are dropped, but the process's own heartbeats still reach clustermgr.</summary>
    Blocked,

    /// <summary>Each response takes two seconds.</summary>
    Slow,

    /// <summary>The process sends heartbeats but does not listen, as during a slow start or a crash loop.</summary>
    Starting,

    /// <summary>The process works, but its /metrics answers 500.</summary>
    NoMetrics,

    /// <summary>A gateway answers the blobnode's /metrics with a sign-in page and the status 200.</summary>
    SignIn,

    /// <summary>The access service responds, but reaches no blobnode.</summary>
    Stranded,

    /// <summary>The blobnode refuses half of its shard requests.</summary>
    Overloaded,

    /// <summary>Large packets to the blobnode are dropped: it answers probes, and receives no shard.</summary>
    Lossy,

    /// <summary>The process refuses / to other hosts, as on CubeFS's branch blobstore-develop.</summary>
    LocalOnly,
}

public enum Firewall
{
    Off,
    Drop,
    Reject,
}

/// <summary>Injects service faults that heartbeats alone cannot distinguish, so that the exporter must probe the
/// service.</summary>
public static class ProcessActions
{
    internal const string BlobnodeService = "BLOBNODE";

    private const int RefusedIds = 100_000;

    extension(SimulatedCluster cluster)
    {
        public void SetFirewall(Firewall firewall) =>
            cluster.Update(() =>
            {
                cluster.State.Firewall = firewall;
                cluster.NotifyServices();
            });

        public int SetProcessFault(Predicate<SimulatedService> which, ProcessFault fault)
        {
            var matching = cluster.Update(() => cluster.State.Services.FindAll(which));
            foreach (var service in matching)
            {
                // A stopped process cannot become hung.
                var isHung = fault == ProcessFault.Hung && (service.Online || service.Fault == ProcessFault.Hung);
                SetFault(cluster, service, ProcessFault.None);
                if (isHung || service.Fault == ProcessFault.Hung)
                {
                    cluster.SetOnline(other => IsSame(other, service), online: !isHung);
                }
                SetFault(cluster, service, fault == ProcessFault.Hung && !isHung ? ProcessFault.None : fault);
            }
            return matching.Count;
        }
    }

    extension(SimulationState state)
    {
        /// <summary>Whether packets from the exporter to the service are dropped.</summary>
        internal bool Drops(SimulatedService service) =>
            service.Fault == ProcessFault.Blocked
            || (state.Firewall == Firewall.Drop && service.Name != SimulatedAccess.Service);

        internal bool Refuses(SimulatedService service) =>
            service is { Online: false, Fault: not ProcessFault.Hung } or { Fault: ProcessFault.Starting }
            || (state.Firewall == Firewall.Reject && service.Name != SimulatedAccess.Service);

        /// <summary>Builds a blobnode's response to GET /stat, which lists the disks that it has loaded.</summary>
        internal SimulatedAnswer ListLoadedDisks(SimulatedService blobnode)
        {
            var disks = state
                .GetMountedDisks(blobnode)
                .Where(disk => disk.Status != SimulatedDiskStatus.Repaired)
                .Select(disk => new JsonObject
                {
                    ["cluster_id"] = state.Options.ClusterId,
                    ["host"] = blobnode.Host,
                    ["path"] = disk.Path,
                    ["status"] = (int)(
                        disk is { Device.Fault: DiskFault.Failing, IsHeldBack: false }
                            ? SimulatedDiskStatus.Broken
                            : disk.Status
                    ),
                    ["disk_id"] = disk.Id,
                });
            var refused = state
                .Inventory.Disks.Where(disk => disk.Host.Url == blobnode.Host && disk.Host.EmptyMount == disk)
                .Select(disk => new JsonObject
                {
                    ["host"] = blobnode.Host,
                    ["path"] = disk.Path,
                    ["status"] = (int)SimulatedDiskStatus.Normal,
                    ["disk_id"] = RefusedIds + disk.Id,
                });
            return SimulatedAnswer.Json(new JsonArray([.. disks, .. refused]));
        }

        private IEnumerable<Disk> GetMountedDisks(SimulatedService blobnode) =>
            state.Inventory.Disks.Where(disk =>
                (disk.Host.ServesAt ?? disk.Host.Url) == blobnode.Host && disk.UnmountedAt is null
            );

        /// <summary>Builds a blobnode's response to GET /metrics. A repaired disk keeps its series.</summary>
        internal SimulatedAnswer ListMetrics(SimulatedService blobnode)
        {
            var text = new StringBuilder(
                state.Access.Traffic.ListShardMetrics(blobnode, state.GetMountedDisks(blobnode))
            );
            foreach (var disk in state.Options.Has(Difference.DiskMetrics) ? state.GetMountedDisks(blobnode) : [])
            {
                var labels = $"cluster_id=\"{state.Options.ClusterId}\",disk_id=\"{disk.Id}\"";
                disk.Device.WriteMetrics(text, labels, blobnode.Host, state.Now);
                var volumes = state
                    .Volumes.All.Where(volume => volume.Units.Contains(disk))
                    .Select(volume => volume.Id);
                disk.Device.Inspection.WriteMetrics(text, labels, state.Options, volumes);
            }

            var startedAt = blobnode.StartedAt?.ToUnixTimeSeconds() ?? 0;
            text.Append(CultureInfo.InvariantCulture, $"process_start_time_seconds {startedAt}\n");
            if (state.Options.Has(Difference.HeldBackDisks))
            {
                var held = state.GetMountedDisks(blobnode).Count(disk => disk.IsHeldBack);
                var labels = $"cluster_id=\"{state.Options.ClusterId}\",host=\"{blobnode.Host}\"";
                text.Append(
                    CultureInfo.InvariantCulture,
                    $"blobstore_blobnode_pending_broken_disk{{{labels}}} {held}\n"
                );
            }
            return new(200, "text/plain", Encoding.UTF8.GetBytes(text.ToString()));
        }

        /// <summary>Builds the response of a blobnode of master to GET /inspect/stat.</summary>
        internal SimulatedAnswer ListInspections(SimulatedService blobnode)
        {
            var progress = state
                .GetMountedDisks(blobnode)
                .Select(disk => KeyValuePair.Create($"{disk.Id}", (JsonNode?)disk.Device.Inspection.ProgressPercent));
            return SimulatedAnswer.Json(new JsonObject { ["open"] = true, ["progress"] = new JsonObject(progress) });
        }

        /// <summary>Builds the response to GET /inspect/stat/diskid/N.</summary>
        internal SimulatedAnswer CountBadShards(SimulatedService blobnode, string id) =>
            state.GetMountedDisks(blobnode).FirstOrDefault(disk => $"{disk.Id}" == id) is { } found
                ? SimulatedAnswer.Json(
                    new JsonObject { [id] = new JsonObject { ["bad_shards"] = found.Device.Inspection.Damaged } }
                )
                : SimulatedAnswer.Error(611, "no such disk");

        /// <summary>Builds the response to GET /shard/stat/diskid/N/vuid/N/bid/N.</summary>
        internal SimulatedAnswer FindShard(string path)
        {
            var parts = path.Split('/');
            var disk = state.Inventory.Disks.Find(candidate => $"{candidate.Id}" == parts.ElementAtOrDefault(4));
            return disk is null or { Status: SimulatedDiskStatus.Repaired or SimulatedDiskStatus.Dropped }
                    ? SimulatedAnswer.Error(611, "disk not found")
                : int.TryParse(parts[^1], out var shard) && shard >= Inspection.FirstDeleted
                    ? SimulatedAnswer.Error(651, "bid not found")
                : SimulatedAnswer.Json(200, "{}");
        }

        internal Blobnode? FindBlobnode(SimulatedService service) =>
            service.Name == BlobnodeService ? state.Inventory.Blobnodes.Find(host => host.Url == service.Host) : null;
    }

    private static bool IsSame(SimulatedService service, SimulatedService other) =>
        (service.Name, service.Host) == (other.Name, other.Host);

    private static void SetFault(SimulatedCluster cluster, SimulatedService service, ProcessFault fault) =>
        cluster.Update(() =>
        {
            var services = cluster.State.Services;
            var index = services.FindIndex(other => IsSame(other, service));
            services[index] = services[index] with { Fault = fault };
            if (cluster.State.FindBlobnode(service) is { } host)
            {
                host.IsBlocked = fault is ProcessFault.Blocked or ProcessFault.Starting or ProcessFault.Lossy;
            }
            cluster.NotifyServices();
        });
}
