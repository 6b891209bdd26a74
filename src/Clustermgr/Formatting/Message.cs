namespace Clustermgr.Formatting;

/// <summary>Text that is translated when it is rendered; see <see cref="Messages"/>.</summary>
/// <param name="Key">Its name in the table of a language; "" for text that has no translation.</param>
/// <param name="English">A composite format.</param>
/// <param name="Arguments">Names, numbers, other messages, and markup.</param>
public sealed record Message(string Key, string English, object?[] Arguments)
{
    /// <summary>Text that is the same in every language, such as a name or a server's answer.</summary>
    public static Message Verbatim(string text) => new("", "{0}", [text]);

    /// <summary>The same translations, with other English text.</summary>
    public Message WithEnglish(string text) =>
        this with
        {
            English = $"{{{Arguments.Length}}}",
            Arguments = [.. Arguments, text],
        };

    /// <summary>In English.</summary>
    public override string ToString() => string.Format(CultureInfo.InvariantCulture, English, Arguments);
}
