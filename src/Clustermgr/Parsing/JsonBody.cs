using System.Text.Unicode;
using Clustermgr.Formatting;

namespace Clustermgr.Parsing;

/// <summary>Parses a response's JSON within limits on depth and memory.</summary>
internal static class JsonBody
{
    public const string TooLargeForHeap = "the body is too large for the exporter's memory limit";

    /// <summary>JsonDocument needs 12 bytes for each token. Its table doubles as it grows, and the pool keeps each
    /// smaller table.</summary>
    private const long BytesPerToken = 48;

    /// <summary>clustermgr's responses nest only four levels deep, so much deeper JSON is rejected.</summary>
    private static readonly JsonDocumentOptions Options = new() { MaxDepth = 16 };

    public static Parsed<T> Parse<T>(ReadOnlyMemory<byte> utf8, Func<JsonElement, T?> read)
        where T : class
    {
        var reason =
            utf8.Span.StartsWith("\uFEFF"u8) ? "the body begins with a byte order mark"
            : !Utf8.IsValid(utf8.Span) ? "the body is not UTF-8"
            : FitsHeap(utf8.Span) ? null
            : TooLargeForHeap;
        if (reason is not null)
        {
            return new Invalid(reason);
        }
        try
        {
            using var json = JsonDocument.Parse(utf8, Options);
            return read(json.RootElement)!;
        }
        catch (Exception e) when (e is InvalidBodyException or JsonException)
        {
            return new Invalid(e is JsonException ? $"not JSON: {e.Message}" : e.Message);
        }
        catch (InvalidOperationException)
        {
            return new Invalid("a string holds half of a surrogate pair"); // the only cause once types are checked
        }
    }

    /// <summary>Reads JSON with a fixed structure. Returns null if the JSON is invalid or does not match.</summary>
    public static T? Read<T>(ReadOnlyMemory<byte> utf8, Func<JsonElement, T> read)
        where T : class
    {
        if (!FitsHeap(utf8.Span))
        {
            return null;
        }
        try
        {
            using var json = JsonDocument.Parse(utf8);
            return read(json.RootElement);
        }
        catch (Exception e)
            when (e
                    is JsonException
                        or InvalidOperationException
                        or KeyNotFoundException
                        or FormatException
                        or IndexOutOfRangeException
            )
        {
            return null;
        }
    }

    /// <summary>Parses a JSON object, and records its missing and unknown fields in the log.</summary>
    public static Parsed<T> Parse<T>(ReadOnlyMemory<byte> utf8, SchemaLog log, Func<JsonFields, T?> read)
        where T : class =>
        Parse(utf8, json =>
            json.ValueKind == JsonValueKind.Object
                ? new JsonFields(json, "", log).ReadWith(read)
                : throw new InvalidBodyException("the body is not an object")
        );

    /// <summary>Finds the text of each row of an array in the root object, without parsing the rows. Returns null if
    /// the JSON is invalid, or does not have exactly one such array.</summary>
    public static List<Range>? FindRows(ReadOnlySpan<byte> utf8, ReadOnlySpan<byte> name)
    {
        var reader = new Utf8JsonReader(utf8);
        List<Range>? rows = null;
        try
        {
            while (reader.Read())
            {
                if (
                    reader is not { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 }
                    || !reader.ValueTextEquals(name)
                )
                {
                    continue;
                }
                if (rows is not null || !reader.Read() || reader.TokenType != JsonTokenType.StartArray)
                {
                    return null;
                }
                rows = [];
                while (reader.Read() && reader.TokenType == JsonTokenType.StartObject)
                {
                    var start = (int)reader.TokenStartIndex;
                    reader.Skip();
                    rows.Add(start..(int)reader.BytesConsumed);
                }
                if (reader.TokenType != JsonTokenType.EndArray)
                {
                    return null;
                }
            }
            return rows;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Whether parsing takes an eighth of the heap at most, so that it cannot starve other work.</summary>
    private static bool FitsHeap(ReadOnlySpan<byte> utf8)
    {
        var maxTokens = Heap.LimitBytes / 8 / BytesPerToken;
        return utf8.Length <= maxTokens
            || utf8.Count((byte)',') + utf8.Count((byte)':') + (2L * utf8.CountAny("[{"u8)) <= maxTokens;
    }
}
