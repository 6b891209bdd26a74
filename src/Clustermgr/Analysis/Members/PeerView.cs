namespace Clustermgr.Analysis.Members;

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

    internal static ImmutableArray<PeerView> FromLeader(MemberAnalysis analysis)
    {
        if (analysis.Leader is not { Reading.Raft: var raft } leader)
        {
            return [];
        }

        return
        [
            .. raft.Peers.Select(row =>
            {
                var isLeader = row.Id == raft.NodeId;
                var member = Leadership.FindMember(analysis.Snapshot, row.Id);
                return new PeerView(row, isLeader, member)
                {
                    LagEntries = GetLag(raft.Commit, row),
                    Active = isLeader ? true : IsActive(row, analysis),
                    Follows =
                        member is { Reading.Raft: var own }
                        && analysis.GetHealth(member).IsPresent
                        && (own.Term < raft.Term || own.Leader == raft.NodeId),
                    Handicap = member is null ? null : Handicaps.FindHandicap(analysis.Snapshot, leader, member),
                };
            }),
        ];
    }

    private static ulong? GetLag(ulong? commit, PeerReading row) =>
        commit is { } end && row is { Match: { } match } and not { Match: 0, State: PeerState.Probe }
            ? end - Math.Min(end, match)
            : null;

    private static bool? IsActive(PeerReading row, MemberAnalysis analysis) =>
        row.Active is false
            ? analysis.Snapshot.Inactive.GetValueOrDefault(row.Id).IsActive ?? (analysis.IsAway(row.Id) ? false : null)
            : row.Active;
}
