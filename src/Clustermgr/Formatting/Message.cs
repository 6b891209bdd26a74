namespace Clustermgr.Formatting;

/// <summary>Text that is translated when it is rendered; see <see cref="Messages"/>.</summary>
/// <param name="Key">The key in the translation tables; empty for text that is never translated.</param>
/// <param name="English">The English text, as a composite format string.</param>
public sealed partial record Message(string Key, string English, object?[] Arguments)
{
    /// <summary>The shorter message that this one only elaborates; null if there is none.</summary>
    internal Message? Gist { get; init; }

    /// <summary>Text that is the same in every language, such as a name or a server's response.</summary>
    public static Message Verbatim(string text) => new("", "{0}", [text]);

    /// <summary>A state or role. English shows its API name unchanged; other languages translate it.</summary>
    public static Message ForState(string name) => new($"state.{name}", "{0}", [name]);

    /// <summary>A count such as "3 disks". Other languages look up their phrase by the noun.</summary>
    public static Message ForCount(object number, string noun, string english) =>
        new($"count.{noun}", "{1}", [number, english]);

    /// <summary>Text about an alert or condition. The English sentence is free text, so other languages show a fixed
    /// summary for the alert name, followed by the subject.</summary>
    public static Message ForAlert(string name, string english, string subject) =>
        new(
            $"alert.{name.Replace("_", "", StringComparison.Ordinal).ToLowerInvariant()}",
            "{0}",
            [english, ForSubject(subject)]
        );

    /// <summary>The error text that follows the outcome of a request. Other languages explain those outcomes whose text
    /// is a sentence of ours.</summary>
    public static Message ForDetail(string outcome, string detail) =>
        detail.Length == 0 ? Verbatim("") : new($"detail.{outcome}", ": {0}", [ForError(detail)]);

    /// <summary>The error text of a request. Other languages look up the common network errors by their
    /// words.</summary>
    public static Message ForError(string error) =>
        NetworkError().Match(error) is { Success: true } match
            ? new($"error.{match.Groups["words"]}", "{0}", [error, match.Groups["seconds"].Value])
            : Verbatim(error);

    /// <summary>A formatted duration, such as "6d23h" or "~5m0s". Other languages look up each unit.</summary>
    public static Message ForDuration(string text) =>
        DurationPart()
            .Matches(text)
            .Select(part => new Message(
                $"unit.{part.Groups["unit"]}",
                "{0}{1}",
                [$"{part.Groups["number"]}", $"{part.Groups["unit"]}"]
            ))
            .Aggregate((first, rest) => new("unit.and", "{0}{1}", [first, rest]));

    /// <summary>The subject of an alert, such as "disk 5" or "proxies of z1". Other languages look up its first
    /// words.</summary>
    public static Message ForSubject(string subject) =>
        Subject().Match(subject) is { Success: true } match
            ? new($"subject.{match.Groups["words"].Value}", "{1}", [match.Groups["name"].Value, subject])
            : Verbatim(subject);

    /// <summary>Leaves out the subject of an English sentence that begins with it, for a row that names it.</summary>
    public Message WithoutSubject(string subject) =>
        English is ['{', '0', '}', ' ', .. var predicate] && $"{Arguments[0]}" == subject
            ? this with
            {
                English = predicate,
            }
            : this;

    public Message WithEnglish(string text) =>
        this with
        {
            English = $"{{{Arguments.Length}}}",
            Arguments = [.. Arguments, text],
        };

    /// <summary>Whether both messages state the same fact about the same subject, however they are worded.</summary>
    internal bool SaysSameAs(Message other) => (Gist ?? this).Flatten().SequenceEqual((other.Gist ?? other).Flatten());

    private IEnumerable<object?> Flatten() =>
        Arguments.SelectMany(argument => argument is Message inner ? inner.Flatten() : [argument]).Prepend(Key);

    public override string ToString() =>
        this is { English: "{0}", Arguments: [string text, ..] }
            ? text
            : string.Format(CultureInfo.InvariantCulture, English, Arguments);

    [GeneratedRegex(@"^(?<words>[a-z_]+(?: [a-z]+| IDCs)*)(?: (?<name>\S*[0-9A-Z].*))?$")]
    private static partial Regex Subject();

    [GeneratedRegex(
        @"^(?:(?<words>no answer within) (?<seconds>\S+) s"
            + "|(?<words>connection refused|connection reset before an answer|the connection timed out))$"
    )]
    private static partial Regex NetworkError();

    [GeneratedRegex("(?<number>[^a-z]+)(?<unit>[a-z]*)")]
    private static partial Regex DurationPart();
}
