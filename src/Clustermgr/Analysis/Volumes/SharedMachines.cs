using Clustermgr.Analysis.Hosts;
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

        var members = analysis.Raft.Members.RemoveAll(member => !IsRemoved(member.Record.Address));
        var voters = analysis.Raft.Peers.Where(peer => peer is { IsVoter: true, IsHealthy: not false });
        var left = voters.Count(peer =>
            !IsRemoved(peer.Row.Host) && !members.Any(member => member.Record == peer.Member)
        );
        foreach (var member in members)
        {
            yield return new($"member {member.Name}", left < analysis.Raft.Quorum ? "the quorum would be lost" : null);
        }

        foreach (var host in analysis.Hosts.All.Where(host => !host.IsBlobnode && IsRemoved(host.Name)))
        {
            var hasSpare = analysis
                .Hosts.Get(host.Service)
                .Any(other => other.Idc == host.Idc && !other.Liveness.IsUnavailable && !IsRemoved(other.Name));
            yield return new(
                $"{host.Service} {host.Name}",
                host.Service switch
                {
                    ServiceRecord.Proxy when !hasSpare => $"clients in {host.Idc} could neither write nor read",
                    ServiceRecord.Scheduler when analysis.FindLeadingSchedulers().Contains(host) =>
                        "repairs would stop",
                    _ => null,
                }
            );
        }

        bool IsRemoved(string address) => machines.Contains(GetMachine(address));
    }

    private static string GetMachine(string address) =>
        MemberIdentity.HostOf(address) is { Length: > 0 } machine ? machine : address;
}
