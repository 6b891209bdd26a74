namespace Clustermgr.Client;

/// <summary>Signs each request's path and query. The path prefix of <paramref name="baseUrl"/> is not signed, because a
/// reverse proxy removes it before the member checks the token.</summary>
internal sealed class TokenHandler(string secret, Uri baseUrl, TimeProvider time, HttpMessageHandler inner)
    : DelegatingHandler(inner)
{
    private readonly int _prefix = baseUrl.AbsolutePath.TrimEnd('/').Length;

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var uri = request.RequestUri!;
        var token = AuthToken.Create(
            uri.AbsolutePath[_prefix..] + uri.Query.TrimStart('?'),
            time.GetUtcNow().ToUnixTimeSeconds(),
            secret
        );
        request.Headers.TryAddWithoutValidation(AuthToken.Header, token);
        return base.SendAsync(request, cancellationToken);
    }
}
