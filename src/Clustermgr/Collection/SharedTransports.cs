using System.Collections.Concurrent;
using Clustermgr.Client;
using Clustermgr.Configuration;

namespace Clustermgr.Collection;

/// <summary>Shares connection pools among clusters that have the same TLS and proxy settings.</summary>
public sealed class SharedTransports(NameResolver names)
{
    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<PoolKey, SharedPool> _shared = [];

    public int Count => _shared.Count;

    /// <summary>Returns a lease on a shared pool. Disposing the last lease closes the pool.</summary>
    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    public HttpMessageHandler Acquire(ClusterConfig cluster)
    {
        lock (_gate)
        {
            var key = new PoolKey(cluster.Tls, cluster.Proxy);
            var shared = _shared.GetOrAdd(key, _ => new(CollectorFactory.CreateTransport(cluster, names)));
            shared.Users++;
            return new Lease(this, key, shared);
        }
    }

    private void Release(PoolKey key, SharedPool shared)
    {
        lock (_gate)
        {
            if (--shared.Users > 0)
            {
                return;
            }
            _shared.TryRemove(key, out _);
        }
        shared.Connections.Dispose();
    }

    private sealed record PoolKey(TlsConfig? Tls, HttpProxy? Proxy);

    private sealed class SharedPool(HttpMessageHandler connections)
    {
        public HttpMessageInvoker Connections { get; } = new(connections);

        public int Users { get; set; }
    }

    private sealed class Lease(SharedTransports all, PoolKey key, SharedPool shared) : HttpMessageHandler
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
                all.Release(key, shared);
            }
            base.Dispose(disposing);
        }
    }
}
