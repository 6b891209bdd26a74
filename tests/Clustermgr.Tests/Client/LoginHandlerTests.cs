using System.Net.Http.Headers;
using Clustermgr.Configuration;

namespace Clustermgr.Tests.Client;

public sealed class LoginHandlerTests
{
    private const string Start = "http://am:9093/api";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>A redirect that would turn a POST into a GET is not followed. Credentials are sent only to the original
    /// host.</summary>
    [Theory]
    [InlineData("POST", 307, "/prefix/api", "http://am:9093/prefix/api", true)]
    [InlineData("POST", 308, "http://other:9093/api", "http://other:9093/api", false)]
    [InlineData("POST", 308, "https://am/api", "https://am/api", true)]
    [InlineData("POST", 302, "/prefix/api", Start, true)]
    [InlineData("GET", 302, "/prefix/api", "http://am:9093/prefix/api", true)]
    [InlineData("GET", 307, "file:///etc/passwd", Start, true)]
    public async Task RedirectKeepsMethodAndBodyAndSendsCredentialsOnlyToTheSameHost(
        string method,
        int status,
        string location,
        string last,
        bool hasLogin
    )
    {
        using var server = new RedirectingHandler(status, location);
        using var client = new HttpMessageInvoker(new LoginHandler(new(null, new Secret("t0ken")), server));
        using var request = new HttpRequestMessage(new(method), Start) { Content = new StringContent("alerts") };

        using var response = await client.SendAsync(request, Ct);

        var (url, login, body) = server.Received[^1];
        Assert.Equal((last, "alerts"), (url, body));
        Assert.Equal(hasLogin ? new AuthenticationHeaderValue("Bearer", "t0ken") : null, login);
        Assert.Equal(last == Start ? status : 200, (int)response.StatusCode);
    }

    [Fact]
    public async Task CredentialsAreDroppedOnARedirectFromHttpsToHttp()
    {
        using var server = new RedirectingHandler(307, "http://am/api");
        using var client = new HttpMessageInvoker(new LoginHandler(new(null, new Secret("t0ken")), server));

        using var response = await client.SendAsync(new(HttpMethod.Get, "https://am/api"), Ct);

        Assert.Equal([true, false], server.Received.Select(request => request.Login is not null));
    }

    [Fact]
    public async Task RedirectLoopStopsAfterFiveRedirects()
    {
        using var server = new RedirectingHandler(307, "/api", always: true);
        using var client = new HttpMessageInvoker(new LoginHandler(null, server));

        using var response = await client.SendAsync(new(HttpMethod.Get, Start), Ct);

        Assert.Equal(HttpStatusCode.TemporaryRedirect, response.StatusCode);
        Assert.Equal(6, server.Received.Count);
    }

    /// <summary>Redirects the first request, or all requests if <paramref name="always"/> is set. Returns 200
    /// otherwise.</summary>
    private sealed class RedirectingHandler(int status, string location, bool always = false) : HttpMessageHandler
    {
        public List<(string Url, AuthenticationHeaderValue? Login, string Body)> Received { get; } = [];

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var body = request.Content is { } content ? await content.ReadAsStringAsync(cancellationToken) : "";
            Received.Add((request.RequestUri!.AbsoluteUri, request.Headers.Authorization, body));
            var response = new HttpResponseMessage(HttpStatusCode.OK);
            if (always || Received.Count == 1)
            {
                response.StatusCode = (HttpStatusCode)status;
                response.Headers.Location = new(location, UriKind.RelativeOrAbsolute);
            }
            return response;
        }
    }
}
