namespace Clustermgr.Configuration;

public sealed record HttpProxy(Uri Url, Login? Login = null)
{
    public bool Equals(HttpProxy? other) => Url == other?.Url && (Login?.Matches(other.Login) ?? other.Login is null);

    public override int GetHashCode() => Url.GetHashCode();

    public static HttpMessageHandler AddLogin(HttpProxy? proxy, HttpMessageHandler connections) =>
        proxy is null ? connections : new Handler(proxy.Login, connections);

    /// <summary>.NET uses these credentials when it opens a CONNECT tunnel for HTTPS.</summary>
    internal WebProxy ToWebProxy() =>
        new(Url) { Credentials = Login is null ? null : new NetworkCredential(Login.User, Login.Secret.Reveal()) };

    /// <summary>Sends proxy credentials with every plain HTTP request. .NET would wait for a 407 first, and so send a
    /// write twice.</summary>
    private sealed class Handler(Login? login, HttpMessageHandler connections) : DelegatingHandler(connections)
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            // Omit the header for HTTPS: inside the tunnel it would reach the target server.
            request.Headers.ProxyAuthorization =
                request.RequestUri!.Scheme == Uri.UriSchemeHttp ? login?.CreateHeader() : null;
            var response = await base.SendAsync(request, cancellationToken);
            if (response.StatusCode != HttpStatusCode.ProxyAuthenticationRequired)
            {
                return response;
            }
            response.Dispose();
            throw new HttpRequestException(
                HttpRequestError.ProxyTunnelError,
                statusCode: HttpStatusCode.ProxyAuthenticationRequired
            );
        }
    }
}
