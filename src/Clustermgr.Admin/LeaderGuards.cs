using Clustermgr.Analysis;
using Clustermgr.Analysis.Members;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Admin;

/// <summary>Checks whether leadership can safely be transferred to a peer. clustermgr returns 200 for any listed ID. It
/// ignores a transfer to a learner or to the leader. For an unresponsive peer it accepts no writes until it gives up
/// after an election timeout. Call this only after <see cref="QuorumGuard"/> has passed.</summary>
public static class LeaderGuards
{
    public static GuardResult Transfer(ClusterAnalysis analysis, ulong id)
    {
        var name = PeerLookup.Describe(analysis, id);
        if (PeerLookup.Find(analysis, id) is not { } peer)
        {
            return GuardResult.Refused($"there is no peer {id}; the leader lists {PeerLookup.FormatIds(analysis)}");
        }
        var refusal =
            peer.IsLeader ? $"{name} leads already"
            : peer.Row.Learner is true ? $"{name} is a learner, and the server ignores a transfer to one"
            : !peer.IsInContact
                ? $"the leader has no contact with {name}, and would accept no writes until it gives up the "
                    + "transfer. After an election this can last 10 s"
            : peer.IneligibleReason is { } reason ? $"{name} {reason}: it must not lead"
            : null;
        if (refusal is not null)
        {
            return GuardResult.Refused(refusal);
        }
        var unresponsive = DescribeUnresponsive(analysis, peer);
        Objection?[] objections =
        [
            unresponsive is null ? null : Forcible($"{name} {unresponsive}"),
            FindLag(peer, name),
            analysis.Raft.Leader?.Reading?.Raft.Transferee is { } other and not 0
                ? Forcible($"a transfer to {PeerLookup.Describe(analysis, other)} is under way; it ends within 20 s")
                : null,
        ];
        return new GuardResult([.. objections.OfType<Objection>()], []);
    }

    private static Objection Forcible(string text) => new(text, Forcible: true);

    private static Objection? FindLag(PeerView peer, string name)
    {
        const string Effect = "until it has caught up the leader takes no writes";
        return peer.Row.State != PeerState.Replicate
                ? Forcible($"{name} is in state {LabelNames.ToLabel(peer.Row.State)}, and does not replicate")
            : peer.LagEntries is not { } lag
                ? Forcible($"the leader does not report how far {name} lags behind: {Effect}")
            : lag > Thresholds.CaughtUpLagEntries
                ? Forcible($"{name} lags {lag} entries behind: {Effect}") with
                {
                    Key = $"{name} lags",
                }
            : null;
    }

    /// <summary>Returns the peers that can take over the leadership, least lagging first.</summary>
    public static IEnumerable<PeerView> GetTargets(ClusterAnalysis analysis) =>
        analysis
            .Raft.Peers.Where(peer => Transfer(analysis, peer.Row.Id).Objections.IsEmpty)
            .OrderBy(peer => (peer.LagEntries, peer.Row.Id));

    private static string? DescribeUnresponsive(ClusterAnalysis analysis, PeerView peer) =>
        peer switch
        {
            { Member: null } => QuorumRules.FindUnidentified(analysis.Snapshot).FirstOrDefault() is { } candidate
                ? $"is not among the responding members; it may be {candidate.Name}: {candidate.Detail}"
                : null,
            { Member.Up: false } => $"does not answer: {peer.Member.Detail}",
            { Follows: false } => "answers, and follows no leader",
            _ => null,
        };
}
