using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.History;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Commands;

/// <summary>Reads the API of a running exporter. Every failure is an <see cref="ExporterException"/>.</summary>
internal sealed class ExporterClient(ExporterAddress address, TimeSpan timeout, HttpMessageHandler? transport = null)
    : IDisposable
{
    private const int MaxBytes = 256 << 20;

    private readonly HttpClient _http = address.Connect(timeout, MaxBytes, transport);

    public Task<AlertListDocument> GetAlertsAsync(CancellationToken ct) =>
        GetAsync(ApiEndpoints.Alerts, ExporterJson.Default.AlertListDocument, ct);

    public Task<ApiClusterList> GetClustersAsync(bool withReports, CancellationToken ct) =>
        GetAsync(
            ApiEndpoints.Clusters + (withReports ? $"?{ApiEndpoints.Report}" : ""),
            ExporterJson.Default.ApiClusterList,
            ct
        );

    /// <param name="extra">A query parameter from <see cref="ApiEndpoints"/> that adds a section to the
    /// response.</param>
    public Task<ApiClusterResponse> GetClusterAsync(string name, string extra, CancellationToken ct) =>
        GetAsync(
            $"{ApiEndpoints.Clusters}/{Uri.EscapeDataString(name)}?{extra}",
            ExporterJson.Default.ApiClusterResponse,
            ct
        );

    /// <summary>Returns the reports on those of the clusters that the exporter polls. Several come in one request:
    /// hundreds of requests would exceed its rate limit.</summary>
    public async Task<IEnumerable<ApiClusterResponse>> GetReportsAsync(HashSet<string> names, CancellationToken ct)
    {
        try
        {
            var pages =
                names.Count == 1
                    ? [await GetClusterAsync(names.Single(), ApiEndpoints.Report, ct)]
                    : (await GetClustersAsync(withReports: true, ct)).Reports ?? [];
            return pages.Where(page => page.Report is { } report && names.Contains(report.Cluster));
        }
        catch (ExporterException e) when (e.Status == HttpStatusCode.NotFound)
        {
            return [];
        }
    }

    public Task<IncidentList> GetIncidentsAsync(string query, CancellationToken ct) =>
        GetAsync($"{ApiEndpoints.Incidents}?{query}", HistoryJson.Default.IncidentList, ct);

    public Task<JsonObject> GetJsonAsync(string path, CancellationToken ct) =>
        GetAsync(path, ExporterJson.Default.JsonObject, ct);

    public async Task<string> GetTextAsync(string path, CancellationToken ct) =>
        Encoding.UTF8.GetString(await SendAsync(HttpMethod.Get, path, ct));

    public Task<ExporterDocument> GetExporterAsync(CancellationToken ct) =>
        GetAsync(ExporterDocument.Path, ExporterJson.Default.ExporterDocument, ct);

    public Task<string> GetMetricsAsync(string path, string cluster, CancellationToken ct) =>
        GetTextAsync($"{path}?cluster={Uri.EscapeDataString(cluster)}", ct);

    public Task RaiseTestPageAsync(string cluster, Guid id, CancellationToken ct) =>
        SendAsync(HttpMethod.Put, $"{WebPaths.TestPage}?cluster={Uri.EscapeDataString(cluster)}&id={id:N}", ct);

    /// <summary>Refuses an exporter that nobody has named, if it polls other members under a cluster's name.
    /// A cluster that has only dns+ names has no members to compare yet.</summary>
    public async Task CheckMembersAsync(IEnumerable<ClusterConfig> clusters, CancellationToken ct)
    {
        if (!address.IsGuessed || !clusters.Any())
        {
            return;
        }
        var names = (await GetClustersAsync(withReports: false, ct)).Clusters.Select(watched => watched.Name);
        if (
            clusters.IntersectBy(names, cluster => cluster.Name).FirstOrDefault(cluster => !cluster.Members.IsEmpty)
                is { } cluster
            && !(await GetClusterAsync(cluster.Name, "", ct)).Facts.Polls(cluster)
        )
        {
            throw new ExporterException($"the exporter at {address.Url} watches other members as {cluster.Name}");
        }
    }

    public void Dispose() => _http.Dispose();

    private string NotAnExporter => $"what answers at {address.Url} is not an exporter, or has another version";

    private async Task<T> GetAsync<T>(string path, JsonTypeInfo<T> type, CancellationToken ct)
    {
        try
        {
            return JsonSerializer.Deserialize(await SendAsync(HttpMethod.Get, path, ct), type)
                ?? throw new JsonException();
        }
        catch (JsonException)
        {
            throw new ExporterException(NotAnExporter);
        }
    }

    private async Task<byte[]> SendAsync(HttpMethod method, string path, CancellationToken ct)
    {
        try
        {
            using var request = new HttpRequestMessage(method, path.TrimStart('/'));
            using var response = await _http.SendAsync(request, ct);
            var body = await response.Content.ReadAsByteArrayAsync(ct);
            return response.IsSuccessStatusCode
                ? body
                : throw new ExporterException(DescribeRefusal(response.StatusCode, body), response.StatusCode);
        }
        catch (Exception e) when (address.DescribeFailure(e, timeout, "--exporter.ca-file") is { } reason)
        {
            throw new ExporterException($"no answer from {address.Url}: {reason}");
        }
        catch (JsonException)
        {
            throw new ExporterException(NotAnExporter);
        }
    }

    private string DescribeRefusal(HttpStatusCode status, byte[] body) =>
        status switch
        {
            HttpStatusCode.Unauthorized when address.Login is null =>
                $"the exporter at {address.Url} requires a login; give --exporter.username and --exporter.password-file",
            HttpStatusCode.Unauthorized => $"the exporter at {address.Url} refuses the login",
            HttpStatusCode.NotFound when JsonSerializer.Deserialize(body, ExporterJson.Default.ApiError) is { } error =>
                error.Error,
            _ => $"the exporter at {address.Url} answers with HTTP {(int)status}",
        };
}

