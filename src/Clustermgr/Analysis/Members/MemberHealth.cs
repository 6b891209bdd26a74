using Clustermgr.Client;
using Clustermgr.Sources;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Members;

/// <summary>The state of one member. Conditions, causes and safety checks use it instead of raw responses.</summary>
public sealed record MemberHealth(MemberRecord Record, HttpState Http, RaftStanding Raft)
{
    /// <summary>Polls needed to trust "inactive": a leader also reports healthy peers as inactive for about 1
    /// s.</summary>
    private const int InactiveReadings = 2;

    public string Name => Record.Name;

    /// <summary>Whether responses repeatedly take over a second, so that a poll times out now and then.</summary>
    public bool IsSlow => Record.Latency.IsSlow && Record.ConsecutiveFailures < Thresholds.ReportAfterPolls;

    /// <summary>Whether the member has stopped, and is missing from the leader's last peer list.</summary>
    public bool IsRetired { get; private init; }

    /// <summary>Whether heartbeats sent to this member may block, which makes running hosts expire.</summary>
    public bool MayBlockHeartbeats { get; private init; }

    /// <summary>Whether this member may block heartbeats, and the other members cannot reach it either.</summary>
    public bool BlocksHeartbeats => MayBlockHeartbeats && Raft == RaftStanding.Unreachable;

    /// <summary>Whether this member may make heartbeats expire, by blocking them or by losing them.</summary>
    public bool MayDisruptHeartbeats =>
        MayBlockHeartbeats || Raft is RaftStanding.Leaderless or RaftStanding.Partitioned or RaftStanding.Removed;

    /// <summary>Whether the member is hung, as seen by both the exporter and the other members.</summary>
    public bool IsHung => this is { Http: HttpState.Hung, Raft: RaftStanding.Unreachable };

    /// <summary>Whether the member's host is unreachable for both the exporter and the other members.</summary>
    public bool IsHostDown => this is { Http: HttpState.Unreachable, Raft: RaftStanding.Unreachable };

    /// <summary>Whether the member counts as unreachable behind an HTTP proxy, where a hung process looks like a host
    /// that is off.</summary>
    public bool MayBeHung { get; private init; }

    public bool IsPresent => Record.Up && Raft != RaftStanding.Partitioned;

    /// <summary>Whether the member with this node id is down or partitioned. An unmatched id counts as down if a
    /// configured member has never responded, since it may be that member's id.</summary>
    internal static bool IsAway(ClusterSnapshot snapshot, ImmutableArray<MemberHealth> members, ulong id) =>
        Leadership.FindMember(snapshot, id) is { } polled
            ? !Find(members, polled).IsPresent
            : snapshot.Members.Any(member => member is { Up: false, Outcome: not null, NodeId: null });

    internal static MemberHealth Find(ImmutableArray<MemberHealth> members, MemberRecord member) =>
        members.First(health => health.Name == member.Name);

    internal static MemberHealth Decide(LeaderView view, MemberRecord member)
    {
        if (DecideBehindProxy(view, member) is { } hidden)
        {
            return hidden;
        }

        var (snapshot, http) = (view.Snapshot, DecideHttp(member));
        var lastSeen = member.LastRespondedAt > member.Since ? member.LastRespondedAt : member.Since;
        return new(member, http, DecideRaft(view, member))
        {
            IsRetired = IsUnlistedAndStopped(snapshot, member),
            MayBlockHeartbeats =
                http == HttpState.Hung
                || (http == HttpState.Unreachable && snapshot.At - lastSeen < Thresholds.HeartbeatTcpTimeout),
        };
    }

    /// <summary>Returns the state of a member that fails behind an HTTP proxy, and that the leader cannot reach either;
    /// otherwise null. A proxy returns the same error for a stopped process as for a host that is off. Only the latter
    /// blocks heartbeats, so such an error counts only while running hosts expire.</summary>
    private static MemberHealth? DecideBehindProxy(LeaderView view, MemberRecord member)
    {
        var snapshot = view.Snapshot;
        if (
            !snapshot.Settings.UsesHttpProxy
            || member.Outcome is not (Outcome.Timeout or Outcome.HttpError or Outcome.Refused)
            || view.Leader is not { Up: true }
            || !IsUnreachableForPeers(view, member)
        )
        {
            return null;
        }

        var isRecent = snapshot.At - member.Since < Thresholds.HeartbeatTcpTimeout;
        var doRunningHostsExpire = snapshot.Hosts.Suspects.Any(host =>
            host.Probes.Verdict == ProbeOutcome.Answers
            && host.ExpiredSince > host.Probes.Since
            && host.ExpiredSince > member.Since
        );
        return member.Outcome == Outcome.Timeout || (isRecent && doRunningHostsExpire)
            ? new(member, HttpState.Unreachable, RaftStanding.Unreachable)
            {
                IsRetired = IsUnlistedAndStopped(snapshot, member),
                MayBeHung = true,
                // Unlike a host that is off, a hung member never stops blocking heartbeats.
                MayBlockHeartbeats = isRecent || doRunningHostsExpire,
            }
            : null;
    }

