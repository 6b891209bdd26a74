using Refit;

namespace Clustermgr.Sources.Volumes;

/// <summary>Never add /volume/allocated/list: its handler reads a map without a lock, so a concurrent allocation
/// crashes clustermgr.</summary>
public interface IVolumeReads
{
    /// <summary>After the last batch, clustermgr returns 200 with an empty body.</summary>
    [Get("/volume/list")]
    Task<HttpResponseMessage> ListAsync(int count, ulong? marker, CancellationToken ct);

    /// <summary>Returns an empty body if no volume has the status: 2 active, 3 locked or 4 unlocking.</summary>
    [Get("/v2/volume/list")]
    Task<HttpResponseMessage> ListByStatusAsync(int status, CancellationToken ct);
}
