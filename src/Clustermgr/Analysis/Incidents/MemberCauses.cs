namespace Clustermgr.Analysis.Incidents;

/// <summary>What is broken about members, and about the exporter's view of them.</summary>
internal static class MemberCauses
{
    /// <summary>A normal election, with the time that its leader needs to answer.</summary>
    private static readonly TimeSpan ElectionLasts = TimeSpan.FromSeconds(40);

    public static IEnumerable<Fault> FindPartitionedExporter(ClusterAnalysis analysis) =>
        analysis.IsExporterPartitioned && analysis.Snapshot.IsBlind
            ? [new(Messages.MostClustersUnreachable, new RemediationStep(RemediationAction.ConnectExporter))]
            : [];

    /// <summary>Members that answer 403 are running.</summary>
    public static IEnumerable<Fault> FindRejectedSecret(ClusterAnalysis analysis) =>
        Names(analysis, member => member.Outcome == Outcome.Auth) is var rejecting
        && analysis.Holds(ConditionKind.ClusterBlind)
        && rejecting.Length * 2 > analysis.Snapshot.Members.Length
            ? [new(Messages.SecretRejected, new RemediationStep(RemediationAction.GiveSecret, rejecting))]
            : [];

    public static IEnumerable<Fault> FindUnresponsiveCluster(ClusterAnalysis analysis) =>
        analysis.Holds(ConditionKind.ClusterBlind) && !FindRejectedSecret(analysis).Any()
            ? [new(Messages.NoMemberAnswers, Revive(analysis, _ => true))]
            : [];

    public static IEnumerable<Fault> FindLostQuorum(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var up = snapshot.Members.Count(member => member.Up);
        var missing = Revive(analysis, member => !member.Up);
        if (snapshot.Members.Any(member => IsLate(analysis, member)))
        {
            return [];
        }
        if (IsAlone(analysis) && !IsElecting(analysis))
        {
            return [new(Messages.FindsNoMajority(snapshot.Members[0].Name), Rejoin(analysis))];
        }
        if (analysis.Holds(ConditionKind.QuorumLost) || (analysis.Holds(ConditionKind.NoLeader) && !CanElect(analysis)))
        {
            return
            [
                missing.IsEmpty
                    ? new(
                        Messages.ReadsReachNoQuorum,
                        new RemediationStep(RemediationAction.ConnectMember, Names(analysis))
                    )
                    : new(DescribeAnswering(up, snapshot.Members.Length), missing),
            ];
        }
        return analysis.Holds(ConditionKind.NoLeader) && !IsElecting(analysis)
            ?
            [
                new(
                    Messages.NoMemberLeads,
                    [new(RemediationAction.ConnectMember, Names(analysis, member => member.Up)), .. missing]
                ),
            ]
            : [];
    }

    public static IEnumerable<Fault> FindElection(ClusterAnalysis analysis) =>
        analysis.Holds(ConditionKind.NoLeader) && IsElecting(analysis)
            ?
            [
                new(
                    Messages.NoMemberLeads,
                    [RemediationStep.Wait(Messages.WaitForElection), .. IsAlone(analysis) ? Rejoin(analysis) : []]
                ),
            ]
            : [];

    /// <summary>Whether the only member that is known here has no leader: the others may be down, or cut off.</summary>
    private static bool IsAlone(ClusterAnalysis analysis) =>
        analysis.Snapshot.Settings.Sidecar && analysis.Holds(ConditionKind.NoLeader);

    private static ImmutableArray<RemediationStep> Rejoin(ClusterAnalysis analysis) =>
        [new(RemediationAction.StartMember), new(RemediationAction.ConnectMember, Names(analysis))];

    private static bool CanElect(ClusterAnalysis analysis) =>
        analysis.Snapshot.Members.Count(member => member.Up) * 2 > analysis.Snapshot.Members.Length;

    private static bool IsElecting(ClusterAnalysis analysis) =>
        CanElect(analysis)
        && analysis.Snapshot.At - analysis.GetBegin(ConditionKind.NoLeader) < ElectionLasts
        // A member that takes all disks for silent has been without a leader for minutes.
        && !(IsAlone(analysis) && analysis.WritesByMember[0]?.Obstacle == WriteObstacle.CutOff);

