namespace ClustermgrExporter.Tests.Support;

public sealed class ThrowingHandler(Exception exception) : HttpMessageHandler
{
    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    ) => Task.FromException<HttpResponseMessage>(exception);
}
