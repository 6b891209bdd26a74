using Clustermgr.Client;
using Refit;

namespace Clustermgr.Sources.Hosts;

/// <summary>Each probe uses a new connection, because only connecting distinguishes a hung process from a dead
/// host.</summary>
[Headers("Connection: close")]
public interface IProbeReads
{
    [Get("/metrics")]
    [Headers("Accept-Encoding: gzip")]
    Task<HttpResponseMessage> GetMetricsAsync(CancellationToken ct);

    [Get("/inspect/stat")]
    Task<HttpResponseMessage> GetInspectionAsync(CancellationToken ct);

    [Get("/inspect/stat/diskid/{disk}")]
    Task<HttpResponseMessage> GetDiskInspectionAsync(ulong disk, CancellationToken ct);

    [Get("/shard/stat/diskid/{disk}/vuid/{vuid}/bid/{bid}")]
    Task<HttpResponseMessage> GetShardAsync(ulong disk, ulong vuid, ulong bid, CancellationToken ct);

    [Get("/access/status")]
    Task<HttpResponseMessage> GetAccessStatusAsync(CancellationToken ct);

    [Get("/{path}")]
    Task<HttpResponseMessage> GetAsync(
        string path,
        [Property(ClustermgrTransport.OnConnecting)] Action<bool> onConnecting,
        CancellationToken ct
    );
}