    private static Message DescribeAnswering(int up, int all) =>
        up == 0 ? Messages.NoMemberAnswers
        : all - up == 1 ? Messages.QuorumLostOne(all)
        : Messages.QuorumLost(all - up, all);

    /// <summary>While one of its polls times out, a slow member looks down, and a slow leader looks lost.</summary>
    public static IEnumerable<Fault> FindSlow(ClusterAnalysis analysis) =>
        analysis
            .Snapshot.Members.Where(member => member.IsSlow)
            .Select(member => new Fault(
                Messages.IsSlow(member.Name),
                new RemediationStep(RemediationAction.CheckLoad, member.Name)
            )
            {
                Members = [member.Name],
                CanCause = condition =>
                    condition.Subject.Member.Length > 0
                    || (condition.Kind == ConditionKind.NoLeader && member.NodeId == analysis.NamedLeader),
            });

    /// <summary>The remediation restarts such a member only if the others are a majority.</summary>
    public static IEnumerable<Fault> FindLate(ClusterAnalysis analysis) =>
        analysis
            .Snapshot.Members.Where(member => IsLate(analysis, member))
            .Select(member => new Fault(
                Messages.IsSlow(member.Name),
                CanElect(analysis)
                    ? Revive(analysis, other => other == member)
                    :
                    [
                        .. Revive(analysis, other => !other.Up && !IsLate(analysis, other)),
                        new(RemediationAction.CheckLoad, member.Name),
                    ]
            )
            {
                Members = [member.Name],
                CanCause = condition =>
                    condition.Kind == ConditionKind.NoLeader
                        ? member.NodeId == analysis.NamedLeader
                        : condition.Kind == ConditionKind.MemberDown
                            || analysis.Writes?.Obstacle is WriteObstacle.Hangs or WriteObstacle.Canary,
            });

    /// <summary>Whether all polls of a member time out although it takes part in raft, and it matters: it leads,
    /// completes the quorum, or blocks heartbeats.</summary>
    private static bool IsLate(ClusterAnalysis analysis, MemberRecord member) =>
        analysis.Snapshot is { LinearizableReadUp: true, IsBlind: false }
        && member.Unresponsiveness == Unresponsiveness.Hangs
        && !FindUnresponsive(analysis, Unresponsiveness.Hangs).Contains(member)
        && (
            member.NodeId == analysis.NamedLeader
            || !CanElect(analysis)
            || (
                analysis.Writes?.Obstacle == WriteObstacle.Hangs
                && !FindUnresponsive(analysis, Unresponsiveness.Hangs).Any()
            )
        );

    public static IEnumerable<Fault> FindHanging(ClusterAnalysis analysis) =>
        FindUnresponsive(analysis, Unresponsiveness.Hangs)
            .Select(member =>
                Of(analysis, member, Messages.Hangs(member.Name), Revive(analysis, other => other == member))
            );

    public static IEnumerable<Fault> FindUnreachable(ClusterAnalysis analysis, bool blocksHeartbeats) =>
        FindUnresponsive(analysis, Unresponsiveness.Unreachable)
            .Where(member =>
                UnresponsiveMembers.BlocksHeartbeats(analysis.Snapshot, member, Unresponsiveness.Unreachable)
                == blocksHeartbeats
            )
            .Where(member => blocksHeartbeats || !ClusterFacts.IsRetired(analysis.Snapshot, member))
            .Select(member =>
                Of(
                    analysis,
                    member,
                    Messages.MemberHostUnreachable(member.Name),
                    Revive(analysis, other => other == member)
                )
            );

    public static IEnumerable<Fault> FindPartitioned(ClusterAnalysis analysis) =>
        analysis
            .Snapshot.Members.Zip(analysis.WritesByMember)
            .Where(member =>
                member.Second?.Obstacle == WriteObstacle.CutOff || analysis.Partitioned.Contains(member.First.Name)
            )
            .Select(member => (member.First, member.First.Name))
            .Select(member =>
                Of(
                    analysis,
                    member.First,
                    Messages.Partitioned(member.Name),
                    // Without the others, stopping it would cost the quorum.
                    analysis is { Leader.Up: true, QuorumMargin: >= 0 }
                        ?
                        [
                            new(RemediationAction.StopMember, member.Name),
                            new(RemediationAction.ConnectMember, member.Name),
                            new(RemediationAction.StartMember, member.Name),
                        ]
                        : [new(RemediationAction.ConnectMember, member.Name)]
                )
            );

