namespace Clustermgr.Client;

internal sealed class ApiCaller(ClientOptions options, TimeProvider time)
{
    public async Task<Answer<T>> AskAsync<T>(
        ResponseFormat<T> format,
        Func<CancellationToken, Task<HttpResponseMessage>> send,
        CancellationToken ct
    )
        where T : class
    {
        var started = time.GetTimestamp();
        var body = new PooledBody();
        ReadResponse<T> read;
        Unresponsiveness? silence = null;
        try
        {
            read = await Deadline.RunAsync(
                async stop =>
                {
                    // Disposed when the read has ended: after the deadline it may still write to the buffer.
                    using (body)
                    {
                        using var response = await send(stop);
                        return await ResponseReader.ReadAsync(format, response, body, options, stop);
                    }
                },
                options.Timeout,
                time,
                ct
            );
        }
        catch (Exception e) when (HttpApi.IsFailure(e))
        {
            ct.ThrowIfCancellationRequested();
            var (outcome, detail) =
                e is TimeoutException
                    ? (Outcome.Timeout, DescribeTimeout(body.Length))
                    : TransportFailure.FromException(e, options.BaseUrl.Scheme);
            read = new(outcome, null, detail);
            silence = TransportFailure.IsUnreachable(e) ? Unresponsiveness.Unreachable : null;
        }
        var took = time.GetElapsedTime(started);
        return new(read.Outcome, read.Value, options.Sanitize(read.Detail), time.GetUtcNow(), took)
        {
            Unresponsiveness = silence,
            WasLate = WatchedTime.WasLate(time, took),
            Reason = read.Reason,
        };
    }

    private string DescribeTimeout(int received) =>
        received > 0
            ? $"only {received} bytes of the body came within {options.Timeout.TotalSeconds} s"
            : $"no answer within {options.Timeout.TotalSeconds} s";
}

/// <summary>Parses a body. Returns null, with a reason, when it is not the expected JSON. Never throws.</summary>
public delegate T? BodyParser<out T>(ReadOnlyMemory<byte> utf8, out string reason)
    where T : class;

/// <summary>How the answers of one endpoint are read.</summary>
/// <param name="ErrorMapper">Maps an error of the server, by its status and text, to a value; returns null when it is
/// an error.</param>
/// <param name="IsUniversal">True when every clustermgr has the endpoint, so that a server without it is not a
/// clustermgr.</param>
public sealed record ResponseFormat<T>(
    BodyParser<T> Parse,
    Func<int, string, T?>? ErrorMapper = null,
    bool IsUniversal = false
)
    where T : class
{
    /// <summary>The value of a 200 response with an empty body; null when that is invalid.</summary>
    public T? WhenEmpty { get; init; }

    /// <summary>The value where an older server does not know the path; null when that is an error.</summary>
    public T? WhenUnknown { get; init; }

    /// <summary>The value where a gateway, or the server, does not let this path through; null when that is an
    /// error.</summary>
    public T? WhenRefused { get; init; }
}
