using Clustermgr.Analysis.Members;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Hosts;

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

    internal static TimeSpan GetExpiryDelay(string service) =>
        service == ServiceRecord.Blobnode ? BlobnodeExpiresWithin : ServiceExpiresWithin;

    internal static Liveness Decide(HostEvidence host)
    {
        var isBlobnode = host.Service == ServiceRecord.Blobnode;
        var staysLive = !host.IsExpired && host.ProbeAgeAtListing >= GetExpiryDelay(host.Service);
        var mayHaveReturned = host.IsMemberFaulty || host.ProbeAgeAtListing < MemberAnalysis.HeartbeatsWithin;
        var isUnreachable = host is { Probe: ProbeOutcome.Unreachable, IsVerified: true, ReachesMajority: true };
        return host switch
        {
            { HasNoDisksLeft: true } and ({ IsExpired: true } or { Probe: ProbeOutcome.Refused }) => Liveness.Retired,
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
