namespace ClustermgrExporter.Tests.Support;

/// <summary>A transport that ignores cancellation and hangs until the test completes <see cref="Answer"/>.</summary>
/// <param name="readsContent">Whether to read the request body first, as a real transport does.</param>
public sealed class HangingHandler(bool readsContent = false) : HttpMessageHandler
{
    public HttpContent? Content { get; private set; }

    public TaskCompletionSource<HttpResponseMessage> Answer { get; } = new();

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        Content = request.Content;
        if (readsContent)
        {
            await Content!.CopyToAsync(Stream.Null, CancellationToken.None);
        }
        return await Answer.Task;
    }
}

/// <summary>Responds to every request with the given status and body stream.</summary>
public sealed class StreamHandler(int status, Stream body) : HttpMessageHandler
{
    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    ) =>
        Task.FromResult(
            new HttpResponseMessage((HttpStatusCode)status)
            {
                Content = new StreamContent(body),
                RequestMessage = request,
            }
        );
}

/// <summary>Returns the bytes of <paramref name="head"/> and then blocks: until cancellation if
/// <paramref name="observesCancellation"/> is set, otherwise forever.</summary>
public sealed class StalledStream(byte[] head, bool observesCancellation) : MemoryStream(head)
{
    public TaskCompletionSource Stalled { get; } = new();

    /// <summary>The buffer that was passed to the blocked read.</summary>
    public Memory<byte> Buffer { get; private set; }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var read = await base.ReadAsync(buffer, CancellationToken.None);
        if (read > 0)
        {
            return read;
        }
        Buffer = buffer;
        Stalled.TrySetResult();
        await Task.Delay(Timeout.InfiniteTimeSpan, observesCancellation ? cancellationToken : CancellationToken.None);
        return 0;
    }
}

/// <summary>An endless stream of spaces.</summary>
public sealed class EndlessStream : MemoryStream
{
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        buffer.Span.Fill((byte)' ');
        return ValueTask.FromResult(buffer.Length);
    }
}

public sealed class ThrowingHandler(Exception exception) : HttpMessageHandler
{
    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    ) => Task.FromException<HttpResponseMessage>(exception);
}
