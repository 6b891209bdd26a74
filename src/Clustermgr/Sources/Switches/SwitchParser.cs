using Clustermgr.Formatting;
using Clustermgr.Parsing;

namespace Clustermgr.Sources.Switches;

/// <summary>Parses a /config/get response, which is always a JSON string.</summary>
internal static class SwitchParser
{
    public static Parsed<SwitchReading> Parse(ReadOnlyMemory<byte> utf8) =>
        JsonBody.Parse(utf8, value => new SwitchReading(MemberText.Truncate(ReadText(value), out _)));

    /// <summary>Returns the stored string without truncating it.</summary>
    public static string ReadText(JsonElement value)
    {
        if (value.ValueKind != JsonValueKind.String)
        {
            throw new InvalidBodyException("the value is not a JSON string");
        }
        var raw = value.GetString()!;
        return raw.Length > 0
            ? raw
            : throw new InvalidBodyException("the value is an empty string, which v3.2 returns on errors");
    }
}
