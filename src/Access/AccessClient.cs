using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Parsing;

namespace ClustermgrExporter.Access;

/// <summary>The HTTP client for one access service. Failures are returned, not thrown. The caller disposes the
/// transport.</summary>
/// <param name="maxSize">The size of the largest blob, in bytes.</param>
internal sealed class AccessClient(
    HttpMessageHandler transport,
    Uri url,
    string? secret,
    int maxSize,
    TimeProvider time
)
{
    private const int MaxAnswerBytes = 1 << 20;
    private const string NoAccess = "the response is not from an access service";

    /// <summary>A slower request counts as failed, as it would for a real client.</summary>
    public static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Long enough to receive the real error: the access service tries an unresponsive blobnode three times,
    /// for 5 s each.</summary>
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(18);

    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(4);

    private static readonly ResponseFormat<AccessStatus> Status = new("its status has an unexpected format", body =>
        JsonBody.Read(body, AccessStatus.Parse)
    );

    private ClientOptions Options => new(url, secret, RequestTimeout, maxSize + MaxAnswerBytes);

    private IAccessApi Api => field ??= HttpApi.Create<IAccessApi>(transport, Options, time);

    /// <summary>The validity of the TLS certificate of the last response; null without TLS.</summary>
    public CertificateValidity? Certificate { get; private set; }

    /// <param name="cluster">0 to let the access service choose the cluster, as clients do.</param>
    /// <param name="mode">0 to let the access service choose the code mode by size.</param>
    /// <returns>The blob's location; <see cref="StoredBlob.None"/> if the service has no /alloc endpoint;
    /// <see cref="StoredBlob.Refused"/> if the endpoint is forbidden.</returns>
    public Task<Answer<StoredBlob>> AllocateAsync(byte[] data, ulong cluster, int mode, CancellationToken ct) =>
        AllocateAsync(data, data.Length, cluster, mode, ct);

    /// <summary>Returns the number of the code mode that clients get for a size, or null on failure. No data is
    /// written.</summary>
    public async Task<int?> GetCodeModeAsync(long size, CancellationToken ct) =>
        (await AllocateAsync([], size, 0, 0, ct)).Value?.CodeMode;

    private Task<Answer<StoredBlob>> AllocateAsync(
        byte[] data,
        long size,
        ulong cluster,
        int mode,
        CancellationToken ct
    )
    {
        var format = CreateFormat(data) with { WhenUnknown = StoredBlob.None, WhenRefused = StoredBlob.Refused };
        var json = $$"""{"size":{{size}},"blob_size":4194304,"assign_cluster_id":{{cluster}},"code_mode":{{mode}}}""";
        return AskAsync(format, RequestTimeout, stop => Api.AllocateAsync(CreateJson(json), stop), ct);
    }

    /// <summary>Writes a blob to its allocated location. Returns <see cref="StoredBlob.Refused"/> if /putat is
    /// forbidden.</summary>
    public Task<Answer<StoredBlob>> PutAtAsync(StoredBlob place, CancellationToken ct)
    {
        var (size, content) = (place.Data.Length, new ByteArrayContent(place.Data));
        return AskAsync<StoredBlob>(
            new("", _ => place) { WhenEmpty = place, WhenRefused = StoredBlob.Refused },
            WriteTimeout,
            stop => Api.PutAtAsync(place.ClusterId, place.Volume, place.Id, size, place.Token, content, stop),
            ct
        );
    }

    public Task<Answer<StoredBlob>> PutAsync(byte[] data, CancellationToken ct) =>
        AskAsync(
            CreateFormat(data),
            WriteTimeout,
            stop => Api.PutAsync(data.Length, new ByteArrayContent(data), stop),
            ct
        );

    /// <summary>Reads a blob and compares all its bytes, because a failed read can be a 200 with a truncated
    /// body.</summary>
    public Task<Answer<StoredBlob>> GetAsync(StoredBlob blob, CancellationToken ct)
    {
        var format = new ResponseFormat<StoredBlob>("it returned data that differs from what was written", body =>
            body.Span.SequenceEqual(blob.Data) ? blob : null
        );
        var json = $$"""{"location":{{blob.Location}},"offset":0,"read_size":{{blob.Data.Length}}}""";
        return AskAsync(format, RequestTimeout, stop => Api.GetAsync(CreateJson(json), stop), ct);
    }

    /// <summary>Deletes blobs, and returns the blobs that could not be deleted.</summary>
    public Task<Answer<List<StoredBlob>>> DeleteAsync(IReadOnlyCollection<StoredBlob> blobs, CancellationToken ct)
    {
        var format = new ResponseFormat<List<StoredBlob>>(NoAccess, body =>
            JsonBody.Read(body, answer => StoredBlob.FindFailed(answer, blobs))
        )
        {
            WhenEmpty = [],
        };
        var json = $$"""{"locations":[{{string.Join(',', blobs.Select(blob => blob.Location))}}]}""";
        return AskAsync(format, RequestTimeout, stop => Api.DeleteAsync(CreateJson(json), stop), ct);
    }

    /// <summary>Checks that the access service responds. Its status endpoint depends on no other service.</summary>
    public Task<Answer<AccessStatus>> ProbeAsync(CancellationToken ct) =>
        CreateCaller(ProbeTimeout).AskAsync(Status, Api.GetStatusAsync, ct);

    public Task<Answer<AccessStatus>> GetStatusAsync(CancellationToken ct) =>
        CreateCaller(RequestTimeout).AskAsync(Status, Api.GetStatusAsync, ct);

    private static ResponseFormat<StoredBlob> CreateFormat(byte[] data) =>
        new(NoAccess, body => JsonBody.Read(body, answer => StoredBlob.Parse(answer, data)));

    private Task<Answer<T>> AskAsync<T>(ResponseFormat<T> format, TimeSpan wait, SendRequest send, CancellationToken ct)
        where T : class
    {
        return CreateCaller(wait).AskAsync(format, SendAsync, ct);

        async Task<HttpResponseMessage> SendAsync(CancellationToken stop)
        {
            var response = await send(stop);
            Certificate = CertificateExpiry.Get(response);
            return response;
        }
    }

    private ApiCaller CreateCaller(TimeSpan timeout) => new(Options with { Timeout = timeout }, time);

    private static StringContent CreateJson(string json) => new(json, Encoding.UTF8, "application/json");
}
