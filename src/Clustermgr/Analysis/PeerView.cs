namespace Clustermgr.Analysis;

/// <summary>What is known of one voter or learner: by the leader's list, and by its own answers here. Whoever judges
/// members reads and counts these rows.</summary>
/// <param name="Row">The leader's row as it is; only id and role while no leader answers.</param>
/// <param name="IsLeader">The leader's own row, which says nothing about health.</param>
/// <param name="Member">The member as it is polled here; null if it is not, or never answered.</param>
public sealed record PeerView(PeerReading Row, bool IsLeader, MemberRecord? Member)
{
    /// <summary>The leader's commit − the peer's match, at least 0; null where either is missing, and until a new
    /// leader has heard how far the peer is: its match is 0 till then.</summary>
    public ulong? LagEntries { get; init; }

    /// <summary>Smoothed: false only after <see cref="Thresholds.InactiveAfter"/> and
    /// <see cref="Thresholds.InactiveReadings"/> without a break, null if it is not known what it was before; the
    /// leader itself is active by definition.</summary>
    public bool? Active { get; init; }

    /// <summary>Whether it answers here, and neither names another leader nor none.</summary>
    public bool Follows { get; init; }

    /// <summary>Why it must not lead although it replicates, as a sentence that follows its name; null if nothing is
    /// known against it.</summary>
    public string? Handicap { get; init; }

    public bool IsVoter => Row.Learner is not true;

    /// <summary>Whether the leader hears it now, caught up or not. It counts a peer that just died as active for some
    /// seconds. One that was never started is called active too, but has replicated nothing.</summary>
    public bool IsHeard => IsLeader || Row is { Active: true } and not { State: PeerState.Probe, Match: null or 0 };

    /// <summary>Whether the leader sees it active, replicating and caught up, and it follows, if it is polled here.
    /// Null if only the leader could tell, and it cannot yet.</summary>
    public bool? IsHealthy
    {
        get
        {
            if (IsLeader)
            {
                return true;
            }

            if (
                Active is false
                || Row is { State: not PeerState.Replicate } or { Match: 0 }
                || !(LagEntries <= Thresholds.CaughtUpLagEntries)
            )
            {
                return false;
            }
            return Member is null ? Active : Follows;
        }
    }

    /// <summary>leader, learner or voter; null when the leader does not say which of its peers are learners.</summary>
    public string? Role =>
        IsLeader
            ? "leader"
            : Row.Learner switch
            {
                true => "learner",
                false => "voter",
                null => null,
            };

    /// <summary>The group as a leader lists it.</summary>
    public static ImmutableArray<PeerView> FromLeader(MemberRecord leader, ClusterSnapshot snapshot)
    {
        var raft = leader.Reading!.Raft;
        return
        [
            .. raft.Peers.Select(row =>
            {
                var isLeader = row.Id == raft.NodeId;
                var member = FindMember(snapshot, row.Id);
                return new PeerView(row, isLeader, member)
                {
                    LagEntries = GetLag(raft.Commit, row),
                    Active = isLeader ? true : IsActive(row, snapshot),
                    Follows =
                        member is { Up: true, Reading.Raft: var own }
                        && !Leadership.HasLostLeader(snapshot, member)
                        && (own.Term < raft.Term || own.Leader == raft.NodeId),
                    Handicap = member is null ? null : Leadership.FindHandicap(snapshot, leader, member),
                };
            }),
        ];
    }

    /// <summary>Whether the member with this node id is down or cut off. One that never answered may be any that no
    /// other member is.</summary>
    public static bool IsAway(ClusterSnapshot snapshot, ulong id) =>
        FindMember(snapshot, id) is { } polled
            ? !polled.Up || Leadership.HasLostLeader(snapshot, polled)
            : snapshot.Members.Any(member => member is { Up: false, Outcome: not null, NodeId: null });

    /// <summary>Whether a member runs apart from a leader that answers. Where its answers cannot be read, they show
    /// that it runs, and the leader tells the rest.</summary>
    public static bool IsPartitioned(ClusterSnapshot snapshot, ImmutableArray<PeerView> peers, MemberRecord member)
    {
        if (member.Outcome is not (Outcome.NoLeader or Outcome.Auth or Outcome.Invalid))
        {
            return member.Outcome != Outcome.Refused && Leadership.HasLostLeader(snapshot, member);
        }
        // One that never answered may be any that no other member is.
        var own = peers.Where(peer => member.NodeId is { } id ? peer.Row.Id == id : peer.Member is null).ToList();
        return Leadership.FindLeader(snapshot) is { Up: true }
            && own.Count > 0
            && own.TrueForAll(peer => peer.Active is false);
    }

    /// <summary>Of two addresses of one member the one that answers.</summary>
    public static MemberRecord? FindMember(ClusterSnapshot snapshot, ulong id) =>
        snapshot.Members.Where(member => member.NodeId == id).MaxBy(member => member.Up);

    private static ulong? GetLag(ulong? commit, PeerReading row) =>
        commit is { } end && row is { Match: { } match } and not { Match: 0, State: PeerState.Probe }
            ? end - Math.Min(end, match)
            : null;

    private static bool? IsActive(PeerReading row, ClusterSnapshot snapshot) =>
        row.Active is not false ? row.Active
        : snapshot.Inactive.TryGetValue(row.Id, out var run) && run.IsActive is { } known ? known
        : IsAway(snapshot, row.Id) ? false
        : null;
}
