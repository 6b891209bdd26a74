using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <param name="Subject">The member, disk or switch; empty for the whole cluster.</param>
/// <param name="Bad">True for a failure; false for a recovery or a neutral change.</param>
/// <param name="Text">Describes the event. For a disk, the text follows the disk id.</param>
internal sealed record ClusterChange(EventType Type, string Subject, bool Bad, Message Text)
{
    public string Kind => Type.Kind;

    public bool IsAboutDisk => Kind == EventType.DiskChanged.Kind;

    /// <summary>The text of the event, readable without the subject in front of it.</summary>
    public string Sentence => IsAboutDisk ? $"disk {Text}" : $"{Text}";

    /// <summary>How long before it was noticed the change happened.</summary>
    public TimeSpan Age { get; init; }

    /// <summary>Which part of the subject changed, when several parts change independently.</summary>
    public string Part { get; init; } = "";

    /// <summary>The last observation before a time that the exporter has not seen, and in which the change lies; null
    /// if it saw the change.</summary>
    public DateTimeOffset? After { get; init; }

    /// <summary>The blobnode of a disk that has failed; null for any other change.</summary>
    public string? FailedOn { get; init; }

    /// <summary>The subject, to put in front of the text; null if there is none, or the text begins with it.</summary>
    public Message? Heading =>
        Subject.Length == 0
        || (Text.English.StartsWith("{0} ", StringComparison.Ordinal) && $"{Text.Arguments[0]}" == Subject)
            ? null
        : IsAboutDisk ? UiMessages.DiskId(Subject)
        : Message.ForSubject(Subject);

    /// <summary>The text with its subject in front.</summary>
    public Message Words => Heading is { } heading ? UiMessages.Named(heading, Text) : Text;
}
