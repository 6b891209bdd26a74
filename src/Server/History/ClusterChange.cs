using Clustermgr.Formatting;

namespace ClustermgrExporter.History;

/// <param name="Kind">leader, member, quorum, disk, switch, clients or finding.</param>
/// <param name="Subject">The member, disk or switch; empty for the whole cluster.</param>
/// <param name="Bad">True for a failure; false for a recovery or a neutral change.</param>
/// <param name="Text">Describes the event. For a disk, the text follows the disk id.</param>
internal sealed record ClusterChange(string Kind, string Subject, bool Bad, Message Text)
{
    public const string Disk = "disk",
        Clients = "clients",
        Alert = "finding";

    /// <summary>The text of the event, readable without the subject in front of it.</summary>
    public string Sentence => Kind == Disk ? $"disk {Text}" : $"{Text}";

    /// <summary>How long before it was noticed the change happened.</summary>
    public TimeSpan Age { get; init; }

    /// <summary>Which part of the subject changed, when several parts change independently.</summary>
    public string Part { get; init; } = "";
}
