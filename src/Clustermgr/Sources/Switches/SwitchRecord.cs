namespace Clustermgr.Sources.Switches;

/// <summary>One task switch.</summary>
/// <param name="Reading">The newest answer; null before the first and once it is stale.</param>
/// <param name="ReadAt">When the value was last confirmed, by a read or by a scheduler that runs the task.</param>
/// <param name="Expected">What the operator configured; null for nothing.</param>
public sealed record SwitchRecord(string Key, SwitchReading? Reading, DateTimeOffset? ReadAt, bool? Expected)
{
    /// <summary>When the switch itself was last read; null before the first time under this configuration.</summary>
    public DateTimeOffset? AnsweredAt { get; init; }

    /// <summary>What people are told: a key that is not set counts as unchanged for an hour, and is not read.</summary>
    public DateTimeOffset? KnownAt => Reading is { Raw: null } ? AnsweredAt : ReadAt;

    /// <summary>The newest answer, however old; changes are reported relative to it.</summary>
    public SwitchReading? LastKnown { get; init; }

    /// <summary>When the value of <see cref="LastKnown"/> was first seen.</summary>
    public DateTimeOffset? Since { get; init; }
}
