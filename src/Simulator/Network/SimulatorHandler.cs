using System.Net.Http.Headers;

namespace ClustermgrSimulator.Network;

/// <summary>
/// Answers an HttpClient as the members would, without a network. Answers complete inline on the timers of the
/// clusters' clock, without a hop to the thread pool.
/// </summary>
/// <param name="beside">The member on whose machine the client runs, which reaches no member that is cut off from that
/// one; null for a machine of its own.</param>
public sealed class SimulatorHandler(IReadOnlyList<SimulatedCluster> clusters, TimeProvider clock, ulong? beside = null)
    : HttpMessageHandler
{
    /// <summary>An option of a request, called when a connection is opened for it, and when that was
    /// accepted.</summary>
    private static readonly HttpRequestOptionsKey<Action<bool>> OnConnecting = new("on-connecting");

    private readonly Lock _gate = new();
    private readonly Dictionary<string, (SimulatedCluster Cluster, ulong Member)> _hosts = new(StringComparer.Ordinal);

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var (cluster, member) = Find(request.RequestUri!.Authority);
        var isReached = beside is not { } own || ServiceActions.IsService(member) || cluster.AreConnected(own, member);
        if (request.Options.TryGetValue(OnConnecting, out var notify))
        {
            notify(isReached && !cluster.HasVanished(member));
        }
        if (!isReached)
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, clock, cancellationToken);
        }
        var token = request.Headers.TryGetValues(Authentication.Header, out var values) ? values.First() : null;
        // A connection that is refused has taken nothing of the body.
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
        if (answer.ContentType is { } type)
        {
            content.Headers.ContentType = new MediaTypeHeaderValue(type);
        }
        var response = new HttpResponseMessage((HttpStatusCode)answer.Status)
        {
            RequestMessage = request,
            Content = content,
        };
        response.Headers.Location = answer.Location is { } elsewhere ? new Uri(elsewhere) : null;
        return response;
    }

    private (SimulatedCluster Cluster, ulong Member) Find(string host)
    {
        lock (_gate)
        {
            if (_hosts.TryGetValue(host, out var known))
            {
                return known;
            }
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
            if (_hosts.TryGetValue(host, out known))
            {
                return known;
            }
        }
        var unknown = new SocketException((int)SocketError.HostNotFound);
        throw new HttpRequestException(HttpRequestError.NameResolutionError, $"{unknown.Message} ({host})", unknown);
    }
}
