using System.Security.Authentication;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Clustermgr.Client;
using Clustermgr.Formatting;
using Clustermgr.Sources.Sidecars;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Discovery;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(SidecarReport))]
internal sealed partial class SidecarJson : JsonSerializerContext;

/// <summary>Queries the sidecars of the other members.</summary>
internal sealed class SidecarClient(TimeProvider time)
{
    private const int MaxBytes = 4 << 20;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>A sidecar that requires a login or a certificate is rarely queried, to keep its log clean.</summary>
    private static readonly TimeSpan PauseAfterRefusal = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<Uri, long> _refusedAt = [];

    public bool WasRefused => !_refusedAt.IsEmpty;

    /// <summary>Returns the name that a sidecar gives its member, so that all sidecars use the same names; null if the
    /// request fails. A sidecar that polls 127.0.0.1 names its member after its machine.</summary>
    public async Task<string?> FindNameAsync(
        Uri exporter,
        string cluster,
        ulong node,
        HttpMessageHandler connections,
        CancellationToken ct
    )
    {
        var path = $"api/v1/clusters/{Uri.EscapeDataString(cluster)}";
        return (await GetAsync(exporter, path, ReadName, connections, ct)).Value;

        string? ReadName(JsonNode? page) =>
            page
                ?["cluster"]?["memberList"]?.AsArray()
                .Where(member => (string?)member?["nodeId"] == $"{node}")
                .Select(member => (string?)member!["name"])
                .FirstOrDefault(name => name is not null && ClusterReader.ValidateName(name).Length == 0);
    }

    /// <summary>Reads a sidecar's vote, and adds the result to what is known of that sidecar.</summary>
    public async Task<SidecarRecord> ReadAsync(
        Uri exporter,
        string cluster,
        FoundPeer peer,
        SidecarRecord? known,
        HttpMessageHandler connections,
        CancellationToken ct
    )
    {
        var (isAnswered, report) = await GetAsync(exporter, "api/v1/exporter", ReadReport, connections, ct);
        known ??= new(peer.Name, peer.Node, peer.HasSidecar ? SidecarState.Gone : SidecarState.NeverSeen);
        return isAnswered ? known.AddAnswer(report) : known.AddMiss();

        SidecarReport? ReadReport(JsonNode? page) =>
            page?["sidecar"]?.Deserialize(SidecarJson.Default.SidecarReport) is { } read
            && read.Cluster == cluster
            && read.MemberPort == new Uri(peer.Url).Port
            && (read.NodeId is null || read.NodeId == $"{peer.Node}")
            && read.Clear.All(labels => labels is not null)
                ? read with
                {
                    DeliveryFailure = read.DeliveryFailure is { } text ? TextSanitizer.Clean(text) : null,
                }
                : null;
    }

    private async Task<(bool IsAnswered, T? Value)> GetAsync<T>(
        Uri exporter,
        string path,
        Func<JsonNode?, T?> read,
        HttpMessageHandler connections,
        CancellationToken ct
    )
        where T : class
    {
        if (_refusedAt.TryGetValue(exporter, out var refusedAt) && time.GetElapsedTime(refusedAt) < PauseAfterRefusal)
        {
            return (true, null);
        }
        try
        {
            return (true, read(JsonNode.Parse(await Deadline.RunAsync(RequestAsync, Timeout, time, ct))));
        }
        catch (HttpRequestException e)
            when (e.StatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden
                || e.InnerException is AuthenticationException { InnerException: not IOException }
            )
        {
            _refusedAt[exporter] = time.GetTimestamp();
            return (true, null);
        }
        catch (Exception e)
            when (e
                    is JsonException
                        or InvalidOperationException
                        or ArgumentException
                        or HttpRequestException { StatusCode: not null }
            )
        {
            return (true, null);
        }
        catch (Exception e) when (HttpApi.IsFailure(e) || e is TimeoutException)
        {
            ct.ThrowIfCancellationRequested();
            return (false, null);
        }

        async Task<byte[]> RequestAsync(CancellationToken stop)
        {
            using var http = new HttpClient(connections, disposeHandler: false)
            {
                MaxResponseContentBufferSize = MaxBytes,
            };
            return await http.GetByteArrayAsync(new Uri(exporter, path), stop);
        }
    }
}
