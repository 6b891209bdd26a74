using System.Text.Json.Nodes;
using Clustermgr.Client;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Discovery;

/// <summary>Queries another sidecar for the name of its member, so that all sidecars of a cluster use the same member
/// names. A sidecar that polls 127.0.0.1 names its member after its machine.</summary>
internal sealed class NeighbourNames
{
    private const int MaxBytes = 4 << 20;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>Sidecars that require a login or a certificate. They are not queried again, to keep their logs
    /// clean.</summary>
    private readonly ConcurrentDictionary<Uri, bool> _refusing = [];

    public bool WasRefused => !_refusing.IsEmpty;

    /// <returns>The member's name, or null if the request fails or the sidecar does not know the member.</returns>
    public async Task<string?> FindAsync(
        Uri exporter,
        string cluster,
        ulong node,
        HttpMessageHandler connections,
        CancellationToken ct
    )
    {
        if (_refusing.ContainsKey(exporter))
        {
            return null;
        }
        using var http = new HttpClient(connections, disposeHandler: false)
        {
            BaseAddress = exporter,
            Timeout = Timeout,
            MaxResponseContentBufferSize = MaxBytes,
        };
        try
        {
            var page = JsonNode.Parse(
                await http.GetByteArrayAsync($"api/v1/clusters/{Uri.EscapeDataString(cluster)}", ct)
            );
            return page
                ?["cluster"]?["memberList"]?.AsArray()
                .Where(member => (string?)member?["nodeId"] == $"{node}")
                .Select(member => (string?)member!["name"])
                .FirstOrDefault(name => name is not null && ClusterReader.ValidateName(name).Length == 0);
        }
        catch (Exception e) when (HttpApi.IsFailure(e) || e is JsonException or InvalidOperationException)
        {
            ct.ThrowIfCancellationRequested();
            if (
                e
                is HttpRequestException { StatusCode: HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden }
                    or HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError }
            )
            {
                _refusing[exporter] = true;
            }
            return null;
        }
    }
}
