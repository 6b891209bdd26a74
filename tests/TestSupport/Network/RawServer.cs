namespace ClustermgrExporter.Tests.Support;

/// <summary>A TCP server that sends exactly the bytes that a test specifies. An I/O error in the script closes only
/// that connection, because tests include clients that disconnect.</summary>
public sealed class RawServer : IAsyncDisposable
{
    private readonly TcpListener _listener;
    private readonly CancellationTokenSource _stop = new();
    private readonly Func<Stream, Task<Stream>> _secure;
    private readonly Func<RawConnection, Task> _script;
    private readonly List<Task> _connections = [];
    private readonly Task _accepting;

    /// <param name="at">The address to listen on; default: a free port of 127.0.0.1.</param>
    public RawServer(Func<RawConnection, Task> script, Func<Stream, Task<Stream>>? secure = null, IPEndPoint? at = null)
    {
        _listener = new(at ?? new IPEndPoint(IPAddress.Loopback, 0));
        _script = script;
        _secure = secure ?? Task.FromResult;
        _listener.Start();
        Port = ((IPEndPoint)_listener.LocalEndpoint).Port;
        _accepting = AcceptAsync();
    }

    public int Port { get; }

    public Uri Url => new($"http://127.0.0.1:{Port}");

    public int Connections { get; private set; }

    /// <summary>Creates a server that sends the same response to every request.</summary>
    public static RawServer Always(string response) => Always(Encoding.Latin1.GetBytes(response));

    public static RawServer Always(byte[] response) =>
        new(async connection =>
        {
            while (await connection.RequestAsync() is not null)
            {
                await connection.SendAsync(response);
            }
        });

    /// <summary>Creates a server that responds to one request per connection, and then closes the connection.</summary>
    public static RawServer Once(string response) => Once(Encoding.Latin1.GetBytes(response));

    public static RawServer Once(byte[] response) =>
        new(async connection =>
        {
            await connection.RequestAsync();
            await connection.SendAsync(response);
        });

    /// <summary>Builds an HTTP response with a UTF-8 body.</summary>
    /// <param name="headers">Additional header lines, each ending in CRLF.</param>
    public static string Response(int status, string body, string headers = "") =>
        $"HTTP/1.1 {status} Whatever\r\n{headers}Content-Length: {Encoding.UTF8.GetByteCount(body)}\r\n\r\n"
        + Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(body));

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _accepting.WaitAsync(TimeSpan.FromSeconds(20));
        _listener.Stop();
        await Task.WhenAll(_connections).WaitAsync(TimeSpan.FromSeconds(20));
        _stop.Dispose();
    }

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                var socket = await _listener.AcceptSocketAsync(_stop.Token);
                Connections++;
                _connections.Add(ServeAsync(socket));
            }
        }
        catch (OperationCanceledException)
        {
            // The test is over.
        }
    }

    private async Task ServeAsync(Socket socket)
    {
        socket.NoDelay = true;
        await using var network = new NetworkStream(socket, ownsSocket: true);
        try
        {
            await using var stream = await _secure(network);
            await _script(new RawConnection(socket, stream, _stop.Token));
        }
        catch (Exception e)
            when (e
                    is IOException
                        or OperationCanceledException
                        or ObjectDisposedException
                        or System.Security.Authentication.AuthenticationException
            )
        {
            // The client has disconnected, or the test is over.
        }
    }
}
