namespace ClustermgrExporter.Tests.Support;

/// <summary>The proxy of proxy_url before a simulated cluster. The client does not learn whether the target accepted
/// the connection, and gets HTTP 503 for a refusal.</summary>
internal sealed class ForwardProxy(HttpMessageHandler cluster) : DelegatingHandler(cluster)
{
    public static Uri Url { get; } = new("http://127.0.0.1:3128");

    /// <summary>Whether the proxy has no route to a host, and so responds with HTTP 503 at once.</summary>
    public Func<string, bool> HasNoRoute { get; init; } = _ => false;

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
    {
        request.Options.Set(new HttpRequestOptionsKey<Action<bool>>(ClustermgrTransport.OnConnecting), _ => { });
        try
        {
            return HasNoRoute(request.RequestUri!.Host)
                ? new(HttpStatusCode.ServiceUnavailable)
                : await base.SendAsync(request, ct);
        }
        catch (HttpRequestException)
        {
            return new(HttpStatusCode.ServiceUnavailable);
        }
    }
}
