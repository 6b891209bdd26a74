namespace Clustermgr.Analysis.Conditions;

/// <summary>What is wrong with one member, or with a peer as the leader sees it.</summary>
internal static class MemberConditions
{
    public static IEnumerable<Condition> Find(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        return
        [
            .. snapshot.Members.Select(member => FindDown(snapshot, member)),
            .. FindHanging(analysis.Whole ?? analysis),
            // An exporter that was cut off from a member which hung does not see that it answers again.
            .. snapshot
                .Members.Where(member => snapshot.Settings.Sidecar && member.Up)
                .Select(member => ConditionKind.MemberHangs.No with { Subject = new(Member: member.Name) }),
            .. FindMembers(
                snapshot,
                ConditionKind.MemberForwarding,
                member =>
                    member.Outcome == Outcome.Forwarded
                    && MemberIdentity.FindSameMember(snapshot, member, member.Forwarded) is null,
                _ => "forwards every request to the leader, as it does while it installs a snapshot or is unhealthy"
            ),
            .. FindMembers(
                snapshot,
                ConditionKind.MemberAuthRefused,
                member => member.Outcome == Outcome.Auth,
                _ => "answers 403: its secret differs from the exporter's"
            ),
            .. FindMembers(
                snapshot,
                ConditionKind.MemberIsolated,
                member =>
                    member is { Up: true, Reading.Raft.Leader: 0 }
                    // Beside the member it is not known whether the others have a leader: the rule asks for that.
                    && (snapshot.Settings.Sidecar || analysis.Leader is { Up: true }),
                _ =>
                    analysis.Leader is { } leader
                        ? $"is partitioned from {leader.Name}, which leads. Clients that ask it do not write"
                        : "answers but knows no leader"
            ),
            .. FindMembers(
                snapshot,
                ConditionKind.ApplyStalled,
                Leadership.IsApplyStalled,
                _ =>
                    "does not apply entries that are committed. Its answers are outdated; if it leads, the whole cluster "
                    + "waits"
            ),
            .. FindMembers(
                snapshot,
                ConditionKind.ReadOnlyMember,
                member => member is { Up: true, Reading.ReadOnly: true },
                member =>
                    "has readonly true in its configuration file. Clients that ask it stop choosing this cluster for new "
                    + "data, whoever leads"
            ),
            .. FindMembers(
                snapshot,
                ConditionKind.MemberDiffers,
                member => Leadership.CountsOtherVolumes(snapshot, analysis.Leader, member),
                member =>
                    $"knows {member.Reading!.Volumes!.Total} volumes, and the leader "
                    + $"{analysis.Leader!.Reading!.Volumes!.Total}, although it has applied the same log. It must not "
                    + "become leader: remove it, and add it again under a new id, with empty metadata directories"
            ),
            .. FindMembers(
                snapshot,
                ConditionKind.TransferStuck,
                member => member is { Up: true, Reading.Raft.Transferee: > 0 },
                member =>
                    $"has been handing leadership to node {member.Reading!.Raft.Transferee} for longer than an election "
                    + "takes. Meanwhile it accepts no writes"
            ),
            .. FindPeers(
                analysis,
                ConditionKind.PeerNotReplicating,
                peer => peer.IsVoter && (peer.Active is false || peer.Row.State == PeerState.Probe),
                peer =>
                    DescribeWrongId(analysis, peer)
                    ?? (peer.Active is false ? "the leader gets no response from it" : "the leader only probes it")
            ),
            .. FindPeers(
                analysis,
                ConditionKind.PeerSnapshot,
                peer => peer.Row.State == PeerState.Snapshot,
                _ =>
                    "the leader sends it a snapshot, which should take seconds. The member may crash repeatedly over it"
            ),
            .. FindPeers(
                analysis,
                ConditionKind.LearnerStuck,
                peer => peer.Row is { Learner: true, State: PeerState.Probe or PeerState.Unknown },
                peer =>
                    DescribeWrongId(analysis, peer)
                    ?? "this learner does not catch up. Its process may never have been started"
            ),
            .. FindAway(analysis),
        ];
    }

    /// <summary>A member that answers for another one, or refuses the secret, is not down. One that was removed is
    /// meant to be.</summary>
    private static Condition FindDown(ClusterSnapshot snapshot, MemberRecord member) =>
        ConditionKind.MemberDown.Decide(
            member.Outcome is Outcome.Forwarded or Outcome.Auth
                ? null
                : !member.Up && !ClusterFacts.IsRetired(snapshot, member),
            () =>
                $"{member.Name} does not answer: "
                + (
                    member.Outcome switch
                    {
                        Outcome.OtherCluster => "its URL belongs to another cluster",
                        Outcome.Invalid when member.Detail == ErrorResponse.DescribeMarkupPage(200) => member.Detail,
                        // Its sentence has a number that is another one at each try.
                        Outcome.Timeout or Outcome.Invalid or Outcome.ReadIndex => LabelNames.ToLabel(
                            member.Outcome.Value
                        ),
                        _ when member.Reason.Length > 0 => member.Reason,
                        _ when member.Detail.Contains("reset", StringComparison.Ordinal) =>
                            $"{member.Detail}; this may be its raft port, or a port for https",
                        _ => member.Detail,
                    }
                )
                + "."
        ) with
        {
            Subject = new(Member: member.Name),
        };

