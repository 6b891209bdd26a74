using System.Text.Json.Nodes;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace ClustermgrSimulator.Http;

internal sealed class SimulatedRequest
{
    private readonly Dictionary<string, StringValues> _query;

    public SimulatedRequest(string method, string pathAndQuery, string? token, ReadOnlyMemory<byte> body)
    {
        Method = method;
        Token = token;
        Body = body;
        (Path, RawQuery) = pathAndQuery.Split('?', 2) is [var path, var query] ? (path, query) : (pathAndQuery, "");
        _query = QueryHelpers.ParseQuery(RawQuery);
    }

    public string Method { get; }
    public string Path { get; }
    public string RawQuery { get; }
    public string? Token { get; }
    public ReadOnlyMemory<byte> Body { get; }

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
    public string Text(string name) => _query.GetValueOrDefault(name).ToString();

    /// <summary>Returns a numeric query parameter: 0 if it is absent, as in clustermgr, and null if it is not a
    /// number.</summary>
    public long? Number(string name) =>
        Text(name) is not { Length: > 0 } text ? 0
        : long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value) ? value
        : null;
}