internal sealed record ApiError(string Error);

/// <param name="Reports">Null if reports were not requested.</param>
internal sealed record ApiClusterList(
    ApiListedCluster[] Clusters,
    ApiClusterResponse[]? Reports = null,
    string TelemetryPath = "/metrics"
);

internal sealed record ApiListedCluster(
    string Name,
    string[]? MemberNames = null,
    int? MembersUp = null,
    [property: JsonPropertyName("sidecar")] bool PollsOneMember = false,
    bool PolledOnce = true
);

/// <summary>The fields of a cluster that commands use.</summary>
internal sealed record ApiCluster(
    [property: JsonPropertyName("sidecar")] bool PollsOneMember,
    string Verdict,
    int Pages,
    int Tickets,
    ApiName[] MemberList,
    ApiIncident[] Incidents,
    ApiService[]? Services = null,
    ApiNodeType[]? NodeTypes = null,
    ApiRequests? Requests = null,
    ApiSwitch[]? Switches = null
)
{
    public bool Polls(ClusterConfig cluster) => cluster.Members.Any(Polls);

    /// <summary>Whether the exporter watches every member, access service and task that a file lists.</summary>
    public bool WatchesAll(ClusterConfig cluster) =>
        cluster.Members.All(Polls)
        && cluster.Access.All(url =>
            (Requests?.Services ?? []).Any(name => MemberUrl.IsSameAddress(name, url.Authority))
        )
        && cluster.Tasks.All(task => (Switches ?? []).Contains(new(task.Key, task.Value)));

    private bool Polls(MemberConfig member) =>
        MemberList.Any(listed => MemberUrl.IsSameAddress(listed.Address, member.Address));
}

internal sealed record ApiRequests(string[]? Services = null);

internal sealed record ApiSwitch(string Key, bool? Expected = null);

internal sealed record ApiNodeType(string NodeType, ApiIdc[] Idcs);

internal sealed record ApiIdc(string Idc, long? Expired = null);

internal sealed record ApiService(string[]? OfflineHosts = null, int[]? OfflineSeconds = null);

internal sealed record ApiIncident(string Harm);

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(AlertListDocument))]
[JsonSerializable(typeof(ApiClusterList))]
[JsonSerializable(typeof(ApiError))]
[JsonSerializable(typeof(ClusterShare))]
[JsonSerializable(typeof(JsonObject))]
[JsonSerializable(typeof(ExporterDocument))]
internal sealed partial class ExporterJson : JsonSerializerContext;
