namespace ClustermgrExporter.Tests.Support;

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
