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

    /// <summary>A slower request counts as failed, as it would for a real client.</summary>
    public static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Long enough to receive the real error: the access service tries an unresponsive blobnode three times,
    /// for 5 s each.</summary>
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(18);

    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(4);

    private static readonly ResponseFormat<AccessStatus> Status = new(AccessStatus.Parse);

    private readonly IAccessApi _api = HttpApi.Create<IAccessApi>(
        transport,
        CreateOptions(url, secret, maxSize, RequestTimeout),
        time
    );
    private readonly ApiCaller _caller = new(CreateOptions(url, secret, maxSize, RequestTimeout), time);
    private readonly ApiCaller _prober = new(CreateOptions(url, secret, maxSize, ProbeTimeout), time);
    private readonly ApiCaller _writer = new(CreateOptions(url, secret, maxSize, WriteTimeout), time);

    /// <summary>When the TLS certificate of the last response expires; null without TLS.</summary>
    public DateTimeOffset? CertificateExpiresAt { get; private set; }

    /// <param name="cluster">0 to let the access service choose the cluster, as clients do.</param>
    /// <param name="mode">0 to let the access service choose the code mode by size.</param>
    /// <returns>The blob's location; <see cref="StoredBlob.None"/> if the service has no /alloc endpoint;
    /// <see cref="StoredBlob.Refused"/> if the endpoint is forbidden.</returns>
    public Task<Answer<StoredBlob>> AllocateAsync(byte[] data, ulong cluster, int mode, CancellationToken ct) =>
        AllocateAsync(data, data.Length, cluster, mode, ct);

    /// <summary>Returns the code mode that clients get for a size, or null on failure. No data is written.</summary>
    public async Task<CodeMode?> GetCodeModeAsync(long size, CancellationToken ct) =>
        (await AllocateAsync([], size, 0, 0, ct)).Value is { } place ? CodeMode.Find(place.CodeMode) : null;

    private Task<Answer<StoredBlob>> AllocateAsync(
        byte[] data,
        long size,
        ulong cluster,
        int mode,
        CancellationToken ct
    ) =>
        _caller.AskAsync(
            CreateFormat(data) with
            {
                WhenUnknown = StoredBlob.None,
                WhenRefused = StoredBlob.Refused,
            },
            Send(
                () =>
                    CreateJson(
                        $$"""
                        {"size":{{size}},"blob_size":4194304,"assign_cluster_id":{{cluster}},"code_mode":{{mode}}}
                        """
                    ),
                _api.AllocateAsync
            ),
            ct
        );

    /// <summary>Writes a blob to its allocated location. Returns <see cref="StoredBlob.Refused"/> if /putat is
    /// forbidden.</summary>
    public Task<Answer<StoredBlob>> PutAtAsync(StoredBlob place, CancellationToken ct) =>
        _writer.AskAsync<StoredBlob>(
            new(
                (ReadOnlyMemory<byte> _, out string reason) =>
                {
                    reason = "";
                    return place;
                }
            )
            {
                WhenEmpty = place,
                WhenRefused = StoredBlob.Refused,
            },
            Send(
                () => new ByteArrayContent(place.Data),
                (content, stop) =>
                    _api.PutAtAsync(
                        place.ClusterId,
                        place.Volume,
                        place.Id,
                        place.Data.Length,
                        place.Token,
                        content,
                        stop
                    )
            ),
            ct
        );

    public Task<Answer<StoredBlob>> PutAsync(byte[] data, CancellationToken ct) =>
        _writer.AskAsync(
            CreateFormat(data),
            Send(() => new ByteArrayContent(data), (content, stop) => _api.PutAsync(data.Length, content, stop)),
            ct
        );

    /// <summary>Reads a blob and compares all its bytes, because a failed read can be a 200 with a truncated
    /// body.</summary>
    public Task<Answer<StoredBlob>> GetAsync(StoredBlob blob, CancellationToken ct) =>
        _caller.AskAsync<StoredBlob>(
            new(
                (ReadOnlyMemory<byte> body, out string reason) =>
                {
                    reason = "it returned data that differs from what was written";
                    return body.Span.SequenceEqual(blob.Data) ? blob : null;
                }
            ),
            Send(
                () => CreateJson($$"""{"location":{{blob.Location}},"offset":0,"read_size":{{blob.Data.Length}}}"""),
                _api.GetAsync
            ),
            ct
        );

    /// <summary>Deletes blobs, and returns the blobs that could not be deleted.</summary>
    public Task<Answer<List<StoredBlob>>> DeleteAsync(IReadOnlyCollection<StoredBlob> blobs, CancellationToken ct) =>
        _caller.AskAsync<List<StoredBlob>>(
            new((ReadOnlyMemory<byte> body, out string reason) => StoredBlob.FindFailed(body, blobs, out reason))
            {
                WhenEmpty = [],
            },
            Send(
                () => CreateJson($$"""{"locations":[{{string.Join(',', blobs.Select(blob => blob.Location))}}]}"""),
                _api.DeleteAsync
            ),
            ct
        );

    /// <summary>Checks that the access service responds. Its status endpoint depends on no other service.</summary>
    public Task<Answer<AccessStatus>> ProbeAsync(CancellationToken ct) =>
        _prober.AskAsync(Status, _api.GetStatusAsync, ct);

    public Task<Answer<AccessStatus>> GetStatusAsync(CancellationToken ct) =>
        _caller.AskAsync(Status, _api.GetStatusAsync, ct);

    private static ResponseFormat<StoredBlob> CreateFormat(byte[] data) =>
        new((ReadOnlyMemory<byte> body, out string reason) => StoredBlob.Parse(body, data, out reason));

    private Func<CancellationToken, Task<HttpResponseMessage>> Send(
        Func<HttpContent> create,
        Func<HttpContent, CancellationToken, Task<HttpResponseMessage>> send
    ) =>
        async stop =>
        {
            using var content = create();
            var response = await send(content, stop);
            CertificateExpiresAt = CertificateExpiry.Get(response);
            return response;
        };

    private static ClientOptions CreateOptions(Uri url, string? secret, int size, TimeSpan timeout) =>
        new(url, secret, timeout, size + MaxAnswerBytes);

    private static StringContent CreateJson(string json) => new(json, Encoding.UTF8, "application/json");
}
