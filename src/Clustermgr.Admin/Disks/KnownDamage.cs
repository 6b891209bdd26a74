using Clustermgr.Analysis.Disks;
using Clustermgr.Collection;
using Clustermgr.Sources.Disks;

namespace Clustermgr.Admin.Disks;

public static class KnownDamage
{
    extension(ClusterState state)
    {
        /// <summary>Adds the bad shards and the failed disks that a running exporter remembers, and their blobnode may
        /// not.</summary>
        public void AdoptDamage(ExporterKnowledge? exporter)
        {
            var damaged =
                from host in state.Snapshot.HostChunks?.Hosts.Values ?? []
                from disk in host.Listed
                let known = exporter?.Disks?.GetValueOrDefault($"{disk.Id}")
                where known?.BadShards > 0
                let now = state.Snapshot.At
                select (
                    host.Host,
                    Io: new DiskIo(disk.Id, now)
                    {
                        Damage = new(known.BadShards!.Value, known.DamagedVolumes ?? [], now)
                        {
                            // Whichever process the command meets, its count may be one that a restart has emptied.
                            KeptByProcess = double.NegativeInfinity,
                        },
                    }
                );
            var failed =
                from entry in state.Snapshot.ReadOnlyDisks
                where exporter?.Disks?.GetValueOrDefault($"{entry.Disk.Id}")?.Health == DiskHealth.Failed
                select new DiskReading(
                    entry.Disk.Id,
                    entry.Host.Host,
                    entry.Disk.Path,
                    entry.Host.Idc,
                    "",
                    Readonly: true
                );
            state.Apply(before =>
                before with
                {
                    DiskIo = damaged.Aggregate(before.DiskIo, (records, disk) => records.Adopt(disk.Host, disk.Io)) with
                    {
                        Untested = [.. failed],
                    },
                }
            );
        }
    }
}
