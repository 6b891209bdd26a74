using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Volumes;

internal static class SharedMachines
{
    /// <summary>Finds the processes on removed machines. A machine counts as removed if all its blobnodes
    /// are.</summary>
    /// <param name="removed">Removed blobnodes as host:port, and names of machines.</param>
    public static IEnumerable<CoLocated> Find(HostAnalysis analysis, IReadOnlySet<string> removed)
    {
        var kept = analysis
            .Hosts.Get(ServiceRecord.Blobnode)
            .Where(host => !removed.Contains(host.Name) && host.Liveness != Liveness.Retired);
        var machines = removed.Select(GetMachine).Except(kept.Select(host => GetMachine(host.Name))).ToHashSet();

        return FindMembers(analysis.Raft, IsRemoved)
            .Concat(
                from host in analysis.Hosts.All
                where !host.IsBlobnode && IsRemoved(host.Name)
                select DescribeService(analysis, host, IsRemoved)
            );

        bool IsRemoved(string address) => machines.Contains(GetMachine(address));
    }

    /// <summary>Finds the removed members, also those that only the leader lists.</summary>
    private static IEnumerable<CoLocated> FindMembers(MemberAnalysis raft, Func<string, bool> isRemoved)
    {
        var polled = raft.Snapshot.Members.RemoveAll(member => !isRemoved(member.Address));
        var keepsQuorum = raft.Peers.IsEmpty
            ? null
            : QuorumRules.KeepsQuorum(raft.Snapshot, raft.Peers, Stops, trustsLeader: false);
        var others =
            from peer in raft.Peers
            where
                Stops(peer)
                && !polled.Any(member =>
                    member == peer.Member || MemberIdentity.IsSameHost(member.Address, peer.Row.Host)
                )
            select peer.Member?.Name ?? peer.Row.Host;
        return from name in polled.Select(member => member.Name).Concat(others)
            select new CoLocated($"member {name}", keepsQuorum is false ? "the quorum would be lost" : null)
            {
                Doubt = keepsQuorum is null ? "the quorum may be lost: not enough other voters answer" : null,
            };

        bool Stops(PeerView peer) => isRemoved(peer.Row.Host) || polled.Any(member => member == peer.Member);
    }

    private static CoLocated DescribeService(HostAnalysis analysis, HostState host, Func<string, bool> isRemoved)
    {
        var process = new CoLocated($"{host.Service} {host.Name}", null);
        var spares = analysis
            .Hosts.Get(host.Service)
            .Where(other => other.Idc == host.Idc && !other.Liveness.IsUnavailable && !isRemoved(other.Name))
            .ToList();
        return host.Service switch
        {
            ServiceRecord.Proxy when spares.Count == 0 => process with
            {
                Cost = $"clients in {host.Idc} could neither write nor read",
            },
            ServiceRecord.Proxy => process with
            {
                TrustsHeartbeats = !spares.Exists(spare => spare.Probes.HasAnswered),
            },
            ServiceRecord.Scheduler when analysis.FindLeadingSchedulers().Contains(host) => process with
            {
                Cost = "repairs would stop",
            },
            _ => process,
        };
    }

    private static string GetMachine(string address) =>
        MemberIdentity.HostOf(address) is { Length: > 0 } machine ? machine : address;
}
