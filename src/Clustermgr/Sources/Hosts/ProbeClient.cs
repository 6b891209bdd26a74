using System.IO.Compression;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Parsing;
using Clustermgr.Sources.Access;
using Clustermgr.Sources.Disks;
using Clustermgr.Timing;

namespace Clustermgr.Sources.Hosts;

/// <summary>A disk in a blobnode's /stat response. Host and ClusterId are null if the fields are absent.</summary>
public sealed record LoadedDisk(ulong Id, bool IsBroken, string? Host, ulong? ClusterId, string Path = "");

/// <summary>Probes blobnodes, proxies and schedulers over HTTP. The caller disposes the transport.</summary>
public sealed class ProbeClient(
    HttpMessageHandler transport,
    ClusterConfig cluster,
    TimeSpan timeout,
    TimeProvider time
)
{
    internal const string MetricsTimeout = "/metrics times out";

    /// <summary>A blobnode's /stat takes about 420 bytes per disk.</summary>
    private const int MaxBodyBytes = 1 << 20;

    /// <summary>The other statuses are 1 (normal), 4 (repaired) and 5 (dropped).</summary>
    private const int BrokenStatus = 2,
        RepairingStatus = 3;

    /// <param name="listsDisks">True to request a blobnode's /stat with a token, which is valid for that path only.
    /// False to request /, which needs no token.</param>
    public async Task<ProbeResult> ProbeAsync(Uri url, bool listsDisks, CancellationToken ct)
    {
        var api = HttpApi.Create<IProbeReads>(
            transport,
            new ClientOptions(url, listsDisks ? cluster.Secret?.Reveal() : null, timeout, MaxBodyBytes),
            time
        );
        var started = time.GetTimestamp();
        bool? isAccepted = null;
        try
        {
            var result = await Deadline.RunAsync(SendAsync, timeout, time, ct);
            var took = time.GetElapsedTime(started);
            return result with { Took = took, WasLate = WatchedTime.WasLate(time, took) };
        }
        catch (Exception e) when (HttpApi.IsFailure(e))
        {
            ct.ThrowIfCancellationRequested();
            var isResolving = isAccepted is null && cluster.Proxy is null && url.HostNameType == UriHostNameType.Dns;
            return e.GetBaseException() switch
            {
                TimeoutException when isAccepted is true => new(ProbeOutcome.Hung),
                SocketException { SocketErrorCode: SocketError.TooManyOpenSockets } => FailedLocally(
                    "no file descriptor is left"
                ),
                SocketException when cluster.Proxy is not null => FailedLocally(
                    "the proxy of proxy_url cannot be reached"
                ),
                SocketException { SocketErrorCode: SocketError.ConnectionRefused } => new(ProbeOutcome.Refused),
                SocketException
                {
                    SocketErrorCode: SocketError.NetworkUnreachable
                        or SocketError.NetworkDown
                        or SocketError.AddressNotAvailable
                        or SocketError.AccessDenied
                } => FailedLocally("there is no route to them"),
                var cause
                    when (cause is TimeoutException && isResolving)
                        || TransportFailure.FromException(e, url.Scheme).Outcome == Outcome.Dns => FailedLocally(
                    "their host names do not resolve"
                ),
                TimeoutException or HttpRequestException { StatusCode: HttpStatusCode.GatewayTimeout } => TimedOut(),
                _ => new(ProbeOutcome.Unreachable),
            };
        }

        async Task<ProbeResult> SendAsync(CancellationToken stop)
        {
            using var response = await api.GetAsync(listsDisks ? "stat" : "", accepted => isAccepted = accepted, stop);
            var type = response.Content.Headers.ContentType?.MediaType;
            return (int)response.StatusCode switch
            {
                407 => FailedLocally("the proxy in proxy_url rejects the credentials"),
                502 or 503 => new(ProbeOutcome.Unreachable),
                504 => TimedOut(),
                // CubeFS rejects a token with an empty 403 and never sends HTML, so anything else is another server.
                403 when type is null && response.Content.Headers.ContentLength is null or 0 => new(
                    ProbeOutcome.Answers
                )
                {
                    IsRejected = listsDisks,
                },
                403 when !listsDisks && await IsKeptLocalAsync(response.Content, stop) => new(ProbeOutcome.Answers),
                var status when status == 403 || type == "text/html" => new(ProbeOutcome.Foreign),
                200 when listsDisks => await ReadDisksAsync(response.Content, stop),
                < 500 when listsDisks => new(ProbeOutcome.Foreign),
                _ => new(ProbeOutcome.Answers),
            };
        }
    }

    /// <summary>Reads a blobnode's /metrics, which needs no token.</summary>
    /// <param name="isRetry">Allows four times the timeout, because the response may be very large.</param>
    public Task<(BlobnodeCounters? Counters, string? Failure)> ReadDiskCountersAsync(
        Uri url,
        ulong? clusterId,
        bool isRetry,
        CancellationToken ct
    ) => ReadMetricsAsync(url, (body, stop) => DiskMetricsParser.ParseAsync(body, clusterId, stop), isRetry, ct);

    /// <summary>Null if the access service does not respond. The rest of the response can contain secrets.</summary>
    public async Task<AccessListing?> ReadAccessListingAsync(Uri url, CancellationToken ct)
    {
        var options = new ClientOptions(url, null, timeout, MaxBodyBytes);
        var format = new ResponseFormat<AccessListing>("no clusters", body => JsonBody.Read(body, Read))
        {
            WhenRefused = new([], []),
            WhenUnknown = new([], []),
        };
        return (
            await new ApiCaller(options, time).AskAsync(
                format,
                HttpApi.Create<IProbeReads>(transport, url).GetAccessStatusAsync,
                ct
            )
        ).Value;

        static AccessListing Read(JsonElement status) =>
            new(
                [
                    .. status
                        .GetProperty("clusters")
                        .EnumerateArray()
                        .Select(served => served.GetProperty("cluster_id").GetUInt64()),
                ],
                status.TryGetProperty("services", out var clusters) && clusters.ValueKind == JsonValueKind.Object
                    ? [.. clusters.EnumerateObject().SelectMany(cluster => ReadProxies(cluster.Value))]
                    : []
            )
            {
                PutQuorums = ListFields(status, "config", "code_mode_put_quorums")
                    .DistinctBy(ReadNumber)
                    .ToImmutableDictionary(ReadNumber, mode => mode.Value.GetInt32()),
                HasNoLimiter =
                    ListFields(status, "limit").Any() && !ListFields(status, "limit", "config", "name_rps").Any(),
            };

        // Empty unless there is an object at that path.
        static IEnumerable<JsonProperty> ListFields(JsonElement node, params string[] path) =>
            node.ValueKind != JsonValueKind.Object ? []
            : path is not [var name, .. var rest] ? node.EnumerateObject()
            : node.TryGetProperty(name, out var inner) ? ListFields(inner, rest)
            : [];

        static int ReadNumber(JsonProperty mode) => int.TryParse(mode.Name, out var number) ? number : 0;

        static IEnumerable<string> ReadProxies(JsonElement services) =>
            services.TryGetProperty("PROXY", out var urls) && urls.ValueKind == JsonValueKind.Array
                ? urls.EnumerateArray().Select(proxy => proxy.GetString() ?? "")
                : [];
    }

    internal async Task<(T? Counters, string? Failure)> ReadMetricsAsync<T>(
        Uri url,
        Func<Stream, CancellationToken, Task<T>> parse,
        bool isRetry,
        CancellationToken ct
    )
        where T : class
    {
        try
        {
            return (await Deadline.RunAsync(ReadAsync, timeout * (isRetry ? 4 : 1), time, ct), null);
        }
        catch (Exception e) when (HttpApi.IsFailure(e) || e is InvalidDataException)
        {
            ct.ThrowIfCancellationRequested();
            return (
                null,
                e switch
                {
                    HttpRequestException { StatusCode: { } status } => $"/metrics answers HTTP {(int)status}",
                    InvalidDataException => "/metrics is too large or invalid",
                    TimeoutException => MetricsTimeout,
                    _ => "/metrics cannot be reached",
                }
            );
        }

        async Task<T> ReadAsync(CancellationToken stop)
        {
            using var response = await HttpApi.Create<IProbeReads>(transport, url).GetMetricsAsync(stop);
            response.EnsureSuccessStatusCode();
            var raw = await response.Content.ReadAsStreamAsync(stop);
            await using var body = response.Content.Headers.ContentEncoding.Contains("gzip")
                ? new GZipStream(raw, CompressionMode.Decompress)
                : raw;
            return await parse(body, stop);
        }
    }

    /// <summary>Null unless the blobnode keeps a disk's count of bad shards, as master does since December
    /// 2026.</summary>
    public async Task<long?> CountBadShardsAsync(Uri url, ulong disk, CancellationToken ct)
    {
        var counts = await AskBlobnodeAsync<long[]>(
            url,
            (api, stop) => api.GetDiskInspectionAsync(disk, stop),
            stat => [stat.GetProperty($"{disk}").GetProperty("bad_shards").GetUInt32()],
            ct
        );
        return counts?[0];
    }

    /// <summary>Lists the disks whose inspection has finished. Only master up to June 2026 reports that.</summary>
    public async Task<List<ulong>> ListInspectedDisksAsync(Uri url, CancellationToken ct)
    {
        return await AskBlobnodeAsync(url, (api, stop) => api.GetInspectionAsync(stop), ReadFinished, ct) ?? [];

        static List<ulong> ReadFinished(JsonElement stat) =>
            [
                .. from disk in stat.GetProperty("progress").EnumerateObject()
                where disk.Value.GetInt32() == 100
                select ulong.TryParse(disk.Name, out var id) ? id : 0,
            ];
    }

    /// <returns>Null if the blobnode does not say.</returns>
    public async Task<bool?> IsShardDeletedAsync(Uri url, ulong disk, ShardId shard, CancellationToken ct)
    {
        const int DiskNotFound = 611,
            UnitNotFound = 621,
            ShardNotFound = 651;
        var api = HttpApi.Create<IProbeReads>(
            transport,
            new ClientOptions(url, cluster.Secret?.Reveal(), timeout, MaxBodyBytes),
            time
        );
        try
        {
            using var response = await Deadline.RunAsync(
                stop => api.GetShardAsync(disk, shard.Vuid, shard.Bid, stop),
                timeout,
                time,
                ct
            );
            return (int)response.StatusCode switch
            {
                DiskNotFound or UnitNotFound or ShardNotFound => true,
                < 500 => false,
                _ => null,
            };
        }
        catch (Exception e) when (HttpApi.IsFailure(e))
        {
            ct.ThrowIfCancellationRequested();
            return null;
        }
    }

    private async Task<T?> AskBlobnodeAsync<T>(
        Uri url,
        Func<IProbeReads, CancellationToken, Task<HttpResponseMessage>> send,
        Func<JsonElement, T> read,
        CancellationToken ct
    )
        where T : class
    {
        var options = new ClientOptions(url, cluster.Secret?.Reveal(), timeout, MaxBodyBytes);
        var format = new ResponseFormat<T>("unexpected format", body => JsonBody.Read(body, read));
        var api = HttpApi.Create<IProbeReads>(transport, options, time);
        return (await new ApiCaller(options, time).AskAsync(format, stop => send(api, stop), ct)).Value;
    }

    private ProbeResult TimedOut() => new(ProbeOutcome.Unreachable) { MayBeHung = cluster.Proxy is not null };

    private static ProbeResult FailedLocally(string reason) => new(ProbeOutcome.LocalFailure) { LocalReason = reason };

    /// <summary>After December 2026, CubeFS refuses / to other hosts, with one short line.</summary>
    private static async Task<bool> IsKeptLocalAsync(HttpContent content, CancellationToken ct) =>
        content.Headers.ContentLength < 100
        && (await content.ReadAsByteArrayAsync(ct)).AsSpan().IndexOf("only accessible from localhost"u8) >= 0;

    private static async Task<ProbeResult> ReadDisksAsync(HttpContent content, CancellationToken ct)
    {
        try
        {
            await content.LoadIntoBufferAsync(MaxBodyBytes, ct);
        }
        catch (HttpRequestException e) when (e.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            return new(ProbeOutcome.Answers);
        }

        var disks = JsonBody.Read<List<LoadedDisk>>(await content.ReadAsByteArrayAsync(ct), rows =>
            rows.ValueKind == JsonValueKind.Null ? [] : [.. rows.EnumerateArray().Select(ReadDisk)]
        );
        return disks is null ? new(ProbeOutcome.Foreign) : new(ProbeOutcome.Answers) { Disks = disks };
    }

    private static LoadedDisk ReadDisk(JsonElement row) =>
        new(
            row.GetProperty("disk_id").GetUInt64(),
            row.TryGetProperty("status", out var status) && status.GetInt32() is BrokenStatus or RepairingStatus,
            row.TryGetProperty("host", out var host) ? host.GetString() : null,
            row.TryGetProperty("cluster_id", out var id) ? id.GetUInt64() : null,
            MemberText.Truncate(row.TryGetProperty("path", out var path) ? path.GetString() ?? "" : "", out _)
        );
}
