namespace Clustermgr.Analysis;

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
}

/// <summary>A time in which members may have lost or blocked heartbeats.</summary>
/// <param name="Began">The least value if it was there when polling began.</param>
/// <param name="LastSeen">When it was last observed.</param>
public sealed record MemberFault(DateTimeOffset Began, DateTimeOffset LastSeen);

/// <summary>Decides <see cref="Liveness"/>. Conditions, causes and guards read its result, and neither heartbeats nor
/// probes.</summary>
public static class LivenessRules
{
    /// <summary>A running process has sent a heartbeat within this time.</summary>
    private static readonly TimeSpan HeartbeatsWithin = TimeSpan.FromSeconds(70);

    /// <summary>For how long clustermgr may list a dead blobnode as live, with a poll to spare.</summary>
    private static readonly TimeSpan BlobnodeExpiresWithin = TimeSpan.FromMinutes(2);

    /// <summary>The same of a proxy or scheduler.</summary>
    private static readonly TimeSpan ServiceExpiresWithin = TimeSpan.FromMinutes(4);

    /// <summary>Probes of a slow process time out now and then, but not for so long.</summary>
    private static readonly TimeSpan SlowAnswersWithin = TimeSpan.FromSeconds(20);

    extension(Liveness liveness)
    {
        /// <summary>Whether it is out of service, for clustermgr too or soon.</summary>
        public bool IsOut =>
            liveness
                is Liveness.Down
                    or Liveness.Hung
                    or Liveness.HostDown
                    or Liveness.Disconnected
                    or Liveness.Unverified;
    }

    /// <summary>Whether heartbeats that were read at that time may have expired because of a member.</summary>
    public static bool AreHeartbeatsDistorted(this ClusterSnapshot snapshot, DateTimeOffset readAt) =>
        readAt - snapshot.MemberFault?.LastSeen < HeartbeatsWithin;

    /// <summary>Records whether a member may lose or block heartbeats now.</summary>
    internal static ClusterSnapshot WithMemberFault(this ClusterSnapshot next, ClusterSnapshot before)
    {
        var leader = Leadership.FindLeader(next);
        var isFaulty =
            next.LinearizableReadUp is false
            || UnresponsiveMembers.BlockHeartbeats(next)
            || next.Members.Count(member => member is { Outcome: Outcome.Refused or Outcome.Timeout }) * 2
                > next.Members.Length
            || next.Members.Any(member =>
                member.Up
                && (
                    Leadership.HasLostLeader(next, member)
                    || member.Reading?.Raft.Leader == 0
                    || ClusterFacts.IsRemoved(leader, member)
                )
            );
        // One that answers with errors may be partitioned too: the leader tells.
        isFaulty |=
            leader is not null
            && next.Members.Any(member =>
                !member.Up
                && member.Outcome != Outcome.Refused
                && PeerView.IsPartitioned(next, PeerView.FromLeader(leader, next), member)
            );
        if (!isFaulty)
        {
            return next;
        }
        var began =
            next.AreHeartbeatsDistorted(next.At) ? next.MemberFault!.Began
            : before.PolledOnce ? next.At
            : DateTimeOffset.MinValue;
        return next with { MemberFault = new(began, next.At) };
    }

    /// <summary>Decides all hosts anew; returns its input if no state changes.</summary>
    public static ClusterSnapshot WithLiveness(this ClusterSnapshot snapshot)
    {
        var answered = snapshot
            .Hosts.All.Where(host => host.Probes.HasAnswered)
            .Select(host => (host.Service, host.Idc))
            .ToHashSet();
        // If no blobnode answers any more, a new firewall is likelier than the loss of all of them.
        if (!snapshot.Hosts.All.Any(host => host is { IsBlobnode: true, Probes.Verdict: ProbeOutcome.Answers }))
        {
            answered.RemoveWhere(one => one.Service == ServiceRecord.Blobnode);
        }
        var hosts = snapshot.Hosts.Select(host =>
        {
            var isVerified = IsVerified(host, answered);
            var liveness = Decide(snapshot, host, isVerified);
            return (liveness, isVerified) == (host.Liveness, host.IsVerified)
                ? host
                : host with
                {
                    Liveness = liveness,
                    IsVerified = isVerified,
                };
        });
        return hosts == snapshot.Hosts ? snapshot : (snapshot with { Hosts = hosts }).WithCompleteDisks();
    }

