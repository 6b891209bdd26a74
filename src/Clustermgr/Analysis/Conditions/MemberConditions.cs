using Clustermgr.Analysis.Members;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Conditions;

/// <summary>Decides the conditions about single members and raft peers.</summary>
internal static class MemberConditions
{
    public static IEnumerable<Condition> Find(MemberAnalysis analysis, MemberAnalysis whole)
    {
        var (snapshot, leader) = (analysis.Snapshot, analysis.Leader);
        return
        [
            .. analysis.Members.Select(FindDown),
            .. FindHung(whole),
            .. FindSidecarsDown(whole.Snapshot),
            // An explicit No overrides another sidecar that saw this member hung and can no longer reach it.
            .. snapshot
                .Members.Where(member => snapshot.Settings.Role is LoneSidecar && member.Up)
                .Select(member => ConditionKind.MemberHangs.No.ForMember(member.Name)),
            .. FindMembers(
                ConditionKind.MemberForwarding,
                member =>
                    member.Outcome == Outcome.Forwarded
                    && MemberIdentity.FindSameMember(snapshot, member, member.Forwarded) is null,
                member =>
                    [
                        $"{member.Name} forwards every request to the leader, as it does while it installs a snapshot or "
                            + "is unhealthy.",
                    ]
            ),
            .. FindMembers(
                ConditionKind.MemberAuthRefused,
                member => member.Outcome == Outcome.Auth,
                member => [$"{member.Name} answers 403: its secret differs from the exporter's."]
            ),
            .. FindMembers(
                ConditionKind.MemberIsolated,
                // A sidecar does not know whether the other members have a leader: the alerting rule checks that.
                member =>
                    member is { Up: true, Reading.Raft.Leader: 0 }
                    && (snapshot.Settings.Role is LoneSidecar || leader is { Up: true }),
                member =>
                    leader is null
                        ? [$"{member.Name} responds but reports no leader."]
                        :
                        [
                            $"{member.Name} is partitioned from {leader.Name}, which leads.",
                            "Clients that query it cannot write.",
                        ]
            ),
            .. FindMembers(ConditionKind.ApplyStalled, LeaderEligibility.IsApplyStalled, member =>
                [
                    $"{member.Name} does not apply entries that are committed.",
                    "Its responses are stale; if it is the leader, the whole cluster is stalled.",
                ]
            ),
            .. FindMembers(
                ConditionKind.ReadOnlyMember,
                member => member is { Up: true, Reading.ReadOnly: true },
                member =>
                    [
                        $"{member.Name} has readonly true in its configuration file.",
                        "Clients that query it stop writing to this cluster, even if it is not the leader.",
                    ]
            ),
            .. FindMembers(
                ConditionKind.MemberDiffers,
                member =>
                    leader is { Up: true } || snapshot.Settings.Role is LoneSidecar
                        ? LeaderEligibility.FindLack(snapshot, leader, member) is not null
                        : null,
                member =>
                {
                    var (other, known, own) = LeaderEligibility.FindLack(snapshot, leader, member)!.Value;
                    return
                    [
                        $"{member.Name} knows {own} volumes, and {other.Name} {known}, although both have applied the same log.",
                        member.Name == leader!.Name
                            ? $"It must not lead: transfer leadership to {other.Name}, then replace it."
                            : "It must not become leader: remove it, and add it again under a new id, with empty "
                                + "metadata directories.",
                    ];
                }
            ),
            .. FindMembers(
                ConditionKind.TransferStuck,
                member => member is { Up: true, Reading.Raft.Transferee: > 0 },
                member =>
                    [
                        $"{member.Name} has been handing leadership to node {member.Reading!.Raft.Transferee} for "
                            + "longer than an election takes.",
                        "Meanwhile it accepts no writes.",
                    ]
            ),
            .. FindPeers(
                ConditionKind.PeerNotReplicating,
                peer => peer.IsVoter && (peer.Active is false || peer.Row.State == PeerState.Probe),
                peer =>
                    DescribeWrongId(analysis, peer)
                    ?? [peer.Active is false ? "the leader gets no response from it." : "the leader only probes it."]
            ),
            .. FindPeers(
                ConditionKind.PeerSnapshot,
                peer => peer.Row.State == PeerState.Snapshot,
                _ =>
                    [
                        "the leader sends it a snapshot, which should take seconds.",
                        "The member may be crash-looping while it installs the snapshot.",
                    ]
            ),
            .. FindPeers(
                ConditionKind.LearnerStuck,
                peer => peer.Row is { Learner: true, State: PeerState.Probe or PeerState.Unknown },
                peer =>
                    DescribeWrongId(analysis, peer)
                    ?? ["this learner does not catch up.", "Its process may never have been started."]
            ),
            // Marks peers that are down or partitioned, so that the rules do not also alert on the leader's view of
            // them.
            .. analysis
                .Peers.Select(peer => peer.Row.Id)
                .Union(snapshot.Members.Select(member => member.NodeId).OfType<ulong>())
                .Where(IsAway)
                .Select(peer => ConditionKind.PeerAway.Yes() with { Subject = new(Peer: $"{peer}") }),
        ];

        IEnumerable<Condition> FindMembers(
            ConditionKind kind,
            Func<MemberRecord, bool?> holds,
            Func<MemberRecord, Sentence[]> describe
        ) =>
            kind.DecideEach(
                isKnown: !snapshot.AreAllMembersDown && snapshot.Members.All(member => holds(member) is not null),
                snapshot
                    .Members.Where(member => holds(member) is true)
                    .Select(member => new Finding(new(Member: member.Name), describe(member)))
            );

        IEnumerable<Condition> FindPeers(
            ConditionKind kind,
            Func<PeerView, bool> holds,
            Func<PeerView, string[]> describe
        ) =>
            kind.DecideEach(
                isKnown: leader is { Up: true },
                from peer in analysis.Peers
                where leader is { Up: true } && !peer.IsLeader && holds(peer) && !IsAway(peer.Row.Id)
                let sentences = describe(peer)
                select new Finding(
                    new(Peer: $"{peer.Row.Id}", Host: peer.Row.Host),
                    [$"Node {peer.Row.Id} ({peer.Row.Host}): {sentences[0]}", .. sentences[1..]]
                )
            );

        bool IsAway(ulong peer) =>
            analysis.IsAway(peer)
            || (
                snapshot.Settings.Role is LoneSidecar
                && Leadership.FindMember(snapshot, peer)?.Reading?.Raft.Leader == 0
            );
    }

