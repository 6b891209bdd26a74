using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Members;

/// <summary>Finds the voters that the configuration lacks. Only a leader lists all; a follower names its
/// leader.</summary>
public static class UnlistedMembers
{
    /// <summary>Empty while a member has never responded, because that may be any voter.</summary>
    public static ImmutableArray<string> Find(ClusterSnapshot snapshot)
    {
        var members = snapshot.Members;
        if (snapshot.Settings.Role is not CentralExporter || members.Any(member => member.NodeId is null))
        {
            return [];
        }
        return snapshot.LastStatistics is { } leader
            ? [.. leader.Raft.Peers.Where(peer => peer.Learner is not true && IsUnlisted(peer.Id)).Select(Describe)]
            :
            [
                .. members
                    .Where(member => member.LastLeader is { } id && IsUnlisted(id))
                    .Select(member => $"the leader {member.LastLeaderHost}")
                    .Take(1),
            ];

        bool IsUnlisted(ulong id) => members.All(member => member.NodeId != id);

        string Describe(PeerReading peer) =>
            members.Any(member => MemberIdentity.IsSameHost(member.Address, peer.Host))
                ? $"node {peer.Id} (raft {peer.Host})"
                : $"{MemberIdentity.HostOf(peer.Host)}:{members[0].Address.Split(':')[^1]}";
    }

    /// <summary>Whether the cluster may work although every listed member is down.</summary>
    public static bool MayHaveQuorum(ClusterSnapshot snapshot) =>
        Find(snapshot).Length is > 0 and var unlisted
        && (
            snapshot.LastVoters is { } list
                ? unlisted >= Leadership.MajorityOf(list.Voters.Length)
                : snapshot.Members.Length == 1
        );
}
