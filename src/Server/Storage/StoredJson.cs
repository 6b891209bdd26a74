using System.Text.Json.Serialization.Metadata;

namespace ClustermgrExporter.Storage;

internal static class StoredJson
{
    /// <summary>Reads a stored document. The serializer rejects null for a property that must have a value, but not in
    /// a list, and no stored list has one.</summary>
    /// <exception cref="JsonException">The document is damaged.</exception>
    public static T Read<T>(ReadOnlySpan<byte> text, JsonTypeInfo<T> type)
    {
        var reader = new Utf8JsonReader(text);
        for (var previous = JsonTokenType.None; reader.Read(); previous = reader.TokenType)
        {
            if (reader.TokenType == JsonTokenType.Null && previous != JsonTokenType.PropertyName)
            {
                throw new JsonException("it has null in place of an entry");
            }
        }

        return JsonSerializer.Deserialize(text, type)!;
    }
}
