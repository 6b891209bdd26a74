namespace Clustermgr.Analysis;

/// <summary>The leader, as far as it is known.</summary>
/// <param name="Member">Its member label, else its host as a follower names it; null when neither is known.</param>
/// <param name="Answers">Whether it answers for itself; null when it is not polled.</param>
public sealed record LeaderFacts(string? Member, ulong NodeId, ulong Term, bool? Answers);

/// <summary>Values derived from a judgement, shared by pages, API and command line.</summary>
public static class ClusterFacts
{
    public static LeaderFacts? Leader(ClusterAnalysis analysis)
    {
        if (analysis.Leader is { Up: true, Reading.Raft: var raft } leader)
        {
            return new(leader.Name, raft.NodeId, raft.Term, true);
        }
        if (analysis.NamedLeader is not ({ } node and not 0))
        {
            return null;
        }
        var snapshot = analysis.Snapshot;
        var polled = snapshot.Members.FirstOrDefault(member => member.NodeId == node);
        var host = snapshot
            .Members.FirstOrDefault(member => Leadership.NamesCurrentLeader(snapshot, member))
            ?.Reading?.LeaderHost;
        return new(
            polled?.Name ?? (host?.Length > 0 ? host : null),
            node,
            Leadership.HighestTerm(snapshot)!.Value,
            polled is null ? null : false
        );
    }

    /// <summary>Address of the leader, if the configuration does not list it: answering members name one, and every
    /// configured member is known to be another. Null beside one member, where the others are unlisted by design.
    /// </summary>
    public static string? GetUnlistedLeader(ClusterAnalysis analysis) =>
        analysis is { Leader: null, NamedLeader: { } named and not 0, Snapshot: { Settings.Sidecar: false } snapshot }
        && snapshot.Members.All(member =>
            member.Outcome == Outcome.OtherCluster || (member.NodeId is { } node && node != named)
        )
            ? Leader(analysis)?.Member
            : null;

    /// <summary>Whether nothing answers at the member: to start it helps, whatever the others do.</summary>
    public static bool NeedsStart(MemberRecord member) =>
        member is { Up: false, Outcome: Outcome.Refused or Outcome.Timeout };

    public static int Up(ClusterAnalysis analysis) => analysis.Snapshot.Members.Count(member => member.Up);

    /// <summary>How many members answer, of how many. One that was removed and still runs is none of them.</summary>
    public static (int Up, int All) CountMembers(ClusterAnalysis analysis)
    {
        var removed = analysis.Snapshot.Members.Count(member => IsRemoved(analysis.Leader, member));
        return (Up(analysis) - removed, analysis.Snapshot.Members.Length - removed);
    }

    /// <summary>Whether the member still runs, although it is no longer in the leader's list.</summary>
    /// <param name="leader">The list of one that does not answer any more may be old, and counts for
    /// nothing.</param>
    public static bool IsRemoved(MemberRecord? leader, MemberRecord member) =>
        member is { Up: true, Reading.Raft.NodeId: var id }
        && leader is { Up: true, Reading.Raft.Peers: { IsEmpty: false } peers }
        && !peers.Any(peer => peer.Id == id);

    /// <summary>Whether the member has stopped, and the leader's last list has no place for it. It may be a peer that
    /// never answered here: one on the same host, or any, if neither its id nor its host identifies it.</summary>
    public static bool IsRetired(ClusterSnapshot snapshot, MemberRecord member) =>
        member.Outcome is Outcome.Refused or Outcome.Timeout or Outcome.Dns
        && snapshot.LastFigures?.Raft.Peers is { IsEmpty: false } peers
        && !peers.Any(peer =>
            peer.Id == member.NodeId
            || (
                PeerView.FindMember(snapshot, peer.Id) is null
                && (
                    MemberIdentity.IsSameHost(peer.Host, member.Address)
                    || (member.NodeId is null && !MemberIdentity.DoHostsIdentify(snapshot, peers))
                )
            )
        );

    /// <summary>The IDCs that have clients or disks in use and no working proxy, in order.</summary>
    /// <param name="orUnknown">Whether to include those of which that cannot be told.</param>
    public static IEnumerable<string> GetIdcsWithoutProxy(ClusterSnapshot snapshot, bool orUnknown = false)
    {
        var used = snapshot
            .Members.SelectMany(member => member.Reading?.Blobnodes?.Idcs ?? [])
            .Where(idc => idc.Available > 0);
        return !snapshot.Hosts.Unhealthy.Any(Fails)
            ? []
            : snapshot
                .Hosts.Proxies.GroupBy(proxy => proxy.Idc, StringComparer.Ordinal)
                .Where(idc =>
                    idc.All(Fails)
                    && (
                        used.Any(one => one.Idc == idc.Key)
                        || idc.Any(proxy => proxy.WasLive || proxy.Probes.HasAnswered)
                    )
                )
                .Select(idc => idc.Key)
                .Order(StringComparer.Ordinal);

        // Clients go on using one that only clustermgr does not hear. One that never let this exporter in may let them.
        bool Fails(HostRecord proxy) =>
            proxy.Liveness switch
            {
                Liveness.Disconnected => false,
                Liveness.NotAccepting => proxy.Probes.HasAnswered,
                Liveness.Unknown => orUnknown,
                var liveness => liveness.IsOut,
            };
    }

