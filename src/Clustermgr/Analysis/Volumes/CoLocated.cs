namespace Clustermgr.Analysis.Volumes;

/// <summary>A member, proxy, scheduler or access service that a simulated removal stops.</summary>
/// <param name="Cost">The impact of losing the process; null if there is none, or if it is unknown.</param>
public sealed record CoLocated(string Kind, string Name, string? Cost = null)
{
    public const string Member = "member";

    /// <summary>Why the impact is unknown; null if it is known.</summary>
    public string? Doubt { get; init; }

    /// <summary>Whether the proxies that would take over are known only by their heartbeats.</summary>
    public bool TrustsHeartbeats { get; init; }
}