    /// <summary>A member that forwards requests or rejects the secret is not down. A retired member is
    /// ignored.</summary>
    private static Condition FindDown(MemberHealth health)
    {
        var member = health.Record;
        bool? isDown = member.Outcome is Outcome.Forwarded or Outcome.Auth ? null : !member.Up && !health.IsRetired;
        return ConditionKind
            .MemberDown.Decide(isDown, () => [$"{member.Name} does not answer: {DescribeFailure(member)}."])
            .ForMember(member.Name);
    }

    private static string DescribeFailure(MemberRecord member) =>
        member.Outcome switch
        {
            Outcome.OtherCluster => "its URL belongs to another cluster",
            Outcome.Invalid when member.AddressHint == AddressHint.OtherService => member.Detail,
            // Omit the details of these failures: they contain a number that changes with every poll.
            Outcome.Timeout or Outcome.Invalid or Outcome.ReadIndex => LabelNames.ToLabel(member.Outcome.Value),
            _ when member.Reason.Length > 0 => member.Reason,
            _ when member.AddressHint == AddressHint.Reset =>
                $"{member.Detail}; this may be its raft port, or a port for https",
            _ => member.Detail,
        };

    /// <summary>Describes a member that responds on the peer's host with the wrong node id; null if none
    /// does.</summary>
    private static string[]? DescribeWrongId(MemberAnalysis analysis, PeerView peer)
    {
        var members = analysis.Snapshot.Members;
        var wrong = members.LastOrDefault(member =>
            MemberIdentity.IsSameHost(member.Address, peer.Row.Host) && GetId(member) is { } id && IsWrong(member, id)
        );
        return peer.Member is null && wrong is not null
            ?
            [
                $"node {GetId(wrong)} answers at {wrong.Address}, the address of node {peer.Row.Id}.",
                "Correct nodeId in its configuration file.",
            ]
            : null;

        bool IsWrong(MemberRecord member, ulong id) =>
            !analysis.Peers.Any(other =>
                other.Row.Id == id && MemberIdentity.IsSameHost(other.Row.Host, member.Address)
            ) || (member.Up && members.Count(other => other.Up && GetId(other) == id) > 1);

        // Ignore the leader's id in a forwarded response: members forward while they install a snapshot.
        static ulong? GetId(MemberRecord member) =>
            (member.Up ? member.Reading : member.Forwarded)?.Raft is { } raft
            && (member.Up || raft.State != RaftState.Leader)
                ? raft.NodeId
                : null;
    }

    private static IEnumerable<Condition> FindHung(MemberAnalysis analysis) =>
        ConditionKind
            .MemberHangs.DecideEach(
                isKnown: !analysis.Snapshot.AreAllMembersDown,
                from member in analysis.Members
                where member.IsHung
                select new Finding(
                    new(Member: member.Name),
                    $"{member.Name} accepts connections but does not respond.",
                    "Blobnode heartbeats block on it, so running hosts expire one after the other."
                )
            )
            .Concat(
                analysis.Members.Any(member => member.BlocksHeartbeats) ? [ConditionKind.HeartbeatsWait.Yes()] : []
            );

    /// <summary>A sidecar that is down together with its member is part of that member's fault.</summary>
    private static IEnumerable<Condition> FindSidecarsDown(ClusterSnapshot snapshot) =>
        ConditionKind.SidecarDown.DecideEach(
            isKnown: snapshot.Settings.Role is not SidecarWithPeers || !snapshot.Sidecars.IsEmpty,
            from sidecar in snapshot.Sidecars
            where sidecar.IsDown && snapshot.Members.Any(member => member.Name == sidecar.Member && member.Up)
            select new Finding(
                new(Member: sidecar.Member),
                $"The sidecar of {sidecar.Member} {sidecar.Problem}.",
                "Its member is running."
            )
        );
}
