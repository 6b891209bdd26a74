namespace ClustermgrExporter.Tests.Support;

/// <summary>A connection that <see cref="RawServer"/> has accepted.</summary>
public sealed class RawConnection(Socket socket, Stream stream, CancellationToken stop)
{
    /// <summary>Cancelled when the test is over.</summary>
    public CancellationToken Stop => stop;

    public Task SendAsync(string latin1) => SendAsync(Encoding.Latin1.GetBytes(latin1));

    public async Task SendAsync(byte[] bytes)
    {
        await stream.WriteAsync(bytes, stop);
        await stream.FlushAsync(stop);
    }

    /// <summary>Reads the request line and headers of the next request. Returns null if the client has
    /// disconnected.</summary>
    public async Task<string?> RequestAsync()
    {
        var head = new StringBuilder();
        var buffer = new byte[1];
        while (!head.ToString().EndsWith("\r\n\r\n", StringComparison.Ordinal))
        {
            if (await stream.ReadAsync(buffer, stop) == 0)
            {
                return null;
            }
            head.Append((char)buffer[0]);
        }
        return head.ToString();
    }

    /// <summary>Reads the request body, whose size is the Content-Length in <paramref name="head"/>.</summary>
    public async Task<string> BodyAsync(string head)
    {
        var length = head.Split("\r\n")
            .First(line => line.StartsWith("Content-Length: ", StringComparison.OrdinalIgnoreCase))
            .Split(": ")[1];
        var body = new byte[int.Parse(length, System.Globalization.CultureInfo.InvariantCulture)];
        await stream.ReadExactlyAsync(body, stop);
        return Encoding.UTF8.GetString(body);
    }

    /// <summary>Sends nothing more until the test is over.</summary>
    public Task HangAsync() => Task.Delay(Timeout.InfiniteTimeSpan, stop);

    /// <summary>Closes the connection with a TCP reset instead of a FIN.</summary>
    public void Reset()
    {
        socket.LingerState = new LingerOption(true, 0);
        socket.Close();
    }
}
