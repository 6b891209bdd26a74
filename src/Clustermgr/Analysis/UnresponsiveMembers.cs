namespace Clustermgr.Analysis;

/// <summary>Members that neither answer here nor take part in raft. One that only answers slowly goes on doing its
/// work.</summary>
internal static class UnresponsiveMembers
{
    /// <summary>A leader says of healthy peers too, for about a second, that it does not hear them.</summary>
    private const int ReadingsOfSilence = 2;

    /// <summary>Whether heartbeats may wait for a member, so that clustermgr takes live hosts and services for dead.
    /// </summary>
    public static bool BlockHeartbeats(ClusterSnapshot snapshot) =>
        snapshot.Members.Any(member => BlocksHeartbeats(snapshot, member, member.Unresponsiveness));

    public static bool BlocksHeartbeats(ClusterSnapshot snapshot, MemberRecord member, Unresponsiveness? silence) =>
        silence == Unresponsiveness.Hangs
        || (
            silence == Unresponsiveness.Unreachable
            && snapshot.At - (member.RanAt > member.Since ? member.RanAt : member.Since) < Thresholds.HeartbeatsWaitFor
        );

    /// <returns>Null for a member that is not silent, that others hear, or of which that is not known.</returns>
    public static Unresponsiveness? Judge(ClusterSnapshot snapshot, MemberRecord? leader, MemberRecord member) =>
        member.Unresponsiveness is { } silence && IsUnheard(snapshot, leader, member) ? silence : null;

    private static bool IsUnheard(ClusterSnapshot snapshot, MemberRecord? leader, MemberRecord member)
    {
        if (leader is not { Up: true, Reading.Raft.Peers: var peers })
        {
            // Followers name a new leader that does not answer yet, and for 20 s one that is gone.
            return snapshot.Members.Any(other => other.Up)
                && !(
                    Leadership.FindNamedLeaders(snapshot) is [var named, ..]
                    && (
                        named == member.NodeId
                        || (member.NodeId is null && !snapshot.Members.Any(other => other.NodeId == named))
                    )
                );
        }
        var unheard = peers.Where(peer =>
            peer.Active is false
            && !(snapshot.Inactive.GetValueOrDefault(peer.Id) is { Readings: < ReadingsOfSilence, Before: true })
        );
        return member.NodeId is { } id
            // One that was removed is not listed, and may hang all the same.
            ? unheard.Any(peer => peer.Id == id) || !peers.Any(peer => peer.Id == id)
            : unheard.Any(peer => PeerView.FindMember(snapshot, peer.Id) is null);
    }
}