    /// <summary>The normal disks that running blobnodes have not loaded.</summary>
    public static IEnumerable<(HostRecord Host, DiskChunks Disk)> GetLostDisks(this ClusterSnapshot snapshot) =>
        snapshot
            .Hosts.Get(Liveness.DiskLost)
            .SelectMany(host => GetLostDisks(snapshot, host), (host, disk) => (host, disk));

    /// <summary>A firewall may reject as well as drop, so a failure is evidence only where probes have worked: for this
    /// service in this IDC. An IDC often has one proxy or scheduler; then it is enough that its port is open elsewhere,
    /// and that its IDC is reached.</summary>
    private static bool IsVerified(HostRecord host, HashSet<(string Service, string Idc)> answered) =>
        answered.Contains((host.Service, host.Idc))
        || (
            !host.IsBlobnode
            && answered.Any(one => one.Service == host.Service)
            && answered.Any(one => one.Idc == host.Idc)
        );

    private static Liveness Decide(ClusterSnapshot snapshot, HostRecord host, bool isVerified)
    {
        var (probes, listedAt) = (host.Probes, snapshot.Hosts.ListedAt[host.Service]);
        var isExpired = host.ExpiredSince is not null;
        // An expiry that is older than the fault of a member is not caused by it.
        var isDistorted =
            snapshot.AreHeartbeatsDistorted(listedAt) && !(host.ExpiredSince < snapshot.MemberFault!.Began);
        var staysLive =
            !isExpired && listedAt - probes.Since >= (host.IsBlobnode ? BlobnodeExpiresWithin : ServiceExpiresWithin);
        var state = probes.Verdict switch
        {
            ProbeOutcome.Answers when isExpired => snapshot.AreHeartbeatsDistorted(listedAt)
            || listedAt - probes.Since < HeartbeatsWithin
                ? Liveness.Running
                : Liveness.Disconnected,
            ProbeOutcome.Answers when GetLostDisks(snapshot, host).Any() => Liveness.DiskLost,
            ProbeOutcome.Answers => probes.Latency.IsSlow ? Liveness.Slow : Liveness.Healthy,
            ProbeOutcome.Hung when probes.Latency.IsSlow && snapshot.At - probes.Since < SlowAnswersWithin =>
                Liveness.Slow,
            ProbeOutcome.Hung when isVerified || isExpired => Liveness.Hung,
            ProbeOutcome.Refused when isVerified => staysLive ? Liveness.NotAccepting : Liveness.Down,
            ProbeOutcome.Unreachable when isVerified && !snapshot.MayBePartitioned => isExpired
            || (host.IsBlobnode && !staysLive)
                ? Liveness.HostDown
                : Liveness.NotAccepting,
            _ when isExpired => isDistorted ? Liveness.Unknown : Liveness.Unverified,
            // It may have died just before this exporter started.
            not null when host.Service == ServiceRecord.Proxy && !staysLive => Liveness.Unknown,
            _ => Liveness.Healthy,
        };
        return isExpired && IsRetired(snapshot, host) ? Liveness.Retired : state;
    }

    private static IEnumerable<DiskChunks> GetLostDisks(ClusterSnapshot snapshot, HostRecord host) =>
        host.Probes.MissingDisks.Where(disk =>
            !snapshot.Disks.ByHost[host.Url].Any(other => other.Disk.Id == disk.Id && !other.IsDropping)
        );

    private static bool IsRetired(ClusterSnapshot snapshot, HostRecord host)
    {
        var retired = snapshot
            .Disks.ByHost[host.Url]
            .Where(disk => !disk.IsDropping)
            .Select(disk => disk.Disk.Id)
            .ToList();
        return retired.Count > 0
            && snapshot.HostChunks?.Knows(host.Idc) is true
            && snapshot.HostChunks.Hosts.GetValueOrDefault(host.Url)?.Listed.All(disk => retired.Contains(disk.Id))
                is not false;
    }
}
