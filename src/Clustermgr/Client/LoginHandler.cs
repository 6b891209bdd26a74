using Clustermgr.Configuration;

namespace Clustermgr.Client;

/// <summary>Adds credentials to requests, and follows redirects that preserve the HTTP method. Credentials are never
/// sent to another host.</summary>
public sealed class LoginHandler(Login? login, HttpMessageHandler connections) : DelegatingHandler(connections)
{
    private const int MaxRedirects = 5;

    /// <summary>Custom headers. Like the credentials, they are not sent to another host.</summary>
    public ImmutableArray<(string Name, Secret Value)> Headers { get; init; } = [];

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var first = request.RequestUri!;
        for (var followed = 0; ; followed++)
        {
            var sendsCredentials = MaySendCredentials(first, request.RequestUri!);
            request.Headers.Authorization = sendsCredentials ? login?.CreateHeader() : null;
            foreach (var header in Headers.GroupBy(header => header.Name, header => header.Value.Reveal()))
            {
                request.Headers.Remove(header.Key);
                if (sendsCredentials)
                {
                    request.Headers.TryAddWithoutValidation(header.Key, header);
                }
            }
            var response = await base.SendAsync(request, cancellationToken);
            if (followed == MaxRedirects || FindRedirect(request, response) is not { } next)
            {
                return response;
            }
            response.Dispose();
            request.RequestUri = next;
        }
    }

    /// <summary>Credentials follow a redirect only to the same host, and never from HTTPS to HTTP.</summary>
    private static bool MaySendCredentials(Uri first, Uri next) =>
        first.Host == next.Host && (first.Scheme == next.Scheme || next.Scheme == Uri.UriSchemeHttps);

    private static Uri? FindRedirect(HttpRequestMessage request, HttpResponseMessage response)
    {
        var keepsMethod =
            response.StatusCode is HttpStatusCode.TemporaryRedirect or HttpStatusCode.PermanentRedirect
            || request.Method == HttpMethod.Get
                && response.StatusCode
                    is HttpStatusCode.MovedPermanently
                        or HttpStatusCode.Found
                        or HttpStatusCode.SeeOther;
        return
            keepsMethod
            && response.Headers.Location is { } location
            && Uri.TryCreate(request.RequestUri!, location, out var next)
            && (next.Scheme == Uri.UriSchemeHttp || next.Scheme == Uri.UriSchemeHttps)
            ? next
            : null;
    }
}
