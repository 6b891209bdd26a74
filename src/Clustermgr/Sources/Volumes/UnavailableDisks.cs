namespace Clustermgr.Sources.Volumes;

/// <summary>The disks whose units cannot be read: broken, being repaired, lost, or on a blobnode that is out.</summary>
/// <param name="Idcs">By id.</param>
/// <param name="Doubt">Why there may be more; null if these are all.</param>
public sealed record UnavailableDisks(IReadOnlyDictionary<ulong, string> Idcs, Message? Doubt)
{
    public static UnavailableDisks Find(ClusterSnapshot snapshot)
    {
        var idcs = new Dictionary<ulong, string>();
        var expired = new List<string>();
        foreach (var host in snapshot.Hosts.Unhealthy.Where(host => host.IsBlobnode && host.Liveness.IsOut))
        {
            foreach (var disk in snapshot.HostChunks?.Hosts.GetValueOrDefault(host.Url)?.Listed ?? [])
            {
                expired.Add(host.Idc);
                // Clients still read from one that only clustermgr does not hear.
                if (host.Liveness != Liveness.Disconnected)
                {
                    idcs[disk.Id] = host.Idc;
                }
            }
        }
        foreach (var (host, disk) in snapshot.GetLostDisks())
        {
            expired.Add(idcs[disk.Id] = host.Idc);
        }
        foreach (
            var record in snapshot.Disks.All.Where(record => record.State is DiskState.Broken or DiskState.Repairing)
        )
        {
            idcs[record.Disk.Id] = record.Disk.Idc;
        }
        return new(idcs, FindDoubt(snapshot, expired));
    }

    /// <param name="expired">The IDC of each normal disk that is known to send no heartbeat.</param>
    private static Message? FindDoubt(ClusterSnapshot snapshot, List<string> expired)
    {
        if (
            snapshot.GetLeaderFigures()?.Blobnodes is not { } figures
            || !snapshot.Disks.IsWhole(DiskState.Broken)
            || !snapshot.Disks.IsWhole(DiskState.Repairing)
            || snapshot.Hosts.Unhealthy.Any(host =>
                host.IsBlobnode && host.Liveness.IsOut && snapshot.HostChunks?.Knows(host.Idc) is not true
            )
        )
        {
            return Messages.DisksNotListed;
        }
        return snapshot.Hosts.IsAnyUnknown(ServiceRecord.Blobnode) ? Messages.HostStatesUnknown
            : figures.Idcs.Any(idc => idc.Silent > expired.Count(one => one == idc.Idc)) ? Messages.ExpiredDisksUnknown
            : null;
    }
}
