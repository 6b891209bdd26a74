namespace Clustermgr.Analysis.Hosts;

/// <summary>The state of a blobnode, proxy or scheduler, from its heartbeat and its probes.</summary>
public enum Liveness
{
    /// <summary>The heartbeat is live, and no probe contradicts it.</summary>
    Healthy,

    /// <summary>The process responds. Its heartbeat is expired due to a faulty member or an outdated listing.</summary>
    Running,

    /// <summary>The process responds, but its heartbeat stays expired although no member is faulty.</summary>
    Disconnected,

    /// <summary>The process refuses connections.</summary>
    Down,

    /// <summary>The process accepts connections but does not respond.</summary>
    Hung,

    /// <summary>The host is unreachable, and its heartbeat has expired or is about to expire.</summary>
    HostDown,

    /// <summary>The heartbeat is live, but the process accepts no connections.</summary>
    NotAccepting,

    /// <summary>The blobnode responds, but has not loaded a disk that clustermgr lists as normal.</summary>
    DiskLost,

    /// <summary>The process repeatedly takes over a second to respond.</summary>
    Slow,

    /// <summary>The heartbeat has expired, and probes cannot confirm the failure. The process counts as down.</summary>
    Unverified,

    /// <summary>Neither the heartbeat nor the probes can be trusted at the moment.</summary>
    Unknown,

    /// <summary>A blobnode that stays registered although all its disks are broken, repaired or dropped.</summary>
    Retired,

    /// <summary>The blobnode's heartbeat stays live, but it refuses connections. A blobnode registers before it
    /// listens, so this is a slow start or a crash loop.</summary>
    Starting,

    /// <summary>The heartbeat is live, but a different program responds at the address.</summary>
    Foreign,
}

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

    public bool MayBePartitioned { get; init; }

    public bool IsSlow { get; init; }

    public bool HasLostDisks { get; init; }

    public bool HasNoDisksLeft { get; init; }
}

public static class LivenessRules
{
    /// <summary>How long clustermgr may list a dead blobnode as live, plus one poll interval.</summary>
    private static readonly TimeSpan BlobnodeExpiresWithin = TimeSpan.FromMinutes(2);

    /// <summary>How long clustermgr may list a dead proxy or scheduler as live, plus one poll interval.</summary>
    private static readonly TimeSpan ServiceExpiresWithin = TimeSpan.FromMinutes(4);

    /// <summary>A slow process whose probes keep timing out for this long counts as hung.</summary>
    private static readonly TimeSpan SlowAnswersWithin = TimeSpan.FromSeconds(20);

    extension(Liveness liveness)
    {
        /// <summary>Whether the process is out of service, so that its heartbeat has expired or soon will.</summary>
        public bool IsUnavailable =>
            liveness
                is Liveness.Down
                    or Liveness.Hung
                    or Liveness.HostDown
                    or Liveness.Disconnected
                    or Liveness.Unverified;
    }

    internal static Liveness Decide(HostEvidence host)
    {
        var isBlobnode = host.Service == ServiceRecord.Blobnode;
        var staysLive =
            !host.IsExpired && host.ProbeAgeAtListing >= (isBlobnode ? BlobnodeExpiresWithin : ServiceExpiresWithin);
        var mayHaveReturned = host.IsMemberFaulty || host.ProbeAgeAtListing < MemberAnalysis.HeartbeatsWithin;
        var isUnreachable = host is { Probe: ProbeOutcome.Unreachable, IsVerified: true, MayBePartitioned: false };
        return host switch
        {
            { IsExpired: true, HasNoDisksLeft: true } => Liveness.Retired,
            { Probe: ProbeOutcome.Answers, IsExpired: true } when mayHaveReturned => Liveness.Running,
            { Probe: ProbeOutcome.Answers, IsExpired: true } => Liveness.Disconnected,
            { Probe: ProbeOutcome.Answers, HasLostDisks: true } => Liveness.DiskLost,
            { Probe: ProbeOutcome.Answers, IsSlow: true } => Liveness.Slow,
            { Probe: ProbeOutcome.Answers } => Liveness.Healthy,
            { Probe: ProbeOutcome.Hung, IsSlow: true } when host.ProbeAge < SlowAnswersWithin => Liveness.Slow,
            { Probe: ProbeOutcome.Hung } when host.IsVerified || host.IsExpired => Liveness.Hung,
            { Probe: ProbeOutcome.Refused, IsVerified: true } when staysLive && isBlobnode => Liveness.Starting,
            { Probe: ProbeOutcome.Refused, IsVerified: true } when staysLive => Liveness.NotAccepting,
            { Probe: ProbeOutcome.Refused, IsVerified: true } => Liveness.Down,
            _ when isUnreachable && (host.IsExpired || (isBlobnode && !staysLive)) => Liveness.HostDown,
            _ when isUnreachable => Liveness.NotAccepting,
            { IsExpired: true, IsMemberFaulty: true, PredatesMemberFault: false } => Liveness.Unknown,
            { IsExpired: true } => Liveness.Unverified,
            { Probe: ProbeOutcome.Foreign } => Liveness.Foreign,
            // The proxy may have died just before this exporter started.
            { Probe: not null, Service: ServiceRecord.Proxy } when !staysLive => Liveness.Unknown,
            _ => Liveness.Healthy,
        };
    }
}
