namespace Clustermgr.Analysis.Hosts;

/// <summary>The state of a blobnode, proxy or scheduler, from its heartbeat and its probes.</summary>
public enum Liveness
{
    /// <summary>Its heartbeat is live, and no probe contradicts that.</summary>
    Healthy,

    /// <summary>It answers; its heartbeat has expired because of a member, or was read before it returned.</summary>
    Running,

    /// <summary>It answers, its heartbeat stays expired, and no member can be at fault.</summary>
    Disconnected,

    /// <summary>It refuses connections.</summary>
    Down,

    /// <summary>It accepts connections and answers none.</summary>
    Hung,

    /// <summary>Its host is unreachable, and its heartbeat has expired or is about to.</summary>
    HostDown,

    /// <summary>Its heartbeat is live, and it accepts no connections.</summary>
    NotAccepting,

    /// <summary>It answers, and has not loaded a disk that is normal.</summary>
    DiskLost,

    /// <summary>It repeatedly takes over a second to answer.</summary>
    Slow,

    /// <summary>Its heartbeat has expired, and probes do not get through: it counts as down.</summary>
    Unverified,

    /// <summary>Neither its heartbeat nor a probe can be trusted at the moment.</summary>
    Unknown,

    /// <summary>A blobnode that stays registered although all its disks are broken, repaired or dropped.</summary>
    Retired,

    /// <summary>A blobnode whose heartbeat stays live while it refuses connections. It registers before it listens, so
    /// this is a slow start or a crash loop.</summary>
    Starting,

    /// <summary>The heartbeat is live, and another process answers at the address.</summary>
    Foreign,
}

/// <summary>What is known of one process: the inputs of <see cref="LivenessRules.Decide"/>.</summary>
/// <param name="Probe">The verdict of the probes; null without one.</param>
/// <param name="IsExpired">Whether clustermgr lists its heartbeat as expired.</param>
internal readonly record struct HostEvidence(string Service, ProbeOutcome? Probe, bool IsExpired)
{
    /// <summary>Whether probes are known to get through to hosts like this one.</summary>
    public bool IsVerified { get; init; }

    /// <summary>For how long the probes have answered, or have failed.</summary>
    public TimeSpan ProbeAge { get; init; }

    /// <summary>The same, at the time when the heartbeat was read.</summary>
    public TimeSpan ProbeAgeAtListing { get; init; }

    /// <summary>Whether a member may have lost or blocked heartbeats when this one was read.</summary>
    public bool IsMemberFaulty { get; init; }

    /// <summary>Whether the heartbeat had expired before that fault.</summary>
    public bool PredatesMemberFault { get; init; }

    /// <inheritdoc cref="ClusterSnapshot.MayBePartitioned"/>
    public bool MayBePartitioned { get; init; }

    public bool IsSlow { get; init; }

    public bool HasLostDisks { get; init; }

    /// <summary>Whether all disks of the blobnode are broken, repaired or dropped.</summary>
    public bool HasNoDisksLeft { get; init; }
}

public static class LivenessRules
{
    /// <summary>For how long clustermgr may list a dead blobnode as live, with a poll to spare.</summary>
    private static readonly TimeSpan BlobnodeExpiresWithin = TimeSpan.FromMinutes(2);

    /// <summary>The same for a proxy or scheduler.</summary>
    private static readonly TimeSpan ServiceExpiresWithin = TimeSpan.FromMinutes(4);

    /// <summary>Probes of a slow process time out now and then, but not for this long.</summary>
    private static readonly TimeSpan SlowAnswersWithin = TimeSpan.FromSeconds(20);

    extension(Liveness liveness)
    {
        /// <summary>Whether the process is out of service, for clustermgr too or soon.</summary>
        public bool IsOut =>
            liveness
                is Liveness.Down
                    or Liveness.Hung
                    or Liveness.HostDown
                    or Liveness.Disconnected
                    or Liveness.Unverified;
    }

    /// <summary>The first row that matches decides.</summary>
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
