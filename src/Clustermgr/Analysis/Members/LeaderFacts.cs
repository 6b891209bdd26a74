namespace Clustermgr.Analysis.Members;

/// <param name="Member">The member label, or else the host that a follower reports; null if unknown.</param>
/// <param name="Answers">Whether the leader itself responds; null if the exporter does not poll it.</param>
public sealed record LeaderFacts(string? Member, ulong NodeId, ulong Term, bool? Answers);
