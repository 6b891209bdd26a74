using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace ClustermgrSimulator.Network;

/// <summary>Serves simulated clusters on real sockets, one port per member. All members share one Kestrel, because each
/// Kestrel instance runs its own timer. A killed member keeps its port for its restart.</summary>
public sealed class SimulatorServer : IAsyncDisposable
{
    private const int MaxBodyBytes = 1 << 20;

    /// <summary>Blobnodes get real ports only in this many clusters, because file descriptors are limited.</summary>
    private const int MaxClustersWithBlobnodes = 100;

    private static readonly TimeSpan NeverTimeout = TimeSpan.FromDays(1);

    private readonly Lock _gate = new();
    private readonly IPAddress _address;
    private readonly AcceptedConnections _accepted = new();
    private readonly Dictionary<ServerEndpoint, MemberListener> _listeners = [];
    private readonly ServiceProvider _services = new ServiceCollection().AddLogging().BuildServiceProvider();
    private readonly KestrelServer _kestrel;
    private readonly Task _started;
    private bool _disposed;

    private SimulatorServer(IPAddress address, TimeProvider clock)
    {
        _address = address;
        _kestrel = new KestrelServer(Options.Create(KestrelOptions()), _accepted, NullLoggerFactory.Instance);
        _started = _kestrel.StartAsync(new MemberApplication(clock), CancellationToken.None);
    }

    /// <param name="firstPort">The first of consecutive member ports; 0 to use any free ports.</param>
    /// <param name="onHosts">True to give all members the same port on different loopback addresses, such as 127.0.0.2
    /// for member 2.</param>
    /// <exception cref="System.Net.Sockets.SocketException">A port is in use.</exception>
    public static SimulatorServer Start(
        IReadOnlyList<SimulatedCluster> clusters,
        IPAddress address,
        TimeProvider clock,
        int firstPort = 0,
        bool onHosts = false
    )
    {
        var server = new SimulatorServer(address, clock);
        try
        {
            foreach (var member in clusters.SelectMany(c => c.Members.Select(m => new ServerEndpoint(c, m.Id))))
            {
                var host = onHosts ? new IPAddress([127, 0, 0, (byte)member.Id]) : address;
                server.Bind(member, new IPEndPoint(host, onHosts || firstPort == 0 ? firstPort : firstPort++));
            }
        }
        catch
        {
            _ = server.DisposeAsync().AsTask(); // no need to wait: nothing is being served yet
            throw;
        }
        foreach (var (index, cluster) in clusters.Index())
        {
            // Bind services after all members, so that they cannot take one of the consecutive member ports.
            server.BindServices(cluster, bindsBlobnodes: index < MaxClustersWithBlobnodes);
            cluster.ListeningChanged += server.Follow;
            cluster.Update(cluster.NotifyServices);

            foreach (var member in cluster.Members)
            {
                server.Follow(cluster, member.Id, member.Listening);
            }
        }
        return server;
    }

    public IReadOnlyDictionary<ulong, Uri> GetUrls(SimulatedCluster cluster)
    {
        lock (_gate)
        {
            return _listeners
                .Where(port => port.Key.Cluster == cluster && !ServiceActions.IsService(port.Key.Id))
                .ToDictionary(port => port.Key.Id, port => new Uri($"http://{port.Value.EndPoint}"));
        }
    }

    /// <summary>Resets all connections and waits until the server has stopped.</summary>
    public async ValueTask DisposeAsync()
    {
        lock (_gate)
        {
            _disposed = true;
            foreach (var listener in _listeners.Values)
            {
                listener.Dispose();
            }
        }
        await _started;
        await _kestrel.StopAsync(CancellationToken.None);
        _kestrel.Dispose();
        await _services.DisposeAsync();
    }

    /// <summary>Binds the ports of the services. Blobnodes get loopback addresses, so that probes never leave this
    /// machine.</summary>
    private void BindServices(SimulatedCluster cluster, bool bindsBlobnodes)
    {
        foreach (var (id, url) in cluster.GetServices())
        {
            var at = new IPEndPoint(_address, 0);
            if (cluster.Update(() => cluster.State.GetService(id).Name) == ProcessActions.BlobnodeService)
            {
                // On Linux, 10.1.2.3 becomes 127.1.2.3. Other systems have only 127.0.0.1.
                var bytes =
                    OperatingSystem.IsLinux() && IPAddress.TryParse(url.Host, out var ip)
                        ? ip.GetAddressBytes()
                        : IPAddress.Loopback.GetAddressBytes();
                at = new(new IPAddress([127, .. bytes[^3..]]), 0);
                if (!bindsBlobnodes)
                {
                    cluster.SetHost(id, $"{at.Address}:{id % 1000 + 1}");
                    continue;
                }
            }
            lock (_gate)
            {
                Bind(new(cluster, id), at).Listen();
            }
        }
    }

    private MemberListener Bind(ServerEndpoint member, IPEndPoint at)
    {
        var listener = new MemberListener(member, at, _accepted);
        _listeners[member] = listener;
        // Clients cannot connect to 0.0.0.0, so a service advertises 127.0.0.1 instead.
        var host =
            ServiceActions.IsService(member.Id) && at.Address.Equals(IPAddress.Any) ? IPAddress.Loopback : at.Address;
        member.Cluster.SetHost(member.Id, new IPEndPoint(host, listener.EndPoint.Port).ToString());
        return listener;
    }

    /// <summary>Opens or closes a port to match the state of its member or service. A member that was added at run time
    /// gets its port when it first listens.</summary>
    private void Follow(SimulatedCluster cluster, ulong id, bool listening)
    {
        lock (_gate)
        {
            var member = new ServerEndpoint(cluster, id);
            if (_disposed || (ServiceActions.IsService(id) && !_listeners.ContainsKey(member)))
            {
                return;
            }
            if (listening)
            {
                (_listeners.GetValueOrDefault(member) ?? Bind(member, new IPEndPoint(_address, 0))).Listen();
            }
            else if (cluster.HasVanished(id))
            {
                _listeners.GetValueOrDefault(member)?.Vanish();
            }
            else
            {
                _listeners.GetValueOrDefault(member)?.Refuse();
            }
        }
    }

    /// <summary>Disables Kestrel's timeouts, so that simulated hangs and slow bodies last as long as the client
    /// waits.</summary>
    private KestrelServerOptions KestrelOptions()
    {
        var options = new KestrelServerOptions { ApplicationServices = _services, AddServerHeader = false };
        options.Limits.MaxRequestBodySize = MaxBodyBytes;
        options.Limits.MinRequestBodyDataRate = null;
        options.Limits.MinResponseDataRate = null;
        options.Limits.KeepAliveTimeout = NeverTimeout;
        options.Limits.RequestHeadersTimeout = NeverTimeout;
        options.Listen(_accepted.EndPoint, listen => listen.Protocols = HttpProtocols.Http1);
        return options;
    }
}
