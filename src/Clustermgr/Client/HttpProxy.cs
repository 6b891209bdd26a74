namespace Clustermgr.Client;

/// <summary>An HTTP proxy. Equal by the contents of its password.</summary>
/// <param name="Login">With a user name; null for none.</param>
public sealed record HttpProxy(Uri Url, Login? Login = null)
{
    public bool Equals(HttpProxy? other) => Url == other?.Url && (Login?.Matches(other.Login) ?? other.Login is null);

    public override int GetHashCode() => Url.GetHashCode();

    /// <summary>Adds the login to connections that go through a proxy.</summary>
    /// <param name="proxy">Null for none.</param>
    public static HttpMessageHandler AddLogin(HttpProxy? proxy, HttpMessageHandler connections) =>
        proxy is null ? connections : new Handler(proxy.Login, connections);

    /// <summary>The runtime logs in where it opens a tunnel, for https.</summary>
    internal WebProxy ToWebProxy() =>
        new(Url) { Credentials = Login is null ? null : new NetworkCredential(Login.User, Login.Secret.Reveal()) };

    /// <summary>Logs in with each plain request: the runtime would first try without, and send a write twice.</summary>
    private sealed class Handler(Login? login, HttpMessageHandler connections) : DelegatingHandler(connections)
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            // In a tunnel the header would reach the server.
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
