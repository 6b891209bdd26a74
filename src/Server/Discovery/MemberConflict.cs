namespace ClustermgrExporter.Discovery;

/// <summary>A warning about a member that was skipped because it belongs to another cluster.</summary>
internal sealed record MemberConflict(string Cluster, string Sentence);
