using Refit;

namespace Clustermgr.Sources.Disks;

public interface IDiskReads
{
    /// <param name="host">The URL of a blobnode to filter by; null for all blobnodes.</param>
    [Get("/disk/list")]
    Task<HttpResponseMessage> ListAsync(int? status, int count, ulong? marker, string? host, CancellationToken ct);

    /// <summary>CubeFS has this endpoint since v3.6.0. Shardnode disks are numbered separately from blobnode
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