    /// <summary>Null unless a member on the machine of a peer answers with an id that does not belong there.</summary>
    private static string? DescribeWrongId(ClusterAnalysis analysis, PeerView peer)
    {
        var members = analysis.Snapshot.Members;
        var wrong = members.LastOrDefault(member =>
            MemberIdentity.IsSameHost(member.Address, peer.Row.Host)
            && GetId(member) is { } id
            && (
                !analysis.Peers.Any(other =>
                    other.Row.Id == id && MemberIdentity.IsSameHost(other.Row.Host, member.Address)
                ) || (member.Up && members.Count(other => other.Up && GetId(other) == id) > 1)
            )
        );
        return peer.Member is null && wrong is not null
            ? $"node {GetId(wrong)} answers at {wrong.Address}, the address of node {peer.Row.Id}. Correct nodeId "
                + "in its file"
            : null;

        // A member that is being fed answers with the leader's id.
        ulong? GetId(MemberRecord member) =>
            (member.Up ? member.Reading : member.Forwarded)?.Raft is { } raft
            && (member.Up || raft.State != RaftState.Leader)
                ? raft.NodeId
                : null;
    }

    private static IEnumerable<Condition> FindHanging(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var silent = snapshot.Members.Zip(analysis.Unresponsive).ToList();
        return ConditionKind
            .MemberHangs.DecideEach(
                isKnown: !snapshot.IsBlind,
                silent
                    .Where(member => member.Second == Unresponsiveness.Hangs)
                    .Select(member => new Finding(
                        new(Member: member.First.Name),
                        $"{member.First.Name} accepts connections but does not respond. Blobnode heartbeats block on it, so "
                            + "running hosts expire one after the other."
                    ))
            )
            .Concat(
                // Never 0: rules of older releases ask only whether it is there.
                silent.Exists(member => UnresponsiveMembers.BlocksHeartbeats(snapshot, member.First, member.Second))
                    ? [ConditionKind.HeartbeatsWait.Yes()]
                    : []
            );
    }

    private static IEnumerable<Condition> FindMembers(
        ClusterSnapshot snapshot,
        ConditionKind kind,
        Func<MemberRecord, bool?> holds,
        Func<MemberRecord, string> text
    ) =>
        kind.DecideEach(
            isKnown: !snapshot.IsBlind && snapshot.Members.All(member => holds(member) is not null),
            snapshot
                .Members.Where(member => holds(member) is true)
                .Select(member => new Finding(new(Member: member.Name), $"{member.Name} {text(member)}."))
        );

    private static IEnumerable<Condition> FindPeers(
        ClusterAnalysis analysis,
        ConditionKind kind,
        Func<PeerView, bool> holds,
        Func<PeerView, string> text
    )
    {
        var isKnown = analysis.Leader is { Up: true };
        return kind.DecideEach(
            isKnown,
            analysis
                .Peers.Where(peer =>
                    isKnown && !peer.IsLeader && holds(peer) && !IsAway(analysis.Snapshot, peer.Row.Id)
                )
                .Select(peer => new Finding(
                    new(Peer: $"{peer.Row.Id}", Host: peer.Row.Host),
                    $"Node {peer.Row.Id} ({peer.Row.Host}): {text(peer)}."
                ))
        );
    }

    /// <summary>Peers of which the leader's report only repeats what their own member shows. An exporter beside such a
    /// member tells the one beside the leader.</summary>
    private static IEnumerable<Condition> FindAway(ClusterAnalysis analysis) =>
        analysis
            .Peers.Select(peer => peer.Row.Id)
            .Union(analysis.Snapshot.Members.Select(member => member.NodeId).OfType<ulong>())
            .Where(peer => IsAway(analysis.Snapshot, peer))
            .Select(peer => ConditionKind.PeerAway.Yes() with { Subject = new(Peer: $"{peer}") });

    /// <summary>Beside one member it is not known whether the others have a leader.</summary>
    private static bool IsAway(ClusterSnapshot snapshot, ulong peer) =>
        PeerView.IsAway(snapshot, peer)
        || (snapshot.Settings.Sidecar && PeerView.FindMember(snapshot, peer)?.Reading?.Raft.Leader == 0);
}
