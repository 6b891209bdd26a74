using Refit;

namespace Clustermgr.Sources.Disks;

public static class DiskRequests
{
    private const int Normal = 1;

    private static readonly ResponseFormat<DiskBatch> Disks = new(DiskBatchParser.Parse);
    private static readonly ResponseFormat<DiskBatch> DisksWithChunks = new(DiskBatchParser.ParseWithChunks);
    private static readonly ResponseFormat<DiskJobs> Jobs = new(DiskJobsParser.Parse);
    private static readonly ResponseFormat<UnitList> Units = new(UnitList.Parse);

    /// <summary>Lists one batch of the disks in a state. Dropping is a flag rather than a status in clustermgr, and has
    /// a separate, unpaginated endpoint.</summary>
    public static Task<Answer<DiskBatch>> ListDisksAsync(
        this ClustermgrClient client,
        DiskState kind,
        ulong marker,
        CancellationToken ct
    ) =>
        kind == DiskState.Dropping
            ? client.AskAsync(Disks, client.Get<IDiskReads>().ListDroppingAsync, ct)
            : client.ListAsync(Disks, GetStatus(kind), marker, null, ct);

    /// <summary>Lists the normal disks of one blobnode, which always fit in one batch.</summary>
    public static Task<Answer<DiskBatch>> ListNormalDisksAsync(
        this ClustermgrClient client,
        string host,
        CancellationToken ct
    ) => client.ListAsync(Disks, Normal, 0, host, ct);

    /// <summary>Lists one batch of normal disks, with chunk counts. Pass marker 0 for the first batch.</summary>
    public static Task<Answer<DiskBatch>> ListNormalDisksAsync(
        this ClustermgrClient client,
        ulong marker,
        CancellationToken ct
    ) => client.ListAsync(DisksWithChunks, Normal, marker, null, ct);

    /// <summary>Lists the disks, in any state, whose IDs are higher than <paramref name="known"/>.</summary>
    public static Task<Answer<DiskBatch>> ListNewDisksAsync(
        this ClustermgrClient client,
        ulong known,
        CancellationToken ct
    ) => client.ListAsync(Disks, null, known, null, ct);

    public static Task<Answer<DiskBatch>> ListShardnodeDisksAsync(
        this ClustermgrClient client,
        DiskState kind,
        ulong marker,
        CancellationToken ct
    ) =>
        client.AskAsync(
            Disks,
            stop =>
                client
                    .Get<IDiskReads>()
                    .ListOfShardnodesAsync(
                        GetStatus(kind),
                        ClustermgrClient.BatchSize,
                        ClustermgrClient.GetMarker(marker),
                        stop
                    ),
            ct
        );

    public static Task<Answer<UnitList>> ListUnitsAsync(
        this ClustermgrClient client,
        ulong disk,
        CancellationToken ct
    ) => client.AskAsync(Units, stop => client.Get<IDiskReads>().ListUnitsAsync(disk, stop), ct);

    /// <summary>Lists the first few scheduler jobs of a disk. The task is disk_repair or disk_drop.</summary>
    public static Task<Answer<DiskJobs>> ListJobsAsync(
        this ClustermgrClient client,
        string task,
        ulong disk,
        CancellationToken ct
    ) =>
        client.AskAsync(
            Jobs,
            stop => client.Get<IDiskReads>().ListValuesAsync($"{task}-{disk}-", Thresholds.MaxJobsOfDisk, stop),
            ct
        );

    private static int GetStatus(DiskState kind) =>
        kind switch
        {
            DiskState.Broken => 2,
            DiskState.Repairing => 3,
            DiskState.Repaired => 4,
            DiskState.Dropped => 5,
            _ => Normal,
        };

    private static Task<Answer<DiskBatch>> ListAsync(
        this ClustermgrClient client,
        ResponseFormat<DiskBatch> format,
        int? status,
        ulong marker,
        string? host,
        CancellationToken ct
    ) =>
        client.AskAsync(
            format,
            stop =>
                client
                    .Get<IDiskReads>()
                    .ListAsync(status, ClustermgrClient.BatchSize, ClustermgrClient.GetMarker(marker), host, stop),
            ct
        );
}

public interface IDiskReads
{
    /// <param name="host">The URL of a blobnode to filter by; null for all blobnodes.</param>
    [Get("/disk/list")]
    Task<HttpResponseMessage> ListAsync(int? status, int count, ulong? marker, string? host, CancellationToken ct);

    /// <summary>Only CubeFS master has this endpoint. Shardnode disks are numbered separately from blobnode
    /// disks.</summary>
    [Get("/shardnode/disk/list")]
    Task<HttpResponseMessage> ListOfShardnodesAsync(int status, int count, ulong? marker, CancellationToken ct);

    [Get("/disk/droppinglist")]
    Task<HttpResponseMessage> ListDroppingAsync(CancellationToken ct);

    [Get("/volume/unit/list")]
    Task<HttpResponseMessage> ListUnitsAsync([AliasAs("disk_id")] ulong diskId, CancellationToken ct);

    /// <summary>Lists clustermgr's key-value store, where the scheduler keeps its jobs.</summary>
    [Get("/kv/list")]
    Task<HttpResponseMessage> ListValuesAsync(string prefix, int count, CancellationToken ct);
}
