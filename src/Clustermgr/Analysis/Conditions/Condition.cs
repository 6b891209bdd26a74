namespace Clustermgr.Analysis.Conditions;

/// <summary>Whether a condition is true, as seen by one exporter. The rules take the minimum over all exporters, so No
/// overrides Yes, and both override Unknown.</summary>
public enum ConditionState
{
    No = 0,
    Yes = 1,
    Unknown = 2,
}

/// <summary>The member, host, disk or task that a condition refers to. Unused fields are empty.</summary>
/// <param name="Peer">A node id in the leader's peer list.</param>
/// <param name="Host">The raft address of that peer, or the URL of a blobnode.</param>
/// <param name="Task">A task switch, an endpoint, a service or a node type.</param>
public sealed record Subject(
    string Member = "",
    string Peer = "",
    string Host = "",
    string Idc = "",
    string Task = "",
    string Disk = ""
)
{
    public static readonly Subject Cluster = new();
}

/// <summary>A possible problem of a cluster. The alert of the same name defines its delay and severity.</summary>
public sealed record Condition(ConditionKind Kind, Subject Subject, ConditionState State)
{
    /// <summary>Describes the problem, most important sentence first; empty unless the condition is true. The sentences
    /// become label values, so they must not contain numbers that change with every poll.</summary>
    public ImmutableArray<Message> Sentences { get; init; } = [];

    public string Text => string.Join(' ', Sentences);

    public string Title => Sentences is [var first, ..] ? $"{first}".TrimEnd('.') : Kind.Name.Replace('_', ' ');

    public bool Holds => State == ConditionState.Yes;

    public bool IsSameAs(Condition other) => Kind == other.Kind && Subject == other.Subject;

    internal Condition ForMember(string name) => this with { Subject = new(Member: name) };
}

/// <summary>A condition that was true in an earlier round of polls.</summary>
/// <param name="Began">Since when the condition has been true without interruption.</param>
/// <param name="At">When the condition was last known to be true.</param>
public sealed record PastCondition(Condition Condition, DateTimeOffset Began, DateTimeOffset At);
