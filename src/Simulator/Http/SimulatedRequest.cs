using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace ClustermgrSimulator.Http;

internal sealed record SimulatedRequest(string Method, string PathAndQuery, string? Token, ReadOnlyMemory<byte> Body)
{
    public string Path { get; } = PathAndQuery.Split('?', 2)[0];
    public string RawQuery { get; } = PathAndQuery.Split('?', 2) is [_, var query] ? query : "";

    private Dictionary<string, StringValues> Query => field ??= QueryHelpers.ParseQuery(RawQuery);

    /// <summary>The body as a JSON object; null if it is not one, which endpoints treat like missing fields.</summary>
    public JsonObject? Fields
    {
        get
        {
            try
            {
                return JsonNode.Parse(Body.Span) as JsonObject;
            }
            catch (JsonException)
            {
                return null;
            }
        }
    }

    /// <summary>Returns a query parameter by its case-insensitive name; empty if it is absent.</summary>
    public string Text(string name) => Query.GetValueOrDefault(name).ToString();

    /// <summary>Returns a numeric query parameter: 0 if it is absent, as in clustermgr, and null if it is not a
    /// number.</summary>
    public long? Number(string name) =>
        Text(name) is not { Length: > 0 } text ? 0
        : long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value) ? value
        : null;
}
