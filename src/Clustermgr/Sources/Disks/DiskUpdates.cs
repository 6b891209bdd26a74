using Clustermgr.Client;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Sources.Disks;

public static class DiskUpdates
{
    extension(ClusterSnapshot before)
    {
        /// <summary>Applies all lists of a round at once, so that a disk moving between lists does not
        /// disappear.</summary>
        public ClusterSnapshot Apply(IReadOnlyDictionary<DiskState, DiskList> lists)
        {
            var disks = before.Disks.Apply(lists, before.At, before.HostChunks).WithReplaced(before.HostChunks);
            return before.NoteRound(Endpoint.Disks) with
            {
                Disks = disks,
                HostChunks = before.HostChunks?.Without(disks),
            };
        }

        /// <summary>A listing takes time, so it can include a disk that has failed meanwhile.</summary>
        public ClusterSnapshot Apply(HostChunks hosts) =>
            before with
            {
                At = hosts.At,
                HostChunks = hosts.Without(before.Disks),
                LastHostChunks = hosts,
                DiskIo = ForgetPredecessors(before, hosts),
                Disks = (
                    before.Disks.Truncated ? before.Disks.WithLists(before.Disks.Lists, hosts.At, hosts) : before.Disks
                ).WithReplaced(hosts),
            };

        public ClusterSnapshot ApplyUnits(DiskRecord disk, int units, DateTimeOffset at)
        {
            var known = before.Disks.Progress.GetValueOrDefault(disk.Disk.Id);
            return before.Apply(DiskProgress.Update(known, disk.Disk.Id, disk.Task, units, at));
        }

        public ClusterSnapshot ApplyActiveVolumes(VolumeBatch active)
        {
            var volumes = active
                .Volumes.SelectMany(volume => volume.Units, (volume, unit) => (unit.DiskId, volume.Id))
                .ToLookup(unit => unit.DiskId, unit => unit.Id);
            return before
                .Disks.Progress.Values.Where(disk => disk.Task == TaskReading.DiskDrop)
                .Aggregate(before, (known, disk) => known.Apply(disk with { ActiveVolumes = [.. volumes[disk.Disk]] }));
        }

        public ClusterSnapshot ApplyJobs(ulong disk, DiskJobs jobs) =>
            before.Disks.Progress.TryGetValue(disk, out var progress)
                ? before.Apply(progress with { Jobs = jobs.Jobs })
                : before;

        private ClusterSnapshot Apply(DiskProgress progress) =>
            before with
            {
                Disks = before.Disks with { Progress = before.Disks.Progress.SetItem(progress.Disk, progress) },
            };
    }

    /// <summary>Forgets the bad shards of each disk whose id now belongs to another disk, as in a cluster that was
    /// rebuilt. Otherwise notes when the disk was created, which tells the next disk from it.</summary>
    private static DiskIoRecords ForgetPredecessors(ClusterSnapshot before, HostChunks hosts)
    {
        var records = before.DiskIo.ByHost;
        foreach (var (host, measured) in before.DiskIo.ByHost)
        {
            if (measured.Any(io => io.Damage is not null))
            {
                var kept = measured.RemoveAll(io => io.Damage is not null && IsSucceeded(host, io));
                records = records.SetItem(host, [.. kept.Select(io => AddCreation(host, io))]);
            }
        }
        return before.DiskIo with { ByHost = records };

        DiskIo AddCreation(string host, DiskIo io) =>
            io.Damage is { DiskCreatedAt: null } damage
                ? io with
                {
                    Damage = damage with { DiskCreatedAt = Find(hosts, host, io).CreatedAt },
                }
                : io;

        static DiskChunks Find(HostChunks? listing, string host, DiskIo io) =>
            (listing?.GetDisks(host) ?? []).FirstOrDefault(disk => disk.Id == io.Id);

        bool IsSucceeded(string host, DiskIo io) =>
            Find(hosts, host, io) is { Path: not null } listed
            && (
                listed.CreatedAt > before.ToWallClock(io.Damage!.ReportedAt)
                || (io.Damage.DiskCreatedAt is { } created && listed.CreatedAt != created)
                || (
                    before.LastHostChunks is { } last
                    && (Find(last, host, io).Path, Find(last, host, io).CreatedAt) != (listed.Path, listed.CreatedAt)
                )
            );
    }
}
