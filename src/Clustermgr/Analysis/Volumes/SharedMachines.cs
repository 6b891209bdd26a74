using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Volumes;

/// <summary>Finds the processes that a removal stops, other than blobnodes. A machine stops if it is named without a
/// port, or if all its blobnodes are named. The host:port of any other process names only that process.</summary>
public sealed class SharedMachines
{
    private const string AccessService = "access service";

    private readonly HostAnalysis _analysis;
    private readonly ILookup<string, Process> _byMachine;
    private readonly List<Process> _named;
    private readonly HashSet<string> _machines;

    /// <param name="removed">Processes as host:port, and names of machines.</param>
    internal SharedMachines(HostAnalysis analysis, IReadOnlySet<string> removed)
    {
        List<Process> all =
        [
            .. analysis.Snapshot.Members.Select(member => new Process(CoLocated.Member, member.Name, member.Address)),
            .. from host in analysis.Hosts.All
            where host.Liveness != Liveness.Retired
            select new Process(host.Service, host.Name, host.Name),
            .. analysis.Snapshot.Access.All.Select(access => new Process(AccessService, access.Name, access.Name)),
        ];
        (_analysis, _byMachine) = (analysis, all.ToLookup(process => GetMachine(process.Address)));
        _named = all.FindAll(process =>
            !process.IsBlobnode && (removed.Contains(process.Address) || removed.Contains(process.Name))
        );
        _machines =
        [
            .. removed
                .Where(name => !NamesProcess(name))
                .Select(GetMachine)
                .Where(machine =>
                    _byMachine[machine].All(process => !process.IsBlobnode || removed.Contains(process.Address))
                ),
        ];
    }

    public ImmutableArray<CoLocated> FindStopped() =>
        [
            .. FindMembers(_analysis.Raft, IsRemoved),
            .. from host in _analysis.Hosts.All
            where !host.IsBlobnode && IsRemoved(host.Name)
            select DescribeService(_analysis, host, IsRemoved),
            .. from access in _analysis.Snapshot.Access.All
            where IsRemoved(access.Name)
            select new CoLocated(AccessService, access.Name, $"the listed access service {access.Name} would page"),
        ];

    public bool NamesProcess(string name) =>
        _named.Exists(process =>
            name.Equals(process.Address, StringComparison.OrdinalIgnoreCase) || name == process.Name
        );

    /// <summary>Says which processes would stop without their machines, and what else runs there. Null if there are
    /// none.</summary>
    public string? DescribeScope()
    {
        const int MaxNames = 5;
        var alone = _named.FindAll(process => !_machines.Contains(GetMachine(process.Address)));
        var others = alone.SelectMany(process => _byMachine[GetMachine(process.Address)]).Except(alone).ToList();
        var names =
            string.Join(", ", others.Take(MaxNames))
            + (others.Count > MaxNames ? $" and {others.Count - MaxNames} more" : "");
        return alone.Count == 0
            ? null
            : $"about the process of {string.Join(", ", alone)}, not its machine, which "
                + (others.Count == 0 ? "runs nothing else that is known" : $"also runs {names}");
    }

    private bool IsRemoved(string address) =>
        _machines.Contains(GetMachine(address)) || _named.Exists(process => process.Address == address);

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
            select new CoLocated(CoLocated.Member, name, keepsQuorum is false ? "the quorum would be lost" : null)
            {
                Doubt = keepsQuorum is null ? "the quorum may be lost: not enough other voters answer" : null,
            };

        bool Stops(PeerView peer) => isRemoved(peer.Row.Host) || polled.Any(member => member == peer.Member);
    }

    private static CoLocated DescribeService(HostAnalysis analysis, HostState host, Func<string, bool> isRemoved)
    {
        var process = new CoLocated(host.Service, host.Name);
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
            ServiceRecord.Scheduler when analysis.Snapshot.Scheduler.Host.Length == 0 => process with
            {
                Doubt = "repairs may stop: no scheduler says which of them leads",
            },
            _ => process,
        };
    }

    private static string GetMachine(string address) =>
        MemberIdentity.HostOf(address) is { Length: > 0 } machine ? machine : address;

    private sealed record Process(string Kind, string Name, string Address)
    {
        public bool IsBlobnode => Kind == ServiceRecord.Blobnode;

        public override string ToString() => $"{Kind} {Name}";
    }
}
