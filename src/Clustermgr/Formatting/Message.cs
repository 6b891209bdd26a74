namespace Clustermgr.Formatting;

/// <summary>Text that is translated when it is rendered; see <see cref="Messages"/>.</summary>
/// <param name="Key">Its name in the table of a language; "" for text that has no translation.</param>
/// <param name="English">A composite format.</param>
/// <param name="Arguments">Names, numbers, other messages, and markup.</param>
public sealed record Message(string Key, string English, object?[] Arguments)
{
    /// <summary>Text that is the same in every language, such as a name or a server's answer.</summary>
    public static Message Verbatim(string text) => new("", "{0}", [text]);

    /// <summary>A state or role by its name on the wire, which other languages translate.</summary>
    public static Message ForState(string name) => new($"state.{name}", "{0}", [name]);

    /// <summary>"3 disks": other languages have a phrase for each noun.</summary>
    public static Message ForCount(object number, string noun, string english) =>
        new($"count.{noun}", "{1}", [number, english]);

    /// <summary>Text about an alert or condition. Its English sentence is not ours to translate, so other languages
    /// have a summary for each name, followed by the subject.</summary>
    public static Message ForAlert(string name, string english, string subject) =>
        new($"alert.{name.Replace("_", "", StringComparison.Ordinal).ToLowerInvariant()}", "{0}", [english, subject]);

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
