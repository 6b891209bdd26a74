using System.Text.Json.Serialization;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Members;

/// <summary>A voter or learner, combining the leader's peer list with the member's own responses.</summary>
/// <param name="Row">The entry in the leader's list; only id and role are set while no leader responds.</param>
/// <param name="IsLeader">Whether this is the leader's own entry, which has no health information.</param>
/// <param name="Member">The polled member; null if the peer is not polled, or has never responded.</param>
[JsonConverter(typeof(NeverSerialized))]
public sealed record PeerView(PeerReading Row, bool IsLeader, MemberRecord? Member)
{
    /// <summary>The leader's commit index minus the peer's match index, at least 0. Null if either is missing, or while
    /// a new leader still probes the peer and reports a match index of 0.</summary>
    public ulong? LagEntries { get; init; }

    /// <summary>The leader's active flag, debounced: false only after <see cref="Thresholds.InactiveAfter"/> and
    /// <see cref="Thresholds.InactiveReadings"/> consecutive polls. Until then the earlier value, or null if
    /// unknown.</summary>
    public bool? Active { get; init; }

    /// <summary>Whether the peer responds to polls and follows this leader, or has not seen its term yet.</summary>
    public bool Follows { get; init; }

    /// <summary>The reason why the peer must not become leader, phrased to follow its name; null if none.</summary>
    public string? IneligibleReason { get; init; }

    public bool IsVoter => Row.Learner is not true;

    /// <summary>Whether the leader currently receives responses from the peer. A dead peer stays active for some
    /// seconds. A peer that never started is also reported as active, so it must have replicated something.</summary>
    public bool IsInContact => IsLeader || Row is { Active: true } and not { State: PeerState.Probe, Match: null or 0 };

    /// <summary>Whether the peer is active, replicating and caught up, and (if polled) follows the leader. Null if the
    /// peer is not polled and its activity is not known yet.</summary>
    public bool? IsHealthy =>
        this switch
        {
            { IsLeader: true } => true,
            { Active: false } or { Row.State: not PeerState.Replicate } or { Row.Match: 0 } => false,
            { LagEntries: null or > Thresholds.CaughtUpLagEntries } => false,
            _ => Member is null ? Active : Follows,
        };

    /// <summary>leader, learner or voter; null if the leader does not report which peers are learners.</summary>
    public string? Role =>
        IsLeader ? "leader"
        : Row.Learner is not { } isLearner ? null
        : isLearner ? "learner"
        : "voter";

    internal static ImmutableArray<PeerView> FromLeader(LeaderView view, ImmutableArray<MemberHealth> members)
    {
        if (view.Leader is not { Reading.Raft: var raft } leader)
        {
            return [];
        }

        return
        [
            .. raft.Peers.Select(row =>
            {
                var isLeader = row.Id == raft.NodeId;
                var member = Leadership.FindMember(view.Snapshot, row.Id);
                return new PeerView(row, isLeader, member)
                {
                    LagEntries = GetLag(raft.Commit, row),
                    Active = isLeader ? true : IsActive(row, view, members),
                    Follows =
                        member is { Reading.Raft: var own }
                        && MemberHealth.Find(members, member).IsPresent
                        && (own.Term < raft.Term || own.Leader == raft.NodeId),
                    IneligibleReason = member is null
                        ? null
                        : LeaderEligibility.FindIneligibleReason(view.Snapshot, leader, member),
                };
            }),
        ];
    }

    private static ulong? GetLag(ulong? commit, PeerReading row) =>
        commit is { } end && row is { Match: { } match } and not { Match: 0, State: PeerState.Probe }
            ? end - Math.Min(end, match)
            : null;

    private static bool? IsActive(PeerReading row, LeaderView view, ImmutableArray<MemberHealth> members) =>
        row.Active is false
            ? view.Snapshot.Inactive.GetValueOrDefault(row.Id).IsActive
                ?? (MemberHealth.IsAway(view.Snapshot, members, row.Id) ? false : null)
            : row.Active;
}