    /// <summary>Sums a count of disks over all IDCs and both node types; null when one of the counts is
    /// unknown.</summary>
    public static long? Disks(ClusterAnalysis analysis, Func<IdcReading, long?> count)
    {
        var types = NodeTypes(analysis.Leader?.Reading).ToList();
        // Absurd values must not overflow.
        var sum = types.SelectMany(type => type.Space.Idcs).Aggregate((Int128?)0, (all, idc) => all + count(idc));
        return types.Count > 0 && sum >= long.MinValue && sum <= long.MaxValue ? (long?)sum : null;
    }

    /// <summary>Broken disks by node type and IDC.</summary>
    public static IEnumerable<(string Type, string Idc, long Disks)> GetBroken(ClusterSnapshot snapshot) =>
        Idcs(snapshot.GetLeaderFigures())
            .Select(row => (row.Type, row.Idc.Idc, Disks: CountBroken(snapshot, row.Type, row.Idc) ?? 0))
            .Where(row => row.Disks > 0);

    /// <summary>The same of the whole cluster; null without a leader's figures.</summary>
    public static long? CountBroken(ClusterAnalysis analysis) =>
        Disks(analysis, idc => idc.Broken) is null ? null : GetBroken(analysis.Snapshot).Sum(row => row.Disks);

    /// <summary>The list of disks knows at once that one broke, or that its repair began; the leader's figures follow
    /// within five minutes.</summary>
    private static long? CountBroken(ClusterSnapshot snapshot, string type, IdcReading idc)
    {
        var listed = snapshot.Disks.All.Where(disk => disk.Disk.Idc == idc.Idc).ToList();
        var isListed =
            snapshot.Disks.ReadAt is not null && snapshot.Disks.IsWhole(DiskState.Broken) && listed.Count > 0;
        return type == "blobnode" && isListed ? listed.Count(disk => disk.State == DiskState.Broken) : idc.Broken;
    }

    /// <summary>User data that the blobnodes' disks can hold; null without a leader, and while the code modes are not
    /// known.</summary>
    public static long? GetCapacity(ClusterAnalysis analysis) =>
        (long?)(analysis.Leader?.Reading?.Blobnodes?.Total * analysis.Snapshot.WidestCodeMode?.DataShare);

    /// <summary>By IDC, how many hosts may fall silent before all writes stop; negative when they have. Empty where
    /// that is unknown, and where clients write although there are fewer hosts than a stripe has units: without
    /// host_aware.
    /// </summary>
    public static IEnumerable<(string Idc, int Hosts)> GetSpareHosts(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        if (snapshot is not { HostChunks: { } chunks, WidestCodeMode: { } mode })
        {
            return [];
        }
        var spare = chunks
            .GetReserves(snapshot.Hosts.UnusableBlobnodes)
            .Select(idc => (idc.Idc, Hosts: idc.Hosts - mode.HostsPerIdc))
            .ToList();
        return
            spare.Count == mode.Azs
            && (spare.TrueForAll(idc => idc.Hosts >= 0) || analysis.Leader?.Reading?.Blobnodes?.Writable == 0)
            ? spare
            : [];
    }

    /// <summary>By disk whose units are to move, the hosts that can take any of its units: live, in its IDC,
    /// with a free chunk, and beyond those that its volumes use already. Empty where that is unknown.</summary>
    public static IEnumerable<(DiskReading Disk, int Hosts)> GetRepairTargets(
        ClusterAnalysis analysis,
        string task = TaskReading.DiskRepair
    )
    {
        var snapshot = analysis.Snapshot;
        if (
            snapshot is not { Disks.Disks.IsEmpty: false, HostChunks: { } chunks, WidestCodeMode: { } mode }
            || !GetSpareHosts(analysis).Any()
        )
        {
            return [];
        }
        var silent = snapshot.Hosts.UnusableBlobnodes;
        var open = chunks.Hosts.Values.Where(host => host.Free > 0 && !silent.Contains(host.Host)).ToList();
        return snapshot
            .Disks.Disks.Where(disk => disk.IsUnderWay && disk.Task == task)
            .Select(disk =>
                (
                    disk.Disk,
                    Math.Max(
                        0,
                        open.Count(host => host.Idc == disk.Disk.Idc && host.Host != disk.Disk.Host)
                            - (mode.HostsPerIdc - 1)
                    )
                )
            );
    }

    /// <summary>When a member last answered /stat itself.</summary>
    public static DateTimeOffset? LastAnswer(MemberRecord member) => member.Tallies[(int)Endpoint.Stat].LastSuccess;

    /// <summary>How far a member's log is behind the leader's commit, as the leader sees it.</summary>
    public static ulong? Lag(ClusterAnalysis analysis, MemberRecord member) =>
        member.NodeId is { } node ? analysis.Peers.FirstOrDefault(peer => peer.Row.Id == node)?.LagEntries : null;

    /// <summary>The space figures by node type, as far as the leader reports them.</summary>
    public static IEnumerable<(string Type, SpaceReading Space)> NodeTypes(StatReading? leader)
    {
        if (leader?.Blobnodes is { } blobnodes)
        {
            yield return ("blobnode", blobnodes);
        }
        if (leader?.Shardnodes is { } shardnodes)
        {
            yield return ("shardnode", shardnodes);
        }
    }

    /// <summary>The figures of each IDC by node type, as far as the leader reports them.</summary>
    public static IEnumerable<(string Type, IdcReading Idc)> Idcs(StatReading? leader) =>
        NodeTypes(leader).SelectMany(node => node.Space.Idcs, (node, idc) => (node.Type, idc));

    /// <summary>Disks that accept writes. Available includes disks without a heartbeat, so expired ones are
    /// subtracted.</summary>
    public static long? Usable(IdcReading idc) => idc.Available - idc.Expired;
}
