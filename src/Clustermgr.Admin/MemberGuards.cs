using Clustermgr.Analysis;
using Clustermgr.Analysis.Members;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Admin;

/// <summary>Checks whether a member can safely be added or removed. clustermgr checks only that a new ID is unused, and
/// that a removed ID exists and is not the leader's. Call this only after <see cref="QuorumGuard"/> has
/// passed.</summary>
public static class MemberGuards
{
    /// <param name="raftHostStatus">The HTTP status of /stat at the new raft address; null without a response.</param>
    /// <param name="nodeHostStatus">The HTTP status of /stat at the new HTTP address; null without a response.</param>
    public static GuardResult Add(
        ClusterAnalysis analysis,
        NewMember member,
        int? raftHostStatus = null,
        int? nodeHostStatus = null
    )
    {
        if (FindDuplicate(analysis, member) is { } duplicate)
        {
            return GuardResult.Refused(duplicate);
        }
        var voters = PeerLookup.GetVoters(analysis).Count + 1;
        string?[] objections =
        [
            FindOldProcess(analysis, member),
            FindHttpDuplicate(analysis, member),
            FindLoopback(analysis, member),
            FindWrongAddress(analysis, member, raftHostStatus, nodeHostStatus),
            member.Learner ? null : FindLostMajority(analysis),
        ];
        return new GuardResult([.. objections.OfType<string>().Select(text => new Objection(text, Forcible: true))], [])
            .WithWarning(
                !member.Learner && voters % 2 == 0
                    ? $"{voters} voters tolerate as many failures as {voters - 1}: an odd number is better"
                    : ""
            )
            .WithWarning(DescribeUsedId(analysis, member.Id))
            .WithWarning(objections.Any(text => text is not null) ? "" : DescribeSwappedPorts(analysis, member));
    }

    /// <summary>Returns a warning if a removed member may have had this ID, or "". clustermgr forgets removed IDs, so
    /// this guesses: IDs usually increase, and an even number of voters suggests a recent removal.</summary>
    private static string DescribeUsedId(ClusterAnalysis analysis, ulong id)
    {
        var highest = analysis.Raft.Peers.Max(peer => peer.Row.Id);
        return id < highest || (id == highest + 1 && PeerLookup.GetVoters(analysis).Count % 2 == 0)
            ? $"a member that was removed may have had the id {id}, and an id is never used again: if so, take "
                + $"{highest + (id < highest ? 1UL : 2UL)} or a higher one"
            : "";
    }

    /// <summary>Returns a warning if the raft and HTTP ports look swapped, or "". Members that share a host usually
    /// have adjacent ports, so each port is compared with the ports of the existing members.</summary>
    private static string DescribeSwappedPorts(ClusterAnalysis analysis, NewMember member)
    {
        var rafts = analysis.Raft.Peers.Select(peer => peer.Row.Host).ToList();
        var https = analysis.Snapshot.Members.Select(other => other.Address).ToList();
        return
            Distance(member.RaftHost, https) < Distance(member.RaftHost, rafts)
            && Distance(member.NodeHost, rafts) < Distance(member.NodeHost, https)
            ? $"the ports look swapped: --host is the raft address, like {rafts[0]}, and --node-host the HTTP "
                + $"address, like {https[0]}"
            : "";

        static int Distance(string address, List<string> others) =>
            others.Min(other => Math.Abs(ParsePort(other) - ParsePort(address)));

        static int ParsePort(string address) =>
            int.TryParse(GetPort(address), CultureInfo.InvariantCulture, out var port) ? port : 0;
    }

