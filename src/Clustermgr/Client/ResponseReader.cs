using Clustermgr.Parsing;

namespace Clustermgr.Client;

/// <summary>Reads a response's body within a size limit, and turns it into a value or a failure.</summary>
internal static class ResponseReader
{
    /// <summary>Far above the size of a /stat, so that lack of memory is never blamed on a healthy member.</summary>
    private const int LargeBodyBytes = 256 << 10;

    /// <param name="body">Owned by the caller, which reports after a timeout how many bytes arrived.</param>
    /// <returns>A result without timing, whose error text is not sanitized yet.</returns>
    public static async Task<Answer<T>> ReadAsync<T>(
        ResponseFormat<T> format,
        HttpResponseMessage response,
        PooledBody body,
        ClientOptions options,
        CancellationToken ct
    )
        where T : class
    {
        if (
            format.WhenRefused is { } refused
            && response.StatusCode
                is HttpStatusCode.Unauthorized
                    or HttpStatusCode.Forbidden
                    or HttpStatusCode.MethodNotAllowed
                    or HttpStatusCode.NotImplemented
        )
        {
            return new(Outcome.Ok, refused, "");
        }
        if (response.StatusCode == HttpStatusCode.Forbidden)
        {
            return new(Outcome.Auth, null, ErrorResponse.DescribeTokenRefusal(options));
        }
        // The access service returns 226 (IM Used) for a partial success.
        var ok = response.StatusCode is HttpStatusCode.OK or HttpStatusCode.IMUsed;
        var limit = ok ? options.MaxBodyBytes : ErrorBody.MaxBytes;
        if (ok && response.Content.Headers.ContentLength is { } length && length > limit)
        {
            return new(Outcome.TooLarge, null, $"a body of {length} bytes is announced, the limit is {limit}");
        }
        if (ok && string.Join(", ", response.Content.Headers.ContentEncoding) is not ("" or "identity") and var coding)
        {
            return new(Outcome.Invalid, null, $"the body is encoded ({coding}), which was not requested");
        }
        try
        {
            var stream = await response.Content.ReadAsStreamAsync(ct);
            if (!await body.FillAsync(stream, Math.Min(limit, LargeBodyBytes), ct) && ok)
            {
                return await ReadLargeBodyAsync(format, stream, body, limit, ct);
            }
        }
        // If the body of an error response is truncated, the HTTP status still determines the outcome.
        catch (Exception e)
            when (e is IOException or HttpRequestException && !Heap.IsExhausted(e) && !ct.IsCancellationRequested)
        {
            if (ok)
            {
                return new(Outcome.Invalid, null, $"cut short after {body.Length} bytes: {e.Message}");
            }
        }
        return ok ? ReadBody(format, body.Memory) : ReadError(format, response, body.Memory);
    }

    private static async Task<Answer<T>> ReadLargeBodyAsync<T>(
        ResponseFormat<T> format,
        Stream stream,
        PooledBody body,
        int limit,
        CancellationToken ct
    )
        where T : class
    {
        Heap.IsWorkExpendable = true;
        try
        {
            var most = (int)Math.Min(limit, Heap.LimitBytes / format.HeapBytesPerByte);
            return body.Length <= most && await body.FillAsync(stream, most, ct)
                ? ReadBody(format, body.Memory)
                : new(
                    Outcome.TooLarge,
                    null,
                    most < limit ? JsonBody.TooLargeForHeap : $"the body is larger than {limit} bytes"
                );
        }
        catch (Exception e) when (Heap.IsExhausted(e))
        {
            return new(Outcome.TooLarge, null, JsonBody.TooLargeForHeap);
        }
    }

    private static Answer<T> ReadBody<T>(ResponseFormat<T> format, ReadOnlyMemory<byte> utf8)
        where T : class
    {
        // clustermgr encodes most empty lists as JSON null, but some as an empty body.
        if (utf8.IsEmpty)
        {
            return format.WhenEmpty is { } empty
                ? new(Outcome.Ok, empty, "")
                : new(Outcome.Invalid, null, "HTTP 200 with an empty body");
        }
        var (value, reason) = format.Parse(utf8);
        if (value is not null)
        {
            return new(Outcome.Ok, value, "");
        }
        var error = ErrorBody.Parse(utf8);
        return ErrorResponse.FromRaft(200, error) is { } refusal ? new(refusal.Outcome, null, refusal.Detail)
            : error.IsMarkup
                ? new(Outcome.Invalid, null, ErrorResponse.DescribeMarkupPage(200))
                {
                    AddressHint = AddressHint.OtherService,
                }
            : new(Outcome.Invalid, null, error.IsJson ? $"HTTP 200 with an error: {error.Text}" : reason);
    }

    private static Answer<T> ReadError<T>(
        ResponseFormat<T> format,
        HttpResponseMessage response,
        ReadOnlyMemory<byte> utf8
    )
        where T : class
    {
        var status = (int)response.StatusCode;
        var error = ErrorBody.Parse(utf8);
        var mapped =
            error.IsJson ? format.ErrorMapper?.Invoke(status, error.Text)
            : status == 404 ? format.WhenUnknown
            : null;
        if (mapped is not null)
        {
            return new(Outcome.Ok, mapped, "");
        }
        if (status is >= 300 and < 400 && response.Headers.Location is { } location)
        {
            return new(Outcome.HttpError, null, $"HTTP {status} to {location}: redirects are not followed");
        }
        // nginx completes the handshake, and reports a missing or invalid client certificate in an error page.
        if (status == 400 && error.IsMarkup && utf8.Span.IndexOf("SSL certificate"u8) >= 0)
        {
            return new(Outcome.Tls, null, $"HTTP 400: {TransportFailure.ClientRejected}");
        }
        if (error.IsMarkup)
        {
            return new(Outcome.HttpError, null, ErrorResponse.DescribeMarkupPage(status));
        }
        if (status == 404 && format.IsUniversal)
        {
            return new(Outcome.HttpError, null, $"HTTP 404: {ErrorResponse.NoClustermgr}")
            {
                AddressHint = AddressHint.OtherService,
            };
        }
        var (outcome, detail) = ErrorResponse.FromStatus(status, error);
        var quotesServer = error.Text.Length > 0 || error.Status is not null;
        return new(outcome, null, detail)
        {
            Reason = outcome == Outcome.HttpError && quotesServer ? $"HTTP {status}" : null,
        };
    }
}