    public static IEnumerable<Fault> FindRemoved(ClusterAnalysis analysis) =>
        analysis
            .Snapshot.Members.Where(member => ClusterFacts.IsRemoved(analysis.Leader, member))
            .Select(member =>
                Of(
                    analysis,
                    member,
                    Messages.RemovedAndRuns(member.Name),
                    new RemediationStep(RemediationAction.StopMember, member.Name)
                )
            );

    public static IEnumerable<Fault> FindReadOnly(ClusterAnalysis analysis) =>
        Names(analysis, member => member is { Up: true, Reading.ReadOnly: true }) is { IsEmpty: false } members
            ?
            [
                new(
                    members.Length == 1
                        ? Messages.IsReadOnly(members[0])
                        : Messages.AreReadOnly(string.Join(", ", members)),
                    analysis
                        .Snapshot.Members.Zip(analysis.SafeToRestart)
                        .All(one => one.Second is true || !members.Contains(one.First.Name))
                        ? [new(RemediationAction.OpenMember, members)]
                        : [.. Revive(analysis, member => !member.Up), RemediationStep.Wait(Messages.WaitForSafeRestart)]
                )
                {
                    Members = members,
                },
            ]
            : [];

    public static IEnumerable<Fault> FindDown(ClusterAnalysis analysis) =>
        analysis
            .Snapshot.Members.Where(member => analysis.Holds(ConditionKind.MemberDown, new(Member: member.Name)))
            .Where(member => !IsLate(analysis, member))
            .Select(member =>
                Of(analysis, member, Messages.IsDown(member.Name), Revive(analysis, other => other == member))
            );

    private static Fault Of(
        ClusterAnalysis analysis,
        MemberRecord member,
        Message what,
        params ImmutableArray<RemediationStep> remedy
    ) =>
        new(what, remedy)
        {
            Members = [member.Name],
            CanCause = condition =>
                condition.Subject.Peer.Length == 0
                // One that never answered may be any peer that no other member is.
                || (
                    member.NodeId is { } id
                        ? condition.Subject.Peer == $"{id}"
                        : !analysis.Snapshot.Members.Any(other => condition.Subject.Peer == $"{other.NodeId}")
                ),
        };

    private static IEnumerable<MemberRecord> FindUnresponsive(ClusterAnalysis analysis, Unresponsiveness silence) =>
        analysis
            .Snapshot.Members.Zip(analysis.Unresponsive)
            .Where(one => one.Second == silence)
            .Select(one => one.First);

    private static ImmutableArray<string> Names(ClusterAnalysis analysis, Func<MemberRecord, bool>? isMeant = null) =>
        [.. analysis.Snapshot.Members.Where(isMeant ?? (_ => true)).Select(member => member.Name)];

    /// <summary>How members that do not answer come back: by what their silence shows.</summary>
    private static ImmutableArray<RemediationStep> Revive(ClusterAnalysis analysis, Func<MemberRecord, bool> isMeant)
    {
        var hanging = Names(analysis, member => isMeant(member) && member.Unresponsiveness == Unresponsiveness.Hangs);
        var dead = Names(
            analysis,
            member => IsNeeded(member) && member is { Unresponsiveness: null, Outcome: Outcome.Refused }
        );
        var gone = Names(
            analysis,
            member =>
                IsNeeded(member)
                && (member.Unresponsiveness == Unresponsiveness.Unreachable || member.Outcome == Outcome.Dns)
        );
        var needed = Names(analysis, IsNeeded);
        var others = needed.Except(hanging).Except(dead).Except(gone).ToImmutableArray();

        RemediationStep[] steps =
        [
            new(RemediationAction.StopMember, hanging),
            new(RemediationAction.StartMember, [.. dead, .. hanging.Intersect(needed)]),
            new(RemediationAction.PowerMember, gone),
            new(RemediationAction.ReachMember, others),
        ];
        return [.. steps.Where(step => !step.Targets.IsEmpty)];

        bool IsNeeded(MemberRecord member) => isMeant(member) && !ClusterFacts.IsRetired(analysis.Snapshot, member);
    }
}
