namespace Clustermgr.Analysis.Volumes;

/// <summary>A member, proxy or scheduler that runs on a machine whose removal is simulated.</summary>
/// <param name="Cost">The impact of losing the process; null if other processes take over.</param>
public sealed record CoLocated(string Description, string? Cost);
