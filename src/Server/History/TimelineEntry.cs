using Clustermgr.Formatting;

namespace ClustermgrExporter.History;

internal sealed record TimelineEntry(DateTimeOffset At, string Text)
{
    /// <summary>The translatable text. Null in the API, and in what 2.0.0 has stored.</summary>
    public Message? Words { get; init; }

    public static TimelineEntry From(DateTimeOffset at, Message words) => new(at, $"{words}") { Words = words };
}
