namespace Clustermgr.Analysis.Members;

/// <summary>How a member responds to the exporter's polls.</summary>
public enum HttpState
{
    NotPolled,
    Answers,

    Refused,

    /// <summary>The process accepts connections, and does not respond.</summary>
    Hung,

    /// <summary>No packet comes back from the host.</summary>
    Unreachable,

    /// <summary>Any other failure; <see cref="MemberRecord.Outcome"/> says which.</summary>
    Failing,
}

/// <summary>A member's part in the raft group.</summary>
public enum RaftStanding
{
    Unknown,

    /// <summary>The member leads, or reports a leader.</summary>
    Working,

    /// <summary>The member reports no leader, and no leader answers here either: an election, or no quorum.</summary>
    Leaderless,

    /// <summary>The member runs apart from a leader that answers.</summary>
    Partitioned,

    /// <summary>The member runs, and the leader no longer lists it.</summary>
    Removed,

    /// <summary>The member is hung or unreachable, and the other members get no response from it either.</summary>
    Unheard,

    /// <summary>Every poll of the member times out, yet it takes part in a quorum that works.</summary>
    Stuck,
}

/// <summary>The state of one member. Conditions, causes and guards read this, and not the member's responses.</summary>
public sealed record MemberHealth(MemberRecord Record, HttpState Http, RaftStanding Raft)
{
    /// <summary>A leader calls healthy peers inactive too, for about a second.</summary>
    private const int InactiveReadings = 2;

    public string Name => Record.Name;

    /// <summary>Whether responses repeatedly take over a second, so that a poll times out now and then.</summary>
    public bool IsSlow => Record.Latency.IsSlow && Record.ConsecutiveFailures < Thresholds.ReportAfterPolls;

    /// <summary>Whether the process has stopped, and the leader's last list has no place for it.</summary>
    public bool IsRetired { get; private init; }

    /// <summary>Whether a heartbeat that is sent to this member may wait, so that running hosts expire.</summary>
    public bool MayBlockHeartbeats { get; private init; }

    /// <summary>The same, confirmed by the other members.</summary>
    public bool BlocksHeartbeats => MayBlockHeartbeats && Raft == RaftStanding.Unheard;

    /// <summary>Whether an expired heartbeat may be this member's fault: it blocks heartbeats, or accepts and loses
    /// them.</summary>
    public bool MayDistortHeartbeats =>
        MayBlockHeartbeats || Raft is RaftStanding.Leaderless or RaftStanding.Partitioned or RaftStanding.Removed;

    /// <summary>Whether the member is hung for the other members too.</summary>
    public bool IsHung => this is { Http: HttpState.Hung, Raft: RaftStanding.Unheard };

    /// <summary>Whether the member's host is unreachable for the other members too.</summary>
    public bool IsHostDown => this is { Http: HttpState.Unreachable, Raft: RaftStanding.Unheard };

    /// <summary>Whether the member answers, and is not partitioned from the leader.</summary>
    public bool IsPresent => Record.Up && Raft != RaftStanding.Partitioned;

    internal static MemberHealth Decide(MemberAnalysis analysis, MemberRecord member)
    {
        var (snapshot, http) = (analysis.Snapshot, DecideHttp(member));
        var lastSeen = member.RanAt > member.Since ? member.RanAt : member.Since;
        return new(member, http, DecideRaft(analysis, member))
        {
            IsRetired = IsUnlistedAndStopped(snapshot, member),
            MayBlockHeartbeats =
                http == HttpState.Hung
                || (http == HttpState.Unreachable && snapshot.At - lastSeen < Thresholds.HeartbeatsWaitFor),
        };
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

    private static RaftStanding DecideRaft(MemberAnalysis analysis, MemberRecord member)
    {
        var snapshot = analysis.Snapshot;
        var peers = analysis.Leader is { Up: true, Reading.Raft.Peers: var listed } ? listed : [];
        return member switch
        {
            { Up: true } when !peers.IsEmpty && !peers.Any(peer => peer.Id == member.NodeId) => RaftStanding.Removed,
            { Unresponsiveness: not null } when IsUnheard(analysis, member) => RaftStanding.Unheard,
            // These responses show that the process runs, and nothing of raft: the leader reports that.
            { Outcome: Outcome.NoLeader or Outcome.Auth or Outcome.Invalid } => FindRows(snapshot, peers, member)
                is [_, ..] rows
            && rows.TrueForAll(IsInactive)
                ? RaftStanding.Partitioned
                : RaftStanding.Unknown,
            { Outcome: not Outcome.Refused } when HasLostLeader(analysis, member) => RaftStanding.Partitioned,
            { Up: true } => member.Reading?.Raft.Leader == 0 ? RaftStanding.Leaderless : RaftStanding.Working,
            { Unresponsiveness: Unresponsiveness.Hangs }
                when snapshot is { LinearizableReadUp: true, IsBlind: false } => RaftStanding.Stuck,
            _ => RaftStanding.Unknown,
        };

        bool IsInactive(PeerReading peer) =>
            peer.Active is false && snapshot.Inactive.GetValueOrDefault(peer.Id).IsActive is not true;
    }

    /// <summary>The member's row in the leader's list. A member that never answered may be any row that no other member
    /// is.</summary>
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

    private static bool IsUnheard(MemberAnalysis analysis, MemberRecord member)
    {
        var snapshot = analysis.Snapshot;
        if (analysis.Leader is not { Up: true, Reading.Raft.Peers: var peers })
        {
            // Followers report a new leader before it answers polls, and a dead one for 20 s.
            var mayLead =
                analysis.NamedLeader is { } named and not 0
                && (member.NodeId is { } id ? id == named : Leadership.FindMember(snapshot, named) is null);
            return !mayLead && snapshot.Members.Any(other => other.Up);
        }

        // A removed member is not listed, and may be hung all the same.
        var rows = FindRows(snapshot, peers, member);
        return (rows.Count == 0 && member.NodeId is not null)
            || rows.Exists(peer =>
                peer.Active is false
                && snapshot.Inactive.GetValueOrDefault(peer.Id) is not { Readings: < InactiveReadings, Before: true }
            );
    }

    private static bool HasLostLeader(MemberAnalysis analysis, MemberRecord member)
    {
        // Members that wait for an election are not partitioned: some may still report the leader that is gone.
        if (member.Reading?.Raft is not { } raft || analysis.Leader is not { Up: true, Reading.Raft.Term: var term })
        {
            return false;
        }

        // An old term counts only in a response that was requested after the new term was first seen.
        return raft.Term == term
            ? raft.Leader == 0
            : !(member.RequestedAt <= analysis.Snapshot.HighestTermSeen?.Since)
                || analysis.Memory.Partitioned.Contains(member.Name);
    }

    /// <summary>A member may be a peer that never answered here: one on the same host, or any peer if neither its id
    /// nor its host identifies it.</summary>
    private static bool IsUnlistedAndStopped(ClusterSnapshot snapshot, MemberRecord member)
    {
        return member.Outcome is Outcome.Refused or Outcome.Timeout or Outcome.Dns
            && snapshot.LastFigures?.Raft.Peers is { IsEmpty: false } peers
            && !peers.Any(peer => peer.Id == member.NodeId || MayBe(peer, peers));

        bool MayBe(PeerReading peer, ImmutableArray<PeerReading> peers) =>
            Leadership.FindMember(snapshot, peer.Id) is null
            && (
                MemberIdentity.IsSameHost(peer.Host, member.Address)
                || (member.NodeId is null && !MemberIdentity.DoHostsIdentify(snapshot, peers))
            );
    }
}