    public static GuardResult Remove(ClusterAnalysis analysis, ulong id)
    {
        if (PeerLookup.Find(analysis, id) is not { } peer)
        {
            return GuardResult.Refused($"there is no peer {id}; the leader lists {PeerLookup.FormatIds(analysis)}");
        }
        var name = PeerLookup.Describe(analysis, id);
        if (peer.IsLeader)
        {
            return GuardResult.Refused($"{name} leads, and the server refuses to remove the leader");
        }
        if (FindSecondAddress(analysis.Snapshot, id) is { } second)
        {
            return GuardResult.Refused(
                $"{name} answers, and is listed twice in the configuration: delete {second.Name} there instead. To "
                    + "remove the member anyway, delete that line first"
            );
        }
        if (
            analysis.Raft.Leader is { } leader
            && LeaderEligibility.FindLack(analysis.Snapshot, leader, leader) is not null
            && peer.Member is { } member
            && LeaderEligibility.IsComplete(analysis.Snapshot, leader, member)
        )
        {
            return GuardResult.Refused(
                $"{name} knows volumes that the leader has lost: transfer leadership to it, and replace {leader.Name} instead"
            );
        }
        if (!peer.IsVoter)
        {
            return GuardResult.Allowed;
        }
        var rest = PeerLookup.GetVoters(analysis).FindAll(voter => voter.Row.Id != id);
        var majority = Leadership.MajorityOf(rest.Count);
        var healthy = PeerLookup.CountHealthy(analysis, rest);
        var active = rest.Count(voter => voter.IsInContact);
        // --force may override the check if voters only lag or are unreachable from here. It may not if the leader
        // would lose its majority of active voters, because no later write could undo that.
        Objection?[] objections =
        [
            healthy < majority
                ? new Objection(
                    $"{Pluralizer.Count(rest.Count, "voter")} would remain, of which {majority} must be healthy "
                        + $"and {healthy} {(healthy == 1 ? "is" : "are")}: "
                        + (
                            active < majority
                                ? "the cluster would stop, and the member could not be added again"
                                : "it would depend on voters that lag or do not answer"
                        ),
                    Forcible: active >= majority
                )
                : null,
            peer.IsInContact && !IsReached(analysis, peer)
                ? new Objection(
                    $"the leader reaches {name}, but no address in the configuration reaches it: the address may be wrong "
                        + "and the member healthy",
                    Forcible: true
                )
                : null,
            rest.Count == 1
                ? new Objection(
                    "1 voter would remain, with the only copy of the metadata: add a member first",
                    Forcible: true
                )
                : null,
        ];
        return new GuardResult(
            [.. objections.OfType<Objection>()],
            rest.Count % 2 == 0 ? [$"{rest.Count} voters remain: an even number; replace the member soon"] : []
        );
    }

    /// <summary>Whether a removal's safety depends on voters that only the leader reports as alive. The leader reports
    /// a dead voter as active for up to 20 s.</summary>
    public static bool DependsOnUnreachableVoters(ClusterAnalysis analysis, ulong id)
    {
        if (PeerLookup.Find(analysis, id) is { } peer && peer.IsInContact && !IsReached(analysis, peer))
        {
            return true;
        }
        var rest = PeerLookup.GetVoters(analysis).FindAll(voter => voter.Row.Id != id);
        var majority = Leadership.MajorityOf(rest.Count);
        return rest.Count(voter => voter.IsInContact) >= majority
            && rest.Count(voter => voter is { IsInContact: true, Follows: true }) < majority;
    }

    /// <summary>Returns false if the peer may be one of the configured members that do not respond.</summary>
    private static bool IsReached(ClusterAnalysis analysis, PeerView peer) =>
        peer.Member is { Up: true }
        || analysis.Snapshot.Members.All(member => member.Up || (member.NodeId is { } other && other != peer.Row.Id));

    /// <summary>Finds a duplicate configuration entry for a member. A duplicate looks like a failed member, which may
    /// tempt an operator to remove a healthy one.</summary>
    private static MemberRecord? FindSecondAddress(ClusterSnapshot snapshot, ulong id) =>
        snapshot.Members.FirstOrDefault(member =>
            MemberIdentity.FindSameMember(snapshot, member, member.Forwarded)?.NodeId == id
        );

