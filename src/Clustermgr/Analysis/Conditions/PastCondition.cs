namespace Clustermgr.Analysis.Conditions;

/// <summary>A condition that was true in an earlier round of polls.</summary>
/// <param name="Began">Since when the condition has been true without interruption.</param>
/// <param name="At">When the condition was last known to be true.</param>
public sealed record PastCondition(Condition Condition, DateTimeOffset Began, DateTimeOffset At);
