using Clustermgr.Sources.Hosts;

namespace Clustermgr.Analysis.Hosts;

/// <param name="Probe">The result of the probes; null if there is none yet.</param>
/// <param name="IsExpired">Whether clustermgr lists the heartbeat as expired.</param>
internal readonly record struct HostEvidence(string Service, ProbeOutcome? Probe, bool IsExpired)
{
    /// <summary>Whether probes are known to reach this service in this IDC, so a failure can be trusted.</summary>
    public bool IsVerified { get; init; }

    /// <summary>How long the probes have been succeeding, or failing, without interruption.</summary>
    public TimeSpan ProbeAge { get; init; }

    /// <summary>The value of <see cref="ProbeAge"/> at the time when the heartbeat state was read.</summary>
    public TimeSpan ProbeAgeAtListing { get; init; }

    /// <summary>Whether a member may have been losing or blocking heartbeats when their state was read.</summary>
    public bool IsMemberFaulty { get; init; }

    /// <summary>Whether the heartbeat had already expired before a member became faulty.</summary>
    public bool PredatesMemberFault { get; init; }

    /// <inheritdoc cref="Sources.ClusterSnapshot.ReachesMajority"/>
    public bool ReachesMajority { get; init; } = true;

    public bool IsSlow { get; init; }

    public bool HasLostDisks { get; init; }

    public bool HasNoDisksLeft { get; init; }
}
