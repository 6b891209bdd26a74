using System.Threading.Channels;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;

namespace ClustermgrSimulator.Network;

/// <summary>A Kestrel transport that is fed with the connections that each <see cref="MemberListener"/> accepts.
/// Kestrel's own endpoints cannot refuse connections while keeping the port, as a killed member must.</summary>
internal sealed class AcceptedConnections : IConnectionListenerFactory, IConnectionListener
{
    private readonly Channel<ConnectionContext> _accepted = Channel.CreateUnbounded<ConnectionContext>();
    private readonly SocketConnectionContextFactory _contexts = new(
        new SocketConnectionFactoryOptions(),
        NullLogger.Instance
    );

    /// <summary>A placeholder, because Kestrel requires an endpoint for each listener.</summary>
    public EndPoint EndPoint { get; } = new IPEndPoint(IPAddress.Loopback, 0);

    /// <summary>Hands an accepted socket to Kestrel, tagged with the member that is to respond.</summary>
    public ConnectionContext Pass(Socket socket, ServerEndpoint member)
    {
        var connection = _contexts.Create(socket);
        connection.Items[typeof(ServerEndpoint)] = member;
        if (!_accepted.Writer.TryWrite(connection))
        {
            connection.Abort(); // the server is shutting down
        }
        return connection;
    }

    public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
        ValueTask.FromResult<IConnectionListener>(this);

    public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default) =>
        await _accepted.Reader.WaitToReadAsync(cancellationToken) && _accepted.Reader.TryRead(out var next)
            ? next
            : null;

    public ValueTask UnbindAsync(CancellationToken cancellationToken = default)
    {
        _accepted.Writer.TryComplete();
        return ValueTask.CompletedTask;
    }

    public ValueTask DisposeAsync()
    {
        _contexts.Dispose();
        return ValueTask.CompletedTask;
    }
}

/// <summary>Identifies the simulated member or service at the server end of a connection.</summary>
internal sealed record ServerEndpoint(SimulatedCluster Cluster, ulong Id);
