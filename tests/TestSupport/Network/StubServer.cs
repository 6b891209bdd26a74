using System.Collections.Concurrent;
using WireMock;
using WireMock.RequestBuilders;
using WireMock.ResponseBuilders;
using WireMock.Server;

namespace ClustermgrExporter.Tests.Support;

/// <summary>An HTTP server on loopback that gives every request the same response. For broken connections, exact
/// bytes or another Date header, use <see cref="RawServer"/>.</summary>
public sealed class StubServer : IDisposable
{
    private readonly WireMockServer _server = WireMockServer.Start("http://127.0.0.1:0");

    public StubServer(int status = 200, string body = "") => Respond(status, body);

    public Uri Url => new($"{_server.Url}/");

    /// <summary>A request is recorded before its response is sent.</summary>
    public ConcurrentQueue<IRequestMessage> Requests { get; } = new();

    public void Respond(int status, string body = "")
    {
        var response = Response
            .Create()
            .WithStatusCode(status)
            .WithBody(request =>
            {
                Requests.Enqueue(request);
                return body;
            });
        _server.ResetMappings();
        _server.Given(Request.Create()).RespondWith(response);
    }

    public void Dispose() => _server.Dispose();
}
