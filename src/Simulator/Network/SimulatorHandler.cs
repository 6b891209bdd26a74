using System.Collections.Concurrent;

namespace ClustermgrSimulator.Network;

/// <summary>Connects an HttpClient to simulated clusters without a network. Responses complete inline on the timers of
/// the clusters' clock, not on the thread pool.</summary>
public sealed class SimulatorHandler(IReadOnlyList<SimulatedCluster> clusters, TimeProvider clock) : HttpMessageHandler
{
    /// <summary>The request option through which the client learns whether its connection attempt was
    /// accepted.</summary>
    private static readonly HttpRequestOptionsKey<Action<bool>> OnConnecting = new("on-connecting");

    private readonly ConcurrentDictionary<string, (SimulatedCluster Cluster, ulong Member)> _hosts = [];

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var (cluster, member) = Find(request.RequestUri!.Authority);
        if (request.Options.TryGetValue(OnConnecting, out var notify))
        {
            notify(!cluster.HasVanished(member));
        }
        var token = request.Headers.TryGetValues(Authentication.Header, out var values) ? values.First() : null;
        // Do not read the request body if the connection is refused, as on a real socket.
        var body =
            request.Content is { } content && cluster.Listens(member)
                ? await content.ReadAsByteArrayAsync(cancellationToken)
                : [];
        var answer = await cluster.AnswerAsync(
            member,
            request.Method.Method,
            request.RequestUri!.PathAndQuery,
            token,
            body,
            cancellationToken
        );
        if (answer.Delivery == Delivery.Refused)
        {
            var refused = new SocketException((int)SocketError.ConnectionRefused);
            throw new HttpRequestException(HttpRequestError.ConnectionError, refused.Message, refused);
        }
        if (answer.Delivery == Delivery.Reset)
        {
            var reset = new SocketException((int)SocketError.ConnectionReset);
            throw new HttpRequestException("The connection was reset.", new IOException(reset.Message, reset));
        }
        return Response(request, answer);
    }

    private HttpResponseMessage Response(HttpRequestMessage request, SimulatedAnswer answer)
    {
        HttpContent content =
            answer.Delivery == Delivery.Whole
                ? new ReadOnlyMemoryContent(answer.Body)
                : new StreamContent(new FaultyStream(answer, clock), bufferSize: 1);
        content.Headers.ContentLength = answer.Body.Length;
        content.Headers.ContentType = answer.ContentType is { } type ? new(type) : null;
        return new((HttpStatusCode)answer.Status) { RequestMessage = request, Content = content };
    }

    private (SimulatedCluster Cluster, ulong Member) Find(string host)
    {
        if (!_hosts.ContainsKey(host))
        {
            foreach (var cluster in clusters)
            {
                foreach (var member in cluster.Members)
                {
                    _hosts[member.HttpHost] = (cluster, member.Id);
                }
                foreach (var (id, url) in cluster.GetServices())
                {
                    _hosts.TryAdd(url.Authority, (cluster, id));
                }
            }
        }
        if (_hosts.TryGetValue(host, out var known))
        {
            return known;
        }
        var unknown = new SocketException((int)SocketError.HostNotFound);
        throw new HttpRequestException(HttpRequestError.NameResolutionError, $"{unknown.Message} ({host})", unknown);
    }
}
