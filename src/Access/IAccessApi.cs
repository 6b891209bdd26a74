using Refit;

namespace ClustermgrExporter.Access;

/// <summary>The endpoints of the access service that the canary uses. All bodies except blob data are JSON.</summary>
internal interface IAccessApi
{
    /// <summary>Allocates a location for a blob without writing data.</summary>
    [Post("/alloc")]
    Task<HttpResponseMessage> AllocateAsync([Body] HttpContent place, CancellationToken ct);

    [Put("/putat?hashes=0")]
    Task<HttpResponseMessage> PutAtAsync(
        [AliasAs("clusterid")] ulong cluster,
        [AliasAs("volumeid")] ulong volume,
        [AliasAs("blobid")] ulong blob,
        int size,
        string token,
        [Body] HttpContent data,
        CancellationToken ct
    );

    /// <summary>Allocates and writes in one request; the fallback if /alloc or /putat is unavailable.</summary>
    [Put("/put?hashes=0")]
    Task<HttpResponseMessage> PutAsync(int size, [Body] HttpContent data, CancellationToken ct);

    [Post("/get")]
    Task<HttpResponseMessage> GetAsync([Body] HttpContent location, CancellationToken ct);

    [Post("/delete")]
    Task<HttpResponseMessage> DeleteAsync([Body] HttpContent locations, CancellationToken ct);

    [Get("/access/status")]
    Task<HttpResponseMessage> GetStatusAsync(CancellationToken ct);
}
