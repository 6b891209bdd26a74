using Microsoft.AspNetCore.Connections;

namespace ClustermgrSimulator.Network;

/// <summary>The TCP port of one member. To refuse connections, the port stays bound without listening, so that no other
/// process can take it.</summary>
internal sealed class MemberListener : IDisposable
{
    private const int Backlog = 128;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(100);

    private readonly Lock _gate = new();
    private readonly ServerEndpoint _member;
    private readonly AcceptedConnections _accepted;
    private readonly HashSet<ConnectionContext> _connections = [];
    private Socket _socket;
    private bool _listening;

    /// <summary>A connection that fills the accept queue, so that the host appears unreachable.</summary>
    private Socket? _inQueue;

    public MemberListener(ServerEndpoint member, IPEndPoint endPoint, AcceptedConnections accepted)
    {
        _member = member;
        _accepted = accepted;
        _socket = BindSocket(endPoint);
        EndPoint = (IPEndPoint)_socket.LocalEndPoint!;
    }

    public IPEndPoint EndPoint { get; }

    public void Listen()
    {
        lock (_gate)
        {
            if (_inQueue is not null)
            {
                Refuse();
            }
            if (!_listening)
            {
                _listening = true;
                _socket.Listen(Backlog);
                _ = AcceptAsync(_socket);
            }
        }
    }

    /// <summary>Resets the open connections and refuses new ones.</summary>
    public void Refuse()
    {
        lock (_gate)
        {
            Dispose();
            _socket = BindSocket(EndPoint);
        }
    }

    /// <summary>Simulates an unreachable host: open connections stay open, and new ones time out, because the kernel
    /// drops packets to a port whose accept queue is full.</summary>
    public void Vanish()
    {
        lock (_gate)
        {
            Close();
            _socket = BindSocket(EndPoint);
            _socket.Listen(0);
            _inQueue = new Socket(EndPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            _inQueue.Connect(EndPoint);
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            // Shut the socket down instead of only disposing it: a child process between fork and exec holds a copy
            // that would keep listening.
            Close();
            foreach (var connection in _connections)
            {
                connection.Abort();
            }
            _connections.Clear();
        }
    }

    private void Close()
    {
        if (_listening)
        {
            _socket.Shutdown(SocketShutdown.Both);
        }
        _listening = false;
        _socket.Dispose();
        _inQueue?.Dispose();
        _inQueue = null;
    }

    private static Socket BindSocket(IPEndPoint endPoint)
    {
        var socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(endPoint);
        return socket;
    }

    private async Task AcceptAsync(Socket listener)
    {
        while (IsCurrent(listener))
        {
            Socket? socket = null;
            try
            {
                socket = await listener.AcceptAsync();
                socket.NoDelay = true;
                Take(socket, listener);
            }
            catch (Exception e) when (e is SocketException or ObjectDisposedException)
            {
                socket?.Dispose();
                await Task.Delay(RetryInterval); // out of file descriptors, or the client disconnected
            }
        }
    }

    private bool IsCurrent(Socket listener)
    {
        lock (_gate)
        {
            return _listening && listener == _socket;
        }
    }

    private void Take(Socket socket, Socket listener)
    {
        ConnectionContext connection;
        lock (_gate)
        {
            connection = _accepted.Pass(socket, _member);
            if (!IsCurrent(listener))
            {
                connection.Abort();
                return;
            }
            _connections.Add(connection);
        }
        connection.ConnectionClosed.UnsafeRegister(_ => Forget(connection), null);
    }

    private void Forget(ConnectionContext connection)
    {
        lock (_gate)
        {
            _connections.Remove(connection);
        }
    }
}
