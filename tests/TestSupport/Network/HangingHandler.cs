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
