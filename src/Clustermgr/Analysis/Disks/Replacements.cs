using Clustermgr.Sources;
using Clustermgr.Sources.Disks;

namespace Clustermgr.Analysis.Disks;

/// <summary>A site that mounts disks by serial number replaces a disk under a new path. Such a match is a guess: it
/// ends a ticket, and must never decide which disk may be pulled.</summary>
internal static class Replacements
{
    /// <summary>The disks that a host was installed with are created within this time.</summary>
    private static readonly TimeSpan Installation = TimeSpan.FromDays(1);

    /// <summary>The repaired disks without a successor. A disk of the same host that was created after a failure
    /// succeeds one disk.</summary>
    public static IEnumerable<DiskRecord> FindMissing(ClusterSnapshot snapshot)
    {
        var disks = snapshot.Disks;
        var unreplaced = disks.Disks.Where(record =>
            record.IsRepaired && !disks.Replaced.GetValueOrDefault(record.Disk.Id, true)
        );
        foreach (var host in unreplaced.GroupBy(record => record.Disk.Host))
        {
            var retired = disks.ByHost[host.Key].Select(record => record.Disk).ToList();
            var created = (snapshot.LastHostChunks?.GetDisks(host.Key) ?? [])
                .Select(disk => (disk.Id, disk.Path, disk.CreatedAt))
                .Union(retired.Select(disk => (disk.Id, disk.Path, disk.CreatedAt)))
                .Where(disk => !retired.Exists(old => old.Path == disk.Path && old.Id < disk.Id))
                .Select(disk => disk.CreatedAt)
                .Order()
                .ToList();
            var failures = host.Select(record => (Record: record, At: FindFailure(record, created, host.Count())));
            foreach (var (record, failedAt) in failures.OrderBy(failure => failure.At).ToList())
            {
                if (created.Find(at => at > failedAt) is not { } successor || !created.Remove(successor))
                {
                    yield return record;
                }
            }
        }

        DateTimeOffset? FindFailure(DiskRecord record, List<DateTimeOffset?> created, int repaired)
        {
            var (earliest, seenAt) = (record.Disk.CreatedAt + Installation, snapshot.ToWallClock(record.Since));
            // More new disks than repaired ones are an expansion.
            var guess = earliest < seenAt && created.Count(at => at > earliest) <= repaired ? earliest : seenAt;
            return snapshot.ToWallClock(disks.FailedAt.GetValueOrDefault(record.Disk.Id))
                ?? record.Disk.ChangedAt
                ?? guess;
        }
    }
}
