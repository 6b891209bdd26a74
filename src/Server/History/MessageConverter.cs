using System.Text.Json.Serialization;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <summary>Stores a message so that it can still be translated: as a string if it has no translation, or else as an
/// array of its key, its English format and its arguments.</summary>
internal sealed class MessageConverter : JsonConverter<Message>
{
    public override Message Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType == JsonTokenType.String)
        {
            return Message.Verbatim(reader.GetString()!);
        }
        List<object?> parts = [];
        for (
            var isArray = reader.TokenType == JsonTokenType.StartArray;
            isArray && reader.Read() && reader.TokenType != JsonTokenType.EndArray;

        )
        {
            parts.Add(
                reader.TokenType == JsonTokenType.String ? reader.GetString() : Read(ref reader, typeToConvert, options)
            );
        }
        // Thousands of stored texts share a few keys and formats.
        if (
            parts is not [string key, string english, ..]
            || new Message(string.Intern(key), string.Intern(english), [.. parts[2..]]) is var message
                && !CanFormat(english, message)
        )
        {
            throw new JsonException("a text is damaged");
        }
        // Another release may have given this key more arguments.
        return CanFormat(Language.Chinese.GetFormat(message), message) ? message : Message.Verbatim($"{message}");
    }

    public override void Write(Utf8JsonWriter writer, Message value, JsonSerializerOptions options)
    {
        if (value.Key.Length == 0)
        {
            writer.WriteStringValue($"{value}");
            return;
        }
        writer.WriteStartArray();
        writer.WriteStringValue(value.Key);
        writer.WriteStringValue(value.English);
        foreach (var argument in value.Arguments)
        {
            Write(
                writer,
                argument as Message ?? Message.Verbatim(string.Create(CultureInfo.InvariantCulture, $"{argument}")),
                options
            );
        }
        writer.WriteEndArray();
    }

    private static bool CanFormat(string format, Message message)
    {
        try
        {
            return CompositeFormat.Parse(format).MinimumArgumentCount <= message.Arguments.Length;
        }
        catch (FormatException)
        {
            return false;
        }
    }
}
