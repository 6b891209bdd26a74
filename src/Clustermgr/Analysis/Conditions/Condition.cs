namespace Clustermgr.Analysis.Conditions;

/// <summary>Whether a condition holds, as far as one exporter sees. The least value of several exporters is the best
/// view: an exporter that knows that it does not hold is right, and one that cannot tell does not count.</summary>
public enum ConditionState
{
    No = 0,
    Yes = 1,
    Unknown = 2,
}

/// <summary>What a condition is about. Parts that do not apply are "".</summary>
/// <param name="Peer">A node id in the leader's list.</param>
/// <param name="Host">The raft address of that peer, or the URL of a blobnode.</param>
/// <param name="Task">A task switch, an endpoint, a service or a node type.</param>
/// <param name="Disk">The id of a blobnode's disk.</param>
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

/// <summary>Something that can be wrong with a cluster. The alert of the same name says how long it must last, and its
/// severity.</summary>
public sealed record Condition(ConditionKind Kind, Subject Subject, ConditionState State)
{
    /// <summary>What is wrong, the most important sentence first; empty unless the condition holds. These become label
    /// values, so they have no number that changes at each poll.</summary>
    public ImmutableArray<Message> Sentences { get; init; } = [];

    public string Text => string.Join(' ', Sentences);

    public bool Holds => State == ConditionState.Yes;

    /// <summary>Whether both are the same kind of condition about the same subject.</summary>
    public bool IsSameAs(Condition other) => Kind == other.Kind && Subject == other.Subject;
}

/// <summary>A condition that held in an earlier round of polls.</summary>
/// <param name="Began">Since when the condition has held without a break.</param>
/// <param name="At">When the condition was last known to hold.</param>
public sealed record PastCondition(Condition Condition, DateTimeOffset Began, DateTimeOffset At);

internal static class Verdicts
{
    /// <summary>True if something was found. Otherwise false if all was seen, and null if not.</summary>
    public static bool? Of(bool isFound, bool isKnown) => isFound || isKnown ? isFound : null;
}
