namespace ClustermgrExporter.Access;

/// <summary>The client of one access service. A failure is a value.</summary>
/// <param name="transport">The caller disposes it.</param>
/// <param name="maxSize">Length of the largest blob, in bytes.</param>
internal sealed class AccessClient(
    HttpMessageHandler transport,
    Uri url,
    string? secret,
    int maxSize,
    TimeProvider time
)
{
    private const int MaxAnswerBytes = 1 << 20;

    /// <summary>What a client's request may take.</summary>
    public static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);

    /// <summary>An access service tries a silent blobnode three times, 5 s each: then it tells what is wrong.</summary>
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

    /// <summary>When the certificate expires of the last answer; null without TLS.</summary>
    public DateTimeOffset? CertificateExpiresAt { get; private set; }

    /// <param name="cluster">0 for one that the access service chooses, as for a client.</param>
    /// <param name="mode">0 for the one that the size leads to.</param>
    /// <returns>The place for a blob; <see cref="StoredBlob.None"/> if the access service cannot allocate, and
    /// <see cref="StoredBlob.Refused"/> if that is not allowed.</returns>
    public Task<Answer<StoredBlob>> AllocateAsync(byte[] data, ulong cluster, int mode, CancellationToken ct) =>
        AllocateAsync(data, data.Length, cluster, mode, ct);

    /// <summary>The code mode that a client gets for a size; null if it gets none. Nothing is written.</summary>
    public async Task<CodeMode?> AskCodeModeAsync(long size, CancellationToken ct) =>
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

    /// <returns><see cref="StoredBlob.Refused"/> if that is not allowed.</returns>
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

    /// <summary>Reads a blob and compares all its bytes: a read that fails may be a 200 whose body ends
    /// early.</summary>
    public Task<Answer<StoredBlob>> GetAsync(StoredBlob blob, CancellationToken ct) =>
        _caller.AskAsync<StoredBlob>(
            new(
                (ReadOnlyMemory<byte> body, out string reason) =>
                {
                    reason = "it returns other data than was written";
                    return body.Span.SequenceEqual(blob.Data) ? blob : null;
                }
            ),
            Send(
                () => CreateJson($$"""{"location":{{blob.Location}},"offset":0,"read_size":{{blob.Data.Length}}}"""),
                _api.GetAsync
            ),
            ct
        );

    /// <returns>Those that could not be deleted.</returns>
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

    /// <summary>Whether the process responds at all. Its status needs no other service.</summary>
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
