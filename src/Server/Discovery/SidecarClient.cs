using System.Security.Authentication;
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
[JsonSerializable(typeof(PeerAnswer))]
internal sealed partial class SidecarJson : JsonSerializerContext;

/// <summary>What a sidecar reads of the answers of another one. All other fields are skipped without being stored.
/// </summary>
internal sealed record PeerAnswer(SidecarReport? Sidecar = null, PeerAnswer.ClusterPart? Cluster = null)
{
    internal sealed record ClusterPart(IReadOnlyList<MemberPart?>? MemberList = null);

    internal sealed record MemberPart(string? Name = null, string? NodeId = null);
}

/// <summary>Queries the sidecars of the other members.</summary>
internal sealed class SidecarClient(TimeProvider time)
{
    private const int MaxBytes = 1 << 20;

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

        string? ReadName(PeerAnswer? answer) =>
            (answer?.Cluster?.MemberList ?? [])
                .Where(member => member?.NodeId == $"{node}")
                .Select(member => member!.Name)
                .FirstOrDefault(name => name is not null && ClusterReader.ValidateName(name).Length == 0);
    }

    /// <summary>Reads a sidecar's vote, and adds the result to what is known of that sidecar.</summary>
    public async Task<SidecarRecord> ReadAsync(
        Uri exporter,
        string cluster,
        FoundPeer peer,
        SidecarRecord? known,
        TimeSpan pollInterval,
        HttpMessageHandler connections,
        CancellationToken ct
    )
    {
        var (isAnswered, report) = await GetAsync(exporter, "api/v1/exporter", ReadReport, connections, ct);
        known ??= new(peer.Name, peer.Node, peer.HasSidecar ? SidecarState.Gone : SidecarState.NeverSeen);
        return isAnswered ? known.AddAnswer(report, pollInterval) : known.AddMiss();

        SidecarReport? ReadReport(PeerAnswer? answer) =>
            answer?.Sidecar is { } read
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
        Func<PeerAnswer?, T?> read,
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
            var json = await Deadline.RunAsync(RequestAsync, Timeout, time, ct);
            return (true, read(JsonSerializer.Deserialize(json, SidecarJson.Default.PeerAnswer)));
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
