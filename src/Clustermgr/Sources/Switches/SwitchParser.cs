namespace Clustermgr.Sources.Switches;

/// <summary>The value of /config/get: a JSON string, whatever was stored.</summary>
internal static class SwitchParser
{
    public static SwitchReading? Parse(ReadOnlyMemory<byte> utf8, out string reason) =>
        JsonBody.Parse(utf8, value => new SwitchReading(MemberText.Truncate(ReadText(value), out _)), out reason);

    /// <summary>The whole value of a key.</summary>
    public static string ReadText(JsonElement value)
    {
        if (value.ValueKind != JsonValueKind.String)
        {
            throw new InvalidBodyException("the value is not a JSON string");
        }
        var raw = value.GetString()!;
        return raw.Length > 0
            ? raw
            : throw new InvalidBodyException("the value is an empty string, which v3.2 answers on errors");
    }
}
