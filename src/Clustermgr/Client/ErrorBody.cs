using Clustermgr.Parsing;

namespace Clustermgr.Client;

/// <summary>The body of an error response. Services send {"error":"…","code":"…"}, the raft layer sends
/// {"Status":907,…}, an unknown path gets plain text, and a request forwarded to a dead leader gets an empty
/// body.</summary>
/// <param name="Text">The "error" field, or else the raw body. Not sanitized.</param>
/// <param name="Status">The raft layer's status, which can differ from the HTTP status.</param>
/// <param name="IsJson">True if the text comes from the "error" field.</param>
public sealed record ErrorBody(string Text, int? Status, bool IsJson)
{
    /// <summary>Enough for any clustermgr error, and for the start of a proxy's error page.</summary>
    public const int MaxBytes = 4 << 10;

    /// <summary>True for an HTML page, which is not worth quoting.</summary>
    public bool IsMarkup => !IsJson && Text.AsSpan().TrimStart("\uFEFF \t\r\n").StartsWith('<');

    public static ErrorBody Parse(ReadOnlyMemory<byte> utf8) =>
        JsonBody.Parse(utf8, FromJson).Result
        ?? new ErrorBody(Encoding.UTF8.GetString(utf8.Span[..Math.Min(utf8.Length, MaxBytes)]), null, false);

    private static ErrorBody? FromJson(JsonElement json)
    {
        var text = Find("error", JsonValueKind.String)?.GetString();
        int? status =
            Find("Status", JsonValueKind.Number) is { } code && code.TryGetInt32(out var number) ? number : null;
        return text is null && status is null ? null : new ErrorBody(text ?? "", status, text is not null);

        JsonElement? Find(string name, JsonValueKind kind) =>
            json.ValueKind == JsonValueKind.Object
            && json.TryGetProperty(name, out var value)
            && value.ValueKind == kind
                ? value
                : null;
    }
}
