using Refit;

namespace Clustermgr.Sources.Disks;

public static class DiskRequests
{
    private const int Normal = 1;

    private static readonly ResponseFormat<DiskBatch> Disks = new(DiskBatchParser.Parse);
    private static readonly ResponseFormat<DiskBatch> DisksWithChunks = new(DiskBatchParser.ParseWithChunks);
    private static readonly ResponseFormat<DiskJobs> Jobs = new(DiskJobsParser.Parse);
    private static readonly ResponseFormat<UnitList> Units = new(UnitList.Parse);

    /// <summary>One batch of a list of disks. Dropping is a flag beside the status of a disk, and has a list of a
    /// single batch.</summary>
    /// <param name="marker">The marker of the previous batch; 0 for the first.</param>
    public static Task<Answer<DiskBatch>> ListDisksAsync(
        this ClustermgrClient client,
        DiskState kind,
        ulong marker,
        CancellationToken ct
    ) =>
        kind == DiskState.Dropping
            ? client.AskAsync(Disks, client.Get<IDiskReads>().ListDroppingAsync, ct)
            : client.ListAsync(Disks, GetStatus(kind), marker, null, ct);

    /// <summary>The normal disks of one blobnode, which fit in one batch.</summary>
    public static Task<Answer<DiskBatch>> ListNormalDisksAsync(
        this ClustermgrClient client,
        string host,
        CancellationToken ct
    ) => client.ListAsync(Disks, Normal, 0, host, ct);

    /// <summary>One batch of all normal disks, with their chunks; an empty one is the last.</summary>
    /// <param name="marker">The marker of the previous batch; 0 for the first.</param>
    public static Task<Answer<DiskBatch>> ListNormalDisksAsync(
        this ClustermgrClient client,
        ulong marker,
        CancellationToken ct
    ) => client.ListAsync(DisksWithChunks, Normal, marker, null, ct);

    /// <summary>Disks in any state that were registered after one that is known.</summary>
    public static Task<Answer<DiskBatch>> ListNewDisksAsync(
        this ClustermgrClient client,
        ulong known,
        CancellationToken ct
    ) => client.ListAsync(Disks, null, known, null, ct);

    /// <summary>One batch of the disks of shardnodes; an empty one is the last.</summary>
    /// <param name="kind">Null for the normal ones.</param>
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

    /// <summary>The first jobs of a disk that is repaired or dropped.</summary>
    /// <param name="task">disk_repair or disk_drop.</param>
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
    /// <param name="host">URL of the blobnode whose disks are listed; null for all.</param>
    [Get("/disk/list")]
    Task<HttpResponseMessage> ListAsync(int? status, int count, ulong? marker, string? host, CancellationToken ct);

    /// <summary>Disks of shardnodes, which are numbered separately; master only.</summary>
    [Get("/shardnode/disk/list")]
    Task<HttpResponseMessage> ListOfShardnodesAsync(int status, int count, ulong? marker, CancellationToken ct);

    [Get("/disk/droppinglist")]
    Task<HttpResponseMessage> ListDroppingAsync(CancellationToken ct);

    [Get("/volume/unit/list")]
    Task<HttpResponseMessage> ListUnitsAsync([AliasAs("disk_id")] ulong diskId, CancellationToken ct);

    /// <summary>Keys and values that the scheduler stores, such as its jobs.</summary>
    [Get("/kv/list")]
    Task<HttpResponseMessage> ListValuesAsync(string prefix, int count, CancellationToken ct);
}
