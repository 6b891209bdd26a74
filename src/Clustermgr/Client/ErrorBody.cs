namespace Clustermgr.Client;

/// <summary>
/// The body of an answer that is an error: {"error":"…","code":"…"?} from the services, {"Status":907,…} from the
/// raft layer, plain text for an unknown path, nothing from a forward to a dead leader.
/// </summary>
/// <param name="Text">The error field or, without one, the text itself, not sanitized; "" for an empty body.</param>
/// <param name="Status">The raft layer's own status, which can differ from that of HTTP.</param>
/// <param name="IsJson">The text is the error field of a JSON object.</param>
public readonly record struct ErrorBody(string Text, int? Status, bool IsJson)
{
    /// <summary>Enough for every error of clustermgr, and for the start of a proxy's page.</summary>
    public const int MaxBytes = 4 << 10;

    /// <summary>True for an HTML page, which is not worth quoting.</summary>
    public bool IsMarkup => !IsJson && Text.AsSpan().TrimStart("\uFEFF \t\r\n").StartsWith('<');

    public static ErrorBody Parse(ReadOnlyMemory<byte> utf8) =>
        FromJson(utf8)
        ?? new ErrorBody(Encoding.UTF8.GetString(utf8.Span[..Math.Min(utf8.Length, MaxBytes)]), null, false);

    private static ErrorBody? FromJson(ReadOnlyMemory<byte> utf8)
    {
        try
        {
            using var json = JsonDocument.Parse(utf8, JsonBody.Options);
            if (json.RootElement.ValueKind != JsonValueKind.Object)
            {
                return null;
            }
            var text =
                json.RootElement.TryGetProperty("error"u8, out var error) && error.ValueKind == JsonValueKind.String
                    ? error.GetString()
                    : null;
            int? status =
                json.RootElement.TryGetProperty("Status"u8, out var code)
                && code.ValueKind == JsonValueKind.Number
                && code.TryGetInt32(out var number)
                    ? number
                    : null;
            return text is null && status is null ? null : new ErrorBody(text ?? "", status, text is not null);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return null; // not JSON, or not text: shown as it is
        }
    }
}

public static class ErrorResponse
{
    public const string NoClustermgr = "this is not a clustermgr; check host and port";

    private const int NoLeader = 907;
    private const int ReadIndex = 908;

    /// <summary>Recognizes the two raft errors that have their own outcome, by the HTTP status or by the status in the
    /// body: versions differ in which of the two they set.</summary>
    public static (Outcome Outcome, string Detail)? FromRaft(int status, ErrorBody error) =>
        FromStatusCode(status) ?? (error.Status is { } inner ? FromStatusCode(inner) : null);

    public static (Outcome Outcome, string Detail) FromStatus(int status, ErrorBody error) =>
        FromRaft(status, error) ?? (Outcome.HttpError, $"HTTP {status}{DescribeError(error)}");

    /// <summary>403, which comes with an empty body.</summary>
    public static string DescribeTokenRefusal(ClientOptions options) =>
        options.IsScheduler
            ? $"HTTP 403: the scheduler {(options.Secret is null ? "asks for a" : "refuses the")} token; check "
                + "scheduler_auth"
        : options.Secret is null ? "HTTP 403: the member asks for a token; configure the secret of its auth section"
        : "HTTP 403: the member refuses the token; the secret of its auth section is a different one";

    /// <summary>An HTML page, from another server or from a proxy without a server behind it.</summary>
    public static string DescribeMarkupPage(int status) =>
        status is 502 or 503 or 504
            ? $"HTTP {status}, an HTML page: a proxy answers in the member's place; check what is behind it, or "
                + $"give the member's own URL"
            : $"HTTP {status}, an HTML page: {NoClustermgr}";

    private static (Outcome, string)? FromStatusCode(int status) =>
        status switch
        {
            NoLeader => (Outcome.NoLeader, "907: the member knows no leader"),
            ReadIndex => (Outcome.ReadIndex, "908: a linearizable read reached no quorum"),
            _ => null,
        };

    private static string DescribeError(ErrorBody error) =>
        error switch
        {
            { Status: { } inner } => $": Status {inner} {error.Text}",
            { Text: "", IsJson: true } => ", without an error text",
            { Text: "" } => ", with an empty body",
            _ => $": {error.Text}",
        };
}
