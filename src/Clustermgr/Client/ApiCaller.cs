using Clustermgr.Timing;

namespace Clustermgr.Client;

internal sealed class ApiCaller(ClientOptions options, TimeProvider time)
{
    public async Task<Answer<T>> AskAsync<T>(
        ResponseFormat<T> format,
        SendRequest send,
        CancellationToken ct,
        string request = ""
    )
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
            Request = request,
            WasLate = WatchedTime.WasLate(time, took),
        };
    }

    private string DescribeTimeout(int received) =>
        received > 0
            ? $"only {received} bytes of the body came within {options.Timeout.TotalSeconds} s"
            : $"no answer within {options.Timeout.TotalSeconds} s";
}