    private static HttpState DecideHttp(MemberRecord member) =>
        member switch
        {
            { Outcome: null } => HttpState.NotPolled,
            { Up: true } => HttpState.Answers,
            { Unresponsiveness: Unresponsiveness.Hangs } => HttpState.Hung,
            { Unresponsiveness: Unresponsiveness.Unreachable } => HttpState.Unreachable,
            { Outcome: Outcome.Refused } => HttpState.Refused,
            _ => HttpState.Failing,
        };

    private static RaftStanding DecideRaft(LeaderView view, MemberRecord member)
    {
        var snapshot = view.Snapshot;
        var peers = view.Leader is { Up: true, Reading.Raft.Peers: var listed } ? listed : [];
        return member switch
        {
            { Up: true } when !peers.IsEmpty && !peers.Any(peer => peer.Id == member.NodeId) => RaftStanding.Removed,
            { Unresponsiveness: not null } when IsUnreachableForPeers(view, member) => RaftStanding.Unreachable,
            // These errors show that the process runs but contain no raft state, so use the leader's peer list.
            { Outcome: Outcome.NoLeader or Outcome.Auth or Outcome.Invalid } => FindRows(snapshot, peers, member)
                is [_, ..] rows
            && rows.TrueForAll(IsInactive)
                ? RaftStanding.Partitioned
                : RaftStanding.Unknown,
            { Outcome: not Outcome.Refused } when HasLostLeader(view, member) => RaftStanding.Partitioned,
            { Up: true } => member.Reading?.Raft.Leader == 0 ? RaftStanding.Leaderless : RaftStanding.Working,
            { Unresponsiveness: Unresponsiveness.Hangs }
                when snapshot is { LinearizableReadUp: true, AreAllMembersDown: false } => RaftStanding.Stuck,
            _ => RaftStanding.Unknown,
        };

        bool IsInactive(PeerReading peer) =>
            peer.Active is false && snapshot.Inactive.GetValueOrDefault(peer.Id).IsActive is not true;
    }

    /// <summary>Finds the member in the leader's peer list. If its node id is unknown, returns all peers that match no
    /// other member.</summary>
    private static List<PeerReading> FindRows(
        ClusterSnapshot snapshot,
        ImmutableArray<PeerReading> peers,
        MemberRecord member
    ) =>
        [
            .. peers.Where(peer =>
                member.NodeId is { } id ? peer.Id == id : Leadership.FindMember(snapshot, peer.Id) is null
            ),
        ];

    private static bool IsUnreachableForPeers(LeaderView view, MemberRecord member)
    {
        var snapshot = view.Snapshot;
        if (view.Leader is not { Up: true, Reading.Raft.Peers: var peers })
        {
            // An unresponsive member that followers report as leader may be healthy: a new leader is slow to respond to
            // polls. Followers stop reporting a dead leader within 20 s.
            var mayLead =
                view.ReportedLeader is { } named and not 0
                && (member.NodeId is { } id ? id == named : Leadership.FindMember(snapshot, named) is null);
            return !mayLead && snapshot.Members.Any(other => other.Up);
        }

        // A removed member is missing from the peer list, but can still be hung and block heartbeats.
        var rows = FindRows(snapshot, peers, member);
        return (rows.Count == 0 && member.NodeId is not null)
            || rows.Exists(peer =>
                peer.Active is false
                && snapshot.Inactive.GetValueOrDefault(peer.Id) is not { Readings: < InactiveReadings, Before: true }
            );
    }

    private static bool HasLostLeader(LeaderView view, MemberRecord member)
    {
        // Without a responding leader, no member counts as partitioned: an election may be under way.
        if (member.Reading?.Raft is not { } raft || view.Leader is not { Up: true, Reading.Raft.Term: var term })
        {
            return false;
        }

        // A different term indicates a partition only if the member was polled after the newest term was first seen.
        return raft.Term == term
            ? raft.Leader == 0
            : !(member.RequestedAt <= view.Snapshot.HighestTermSeen?.Since)
                || view.Memory.Partitioned.Contains(member.Name);
    }

    /// <summary>Whether the member is down and cannot be any peer in the leader's last list. It could be an
    /// unidentified peer on the same host, or any unidentified peer if neither its id nor its host identifies
    /// it.</summary>
    private static bool IsUnlistedAndStopped(ClusterSnapshot snapshot, MemberRecord member)
    {
        if (snapshot.LastStatistics?.Raft.Peers is not { IsEmpty: false } listed)
        {
            // Only a leader can add a member again, so the verdict from before a restart holds until one answers.
            return member is { WasRetired: true, LastRespondedAt: null };
        }

        return member.Outcome is Outcome.Refused or Outcome.Timeout or Outcome.Dns
            && !listed.Any(peer => peer.Id == member.NodeId || MayBe(peer, listed));

        bool MayBe(PeerReading peer, ImmutableArray<PeerReading> peers) =>
            Leadership.FindMember(snapshot, peer.Id) is null
            && (
                MemberIdentity.IsSameHost(peer.Host, member.Address)
                || (member.NodeId is null && !MemberIdentity.DoHostsIdentify(snapshot, peers))
            );
    }
}
