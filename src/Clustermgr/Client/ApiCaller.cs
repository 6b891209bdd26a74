namespace Clustermgr.Client;

internal sealed class ApiCaller(ClientOptions options, TimeProvider time)
{
    public async Task<Answer<T>> AskAsync<T>(ResponseFormat<T> format, SendRequest send, CancellationToken ct)
        where T : class
    {
        var started = time.GetTimestamp();
        var body = new PooledBody();
        Answer<T> read;
        try
        {
            read = await Deadline.RunAsync(
                async stop =>
                {
                    // The request owns the buffer, because it may still write to it after the deadline.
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
            var isUnreachable = TransportFailure.IsUnreachable(e);
            read = new(outcome, null, detail)
            {
                Unresponsiveness = isUnreachable ? Unresponsiveness.Unreachable : null,
                AddressHint = outcome == Outcome.Refused && TransportFailure.IsReset(e) ? AddressHint.Reset : null,
            };
        }
        var took = time.GetElapsedTime(started);
        return read with
        {
            Detail = options.Sanitize(read.Detail),
            At = time.GetUtcNow(),
            Took = took,
            WasLate = WatchedTime.WasLate(time, took),
        };
    }

    private string DescribeTimeout(int received) =>
        received > 0
            ? $"only {received} bytes of the body came within {options.Timeout.TotalSeconds} s"
            : $"no answer within {options.Timeout.TotalSeconds} s";
}

internal delegate Task<HttpResponseMessage> SendRequest(CancellationToken ct);

/// <summary>Parses a body. Returns null, with a reason, when it is not the expected JSON. Never throws.</summary>
public delegate T? BodyParser<out T>(ReadOnlyMemory<byte> utf8, out string reason)
    where T : class;

/// <param name="ErrorMapper">Converts an error's status and text to a value; null keeps it an error.</param>
/// <param name="IsUniversal">True if every clustermgr has the endpoint, so that a 404 means a wrong server.</param>
public sealed record ResponseFormat<T>(
    BodyParser<T> Parse,
    Func<int, string, T?>? ErrorMapper = null,
    bool IsUniversal = false
)
    where T : class
{
    /// <param name="error">The reason to report whenever <paramref name="read"/> returns null.</param>
    public ResponseFormat(string error, Func<ReadOnlyMemory<byte>, T?> read)
        : this(
            (ReadOnlyMemory<byte> body, out string reason) =>
            {
                reason = error;
                return read(body);
            }
        ) { }

    /// <summary>The value of a 200 response with an empty body; null when that is invalid.</summary>
    public T? WhenEmpty { get; init; }

    /// <summary>The value to return if an older server lacks the endpoint (404); null to return an error.</summary>
    public T? WhenUnknown { get; init; }

    /// <summary>The value to return if a gateway or the server rejects the path; null to return an error.</summary>
    public T? WhenRefused { get; init; }
}