    /// <summary>Returns an error if the new member's ID or raft address is in use, or null. --force cannot override
    /// it.</summary>
    private static string? FindDuplicate(ClusterAnalysis analysis, NewMember member)
    {
        if (PeerLookup.Find(analysis, member.Id) is { } known)
        {
            return $"{PeerLookup.Describe(analysis, member.Id)} is listed already"
                + (
                    known.Row.Learner is true && !member.Learner
                        ? ", as a learner, and a learner is never promoted: remove it, empty its "
                            + "metadata directories, and add it under a new id"
                        : "; use an ID that no member ever had"
                );
        }
        if (analysis.Raft.Peers.FirstOrDefault(peer => Same(peer.Row.Host, member.RaftHost)) is { } host)
        {
            return $"{member.RaftHost} is the raft address of {PeerLookup.Describe(analysis, host.Row.Id)}";
        }
        return analysis.Raft.Peers.FirstOrDefault(peer => Same(peer.Row.Host, member.NodeHost)) is { } swapped
            ? $"{member.NodeHost} is the raft address of {PeerLookup.Describe(analysis, swapped.Row.Id)}; "
                + "--node-host is the HTTP address"
            : null;
    }

    private static string? FindOldProcess(ClusterAnalysis analysis, NewMember member) =>
        analysis.Snapshot.Members.FirstOrDefault(old => old.Up && old.NodeId == member.Id) is { } removed
            ? $"{removed.Name} still answers as node {member.Id}, and would count as the new member: stop it, and take "
                + "an id that no member ever had"
            : null;

    private static string? FindHttpDuplicate(ClusterAnalysis analysis, NewMember member) =>
        analysis.Snapshot.Members.FirstOrDefault(other =>
            Same(other.Address, member.NodeHost) && other.NodeId is { } id && PeerLookup.Find(analysis, id) is not null
        )
            is { } taken
            ? $"{member.NodeHost} is the HTTP address of {PeerLookup.Describe(analysis, taken.NodeId!.Value)}"
            : null;

    private static string? FindLoopback(ClusterAnalysis analysis, NewMember member) =>
        new[] { member.RaftHost, member.NodeHost }.FirstOrDefault(IsLoopback) is { } own
        && !analysis.Raft.Peers.Any(peer => IsLoopback(peer.Row.Host))
            ? $"{own} is a loopback address, at which the other members do not reach the new one"
            : null;

    private static bool IsLoopback(string address) =>
        MemberUrl.ParseAddress($"http://{address}").Result is { IsLoopback: true };

    /// <summary>Returns an error if the raft and HTTP addresses appear swapped, or null. clustermgr accepts any
    /// address, and an unreachable member still counts as a voter. No response is normal, because the member is started
    /// later.</summary>
    private static string? FindWrongAddress(
        ClusterAnalysis analysis,
        NewMember member,
        int? raftHostStatus,
        int? nodeHostStatus
    )
    {
        var (raftPort, httpPort) = (GetPort(member.RaftHost), GetPort(member.NodeHost));
        var evidence =
            raftHostStatus is 200 or 403 ? $"{member.RaftHost} answers /stat, as only an HTTP address does"
            : nodeHostStatus is 404 ? $"{member.NodeHost} answers and has no /stat, as a raft address does"
            : raftPort != httpPort
            && analysis.Raft.Peers.All(peer => GetPort(peer.Row.Host) == httpPort)
            && analysis.Snapshot.Members.All(other => GetPort(other.Address) == raftPort)
                ? $"the other members have the raft port {httpPort} and the HTTP port {raftPort}"
            : null;
        return evidence is null ? null : $"{evidence}: --host is the raft address, --node-host the HTTP address";
    }

    private static string GetPort(string address) => address[(address.LastIndexOf(':') + 1)..];

    private static string? FindLostMajority(ClusterAnalysis analysis)
    {
        var voters = PeerLookup.GetVoters(analysis);
        var healthy = PeerLookup.CountHealthy(analysis, voters);
        var count = voters.Count + 1;
        var majority = Leadership.MajorityOf(count);
        return healthy < majority
            ? $"with it {Pluralizer.Count(count, "voter")} need a majority of {majority}, and only {healthy} "
                + "of them are healthy until it runs and has caught up: nothing could be stored meanwhile"
                + (voters.Count > healthy ? "; repair or remove the others first" : "")
            : null;
    }

    private static bool Same(string a, string b) => string.Equals(a, b, StringComparison.OrdinalIgnoreCase);
}
