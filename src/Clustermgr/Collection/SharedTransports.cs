namespace Clustermgr.Collection;

/// <summary>The connections to all clusters that a process polls. Clusters with the same settings share them.</summary>
/// <param name="names">Resolves the names of all members.</param>
/// <param name="shortIdle">How long an unused connection is kept where a new one is cheaper; null for 2 s, long enough
/// for the requests of one round.</param>
public sealed class SharedTransports(NameResolver names, TimeSpan? shortIdle = null)
{
    /// <summary>From this poll interval on, plain HTTP connections are closed between polls.</summary>
    private static readonly TimeSpan LongInterval = TimeSpan.FromSeconds(10);

    private readonly TimeSpan _shortIdle = shortIdle ?? MemberTransport.ShortIdleTimeout;
    private readonly Lock _gate = new();
    private readonly Dictionary<PoolKey, SharedPool> _shared = [];

    /// <summary>Number of sets of connections that clusters share.</summary>
    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _shared.Count;
            }
        }
    }

    /// <returns>A handler for this cluster; the last user of a shared set disposes it.</returns>
    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    public HttpMessageHandler Acquire(ClusterConfig cluster, ExporterConfig config)
    {
        var idle = GetIdleTimeout(cluster, config);
        lock (_gate)
        {
            var kind = new PoolKey(cluster.Tls, cluster.Proxy, idle);
            if (!_shared.TryGetValue(kind, out var shared))
            {
                _shared.Add(kind, shared = new SharedPool(CollectorFactory.CreateTransport(cluster, names, idle)));
            }
            shared.Users++;
            return new Lease(this, kind, shared);
        }
    }

    /// <summary>
    /// With a long poll interval, keeping a plain connection costs more memory (two buffers and a socket for each
    /// member) than a new one costs time. With TLS a new one costs a handshake at both ends, so it is kept.
    /// </summary>
    /// <returns>Null for the default.</returns>
    private TimeSpan? GetIdleTimeout(ClusterConfig cluster, ExporterConfig config) =>
        config.PollInterval >= LongInterval && cluster.Members.All(member => member.Url.Scheme == Uri.UriSchemeHttp)
            ? _shortIdle
            : null;

    private void Release(PoolKey kind, SharedPool shared)
    {
        lock (_gate)
        {
            if (--shared.Users > 0)
            {
                return;
            }
            _shared.Remove(kind);
        }
        shared.Connections.Dispose();
    }

    private sealed record PoolKey(TlsConfig? Tls, HttpProxy? Proxy, TimeSpan? Idle);

    private sealed class SharedPool(HttpMessageHandler connections)
    {
        public HttpMessageInvoker Connections { get; } = new(connections);

        public int Users { get; set; }
    }

    private sealed class Lease(SharedTransports all, PoolKey kind, SharedPool shared) : HttpMessageHandler
    {
        private int _released;

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        ) => shared.Connections.SendAsync(request, cancellationToken);

        protected override void Dispose(bool disposing)
        {
            if (disposing && Interlocked.Exchange(ref _released, 1) == 0)
            {
                all.Release(kind, shared);
            }
            base.Dispose(disposing);
        }
    }
}
