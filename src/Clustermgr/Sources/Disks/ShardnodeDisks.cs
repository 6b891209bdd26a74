namespace Clustermgr.Sources.Disks;

/// <summary>The failed disks of shardnodes. They are numbered separately, so their ids can collide with those of
/// blobnode disks.</summary>
/// <param name="All">Each with the time at which it was first seen to have failed, in whatever state.</param>
public sealed record ShardnodeDisks(ImmutableArray<DiskRecord> All)
{
    public const string Request = "/shardnode/disk/list";

    private const int MaxShown = 200;

    public static readonly ShardnodeDisks Unread = new([]);

    /// <summary>In the order in which a disk passes through them, so that none slips between two lists.</summary>
    public static readonly ImmutableArray<DiskState> States =
    [
        DiskState.Broken,
        DiskState.Repairing,
        DiskState.Repaired,
    ];

    /// <summary>A disk that is repaired at its first listing still pages, for this long.</summary>
    private static readonly TimeSpan MinDuration = TimeSpan.FromMinutes(1.5);

    public IEnumerable<DiskReading> Broken =>
        All.Where(record => record.State == DiskState.Broken).Select(record => record.Disk).Take(MaxShown);

    /// <summary>The disks that are broken or in repair, or have just failed.</summary>
    public IEnumerable<DiskReading> FindRecent(DateTimeOffset now) =>
        All.Where(record => !record.IsRepaired || now - record.Since < MinDuration).Select(record => record.Disk);

    /// <summary>The disks that the first listing has as repaired are no news.</summary>
    public ShardnodeDisks Apply(IEnumerable<(DiskReading Disk, DiskState State)> listed, DateTimeOffset at)
    {
        var known = All.ToDictionary(record => record.Disk.Id, record => record.Since);
        return new([
            .. from row in listed.Reverse().DistinctBy(row => row.Disk.Id).OrderBy(row => row.Disk.Id)
            let isOld = ReferenceEquals(this, Unread) && row.State == DiskState.Repaired
            select new DiskRecord(row.Disk, row.State, known.GetValueOrDefault(row.Disk.Id, isOld ? default : at)),
        ]);
    }
}
