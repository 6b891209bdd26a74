namespace Clustermgr.Sources.Disks;

/// <param name="BeganAt">When the first blobnode was sampled; null until then.</param>
public sealed record DiskIoRecords(ImmutableDictionary<string, ImmutableArray<DiskIo>> ByHost, DateTimeOffset? BeganAt)
    : ISourceRecord
{
    public static readonly DiskIoRecords None = new([], null);

    /// <summary>Whether sampling has stopped, so that a stall will be neither confirmed nor cleared.</summary>
    public bool IsFinal { get; init; }

    /// <summary>The shard requests of each blobnode whose counters can be read.</summary>
    public ImmutableDictionary<string, ShardRequests> Shards { get; init; } = [];

    /// <summary>By the URL of their blobnode. An entry stays while the blobnode cannot be read.</summary>
    public ImmutableDictionary<string, HeldBackDisks> HeldBack { get; init; } = [];

    /// <summary>The disks that were held back, and are only read-only now. A blobnode forgets their failure when it
    /// restarts.</summary>
    public ImmutableArray<DiskReading> Untested { get; init; } = [];

    /// <param name="kept">The records of disks that stay as they are.</param>
    public DiskIoRecords Add(string host, BlobnodeCounters counters, DateTimeOffset at, ImmutableArray<DiskIo> kept) =>
        Add(host, counters.Disks, at, kept) with
        {
            Shards = Shards.SetItem(host, ShardRequests.Add(Shards.GetValueOrDefault(host), counters, at)),
        };

    public DiskIo? Find(string host, ulong disk) =>
        ByHost.GetValueOrDefault(host, []).FirstOrDefault(io => io.Id == disk);

    /// <summary>Adds a sample of a host's disks. After a restart, a disk has no series until it is used.</summary>
    public DiskIoRecords Add(
        string host,
        Dictionary<ulong, DiskCounters> counters,
        DateTimeOffset at,
        params ImmutableArray<DiskIo> kept
    )
    {
        var damaged = ByHost.GetValueOrDefault(host, []).Where(io => io.Damage is not null).Select(io => io.Id);
        var disks = counters
            .Keys.Union(damaged)
            .Except(kept.Select(io => io.Id))
            .Select(id => DiskIo.Add(Find(host, id), id, counters.GetValueOrDefault(id) ?? new(), at));
        return this with { ByHost = ByHost.SetItem(host, [.. disks, .. kept]), BeganAt = BeganAt ?? at };
    }

    /// <summary>Adds what another process has measured, unless the disk is known already.</summary>
    public DiskIoRecords Adopt(string host, DiskIo disk) =>
        Find(host, disk.Id) is null
            ? this with
            {
                ByHost = ByHost.SetItem(host, ByHost.GetValueOrDefault(host, []).Add(disk)),
            }
            : this;

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot) => snapshot;

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) =>
        snapshot.Settings.MeasuresDisks ? snapshot : snapshot with { DiskIo = None };
}
