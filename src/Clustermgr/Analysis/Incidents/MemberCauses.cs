using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Incidents;

/// <summary>Finds the faults of members and of the quorum, with their remediation.</summary>
internal static class MemberCauses
{
    /// <summary>The duration of a normal election, including the time until the new leader responds.</summary>
    private static readonly TimeSpan ElectionLasts = TimeSpan.FromSeconds(40);

    public static IEnumerable<Fault> FindPartitionedExporter(ConditionAnalysis analysis) =>
        analysis is { Memory.IsExporterPartitioned: true, Snapshot.AreAllMembersDown: true }
            ? [new(Messages.MostClustersUnreachable, new RemediationStep(RemediationAction.ConnectExporter))]
            : [];

    /// <summary>The cluster is running and the exporter's secret is wrong if most members respond with 403, or if the
    /// leader does while quorum reads succeed.</summary>
    public static IEnumerable<Fault> FindRejectedSecret(ConditionAnalysis analysis)
    {
        var rejecting = Names(analysis.Raft.Members.Where(member => member.Record.Outcome == Outcome.Auth));
        var isBlind = analysis.Holds(ConditionKind.ClusterBlind) && rejecting.Length * 2 > analysis.Raft.Members.Length;
        return isBlind || DoesLeaderRejectSecret(analysis)
            ? [new(Messages.SecretRejected, new RemediationStep(RemediationAction.GiveSecret, rejecting))]
            : [];
    }

    public static IEnumerable<Fault> FindUnresponsiveCluster(ConditionAnalysis analysis) =>
        analysis.Holds(ConditionKind.ClusterBlind)
        && !FindRejectedSecret(analysis).Any()
        && !SetupCauses.Find(analysis).Any()
            ?
            [
                new(
                    analysis.Snapshot.Members.All(member => member.Outcome == Outcome.Tls)
                        ? Messages.CertificatesFail
                        : Messages.NoMemberAnswers,
                    Revive(analysis.Raft.Members)
                )
                {
                    // A blobnode that refuses connections or is hung is a separate fault.
                    CanCause = condition =>
                        analysis.Services.Hosts.Find(condition.Subject.Host)?.Liveness
                            is not (Liveness.Down or Liveness.Hung),
                },
            ]
            : [];

    public static IEnumerable<Fault> FindLostQuorum(ConditionAnalysis analysis)
    {
        if (DoesLeaderRejectSecret(analysis) || analysis.Raft.Members.Any(member => IsStuck(analysis, member)))
        {
            return [];
        }

        if (IsAlone(analysis) && !IsElecting(analysis))
        {
            return [new(Messages.FindsNoMajority(analysis.Raft.Members[0].Name), Rejoin(analysis.Raft))];
        }

        var missing = Revive(GetDown(analysis.Raft));
        var connect = new RemediationStep(
            RemediationAction.ConnectMember,
            Names(analysis.Raft.Members.Where(member => member.Record.Up))
        );
        if (
            analysis.Holds(ConditionKind.QuorumLost)
            || (analysis.Holds(ConditionKind.NoLeader) && !MayHaveMajority(analysis.Raft))
        )
        {
            return
            [
                missing.IsEmpty ? new(Messages.ReadsReachNoQuorum, connect) : new(DescribeLoss(analysis.Raft), missing),
            ];
        }

        return analysis.Holds(ConditionKind.NoLeader) && !IsElecting(analysis)
            ? [new(Messages.NoMemberLeads, [connect, .. missing])]
            : [];
    }

    public static IEnumerable<Fault> FindElection(ConditionAnalysis analysis) =>
        analysis.Holds(ConditionKind.NoLeader) && IsElecting(analysis) && !DoesLeaderRejectSecret(analysis)
            ?
            [
                new(
                    Messages.NoMemberLeads,
                    [RemediationStep.Wait(Messages.WaitForElection), .. IsAlone(analysis) ? Rejoin(analysis.Raft) : []]
                ),
            ]
            : [];

    /// <summary>When a poll times out, a slow member appears down, and a slow leader appears lost.</summary>
    public static IEnumerable<Fault> FindSlow(ConditionAnalysis analysis) =>
        from member in analysis.Raft.Members
        where member.IsSlow
        select new Fault(Messages.IsSlow(member.Name), new RemediationStep(RemediationAction.CheckLoad, member.Name))
        {
            Members = [member.Name],
            CanCause = condition =>
                condition.Subject.Member.Length > 0
                || (condition.Kind == ConditionKind.NoLeader && Leads(analysis.Raft, member)),
        };

    /// <summary>The remediation restarts a stuck member only if the other members form a majority.</summary>
    public static IEnumerable<Fault> FindStuck(ConditionAnalysis analysis) =>
        from member in analysis.Raft.Members
        where IsStuck(analysis, member)
        select new Fault(
            Messages.IsStuck(member.Name),
            CanElect(analysis.Raft)
                ? Revive([member])
                :
                [
                    .. Revive(GetDown(analysis.Raft).Where(other => !IsStuck(analysis, other))),
                    .. ConnectLeaderless(analysis.Raft),
                    new(RemediationAction.CheckLoad, member.Name),
                ]
        )
        {
            Members = [member.Name],
            CanCause = condition =>
                condition.Kind == ConditionKind.NoLeader
                    ? Leads(analysis.Raft, member)
                    : condition.Kind == ConditionKind.MemberDown
                        || analysis.Clients.ForAlerts.Writes
                            is { Obstacle: WriteObstacle.Hangs }
                                or { IsUnexplained: true },
        };

    public static IEnumerable<Fault> FindHung(ConditionAnalysis analysis) =>
        from member in analysis.Raft.Members
        where member.IsHung
        select Of(analysis.Raft, member, Messages.Hangs(member.Name), Revive([member]));

    public static IEnumerable<Fault> FindUnreachable(ConditionAnalysis analysis, bool blocksHeartbeats) =>
        from member in analysis.Raft.Members
        where
            member.IsHostDown && member.BlocksHeartbeats == blocksHeartbeats && (blocksHeartbeats || !member.IsRetired)
        let what = member.MayBeHung
            ? Messages.HungOrUnreachable(member.Name)
            : Messages.MemberHostUnreachable(member.Name)
        select Of(analysis.Raft, member, what, Revive([member])) with
        {
            // Blobnodes that wait for a hung member do not recover by themselves.
            Never = member.MayBeHung ? Messages.NeverTouchHealthyBlobnodes : null,
        };

    /// <summary>The remediation stops a partitioned member only if the others keep the quorum without it.</summary>
    public static IEnumerable<Fault> FindPartitioned(ConditionAnalysis analysis) =>
        from pair in analysis.Raft.Members.Zip(analysis.Clients.WritesByMember)
        where pair.First.Raft == RaftStanding.Partitioned || pair.Second?.Obstacle == WriteObstacle.CutOff
        let name = pair.First.Name
        select Of(
            analysis.Raft,
            pair.First,
            Messages.Partitioned(name),
            analysis is { Raft.Leader.Up: true, Raft.QuorumMargin: >= 0 }
                ?
                [
                    new(RemediationAction.StopMember, name),
                    new(RemediationAction.ConnectMember, name),
                    new(RemediationAction.StartMember, name),
                ]
                : [new(RemediationAction.ConnectMember, name)]
        );

    public static IEnumerable<Fault> FindRemoved(ConditionAnalysis analysis) =>
        from member in analysis.Raft.Members
        where member.Raft == RaftStanding.Removed
        select Of(
            analysis.Raft,
            member,
            Messages.RemovedAndRuns(member.Name),
            [new(RemediationAction.StopMember, member.Name)]
        );

    public static IEnumerable<Fault> FindReadOnly(ConditionAnalysis analysis)
    {
        var names = Names(analysis.Raft.Members.Where(member => member.Record is { Up: true, Reading.ReadOnly: true }));
        if (names.IsEmpty)
        {
            return [];
        }

        var isSafe = analysis
            .Raft.Members.Zip(analysis.Raft.SafeToRestart)
            .All(pair => pair.Second is true || !names.Contains(pair.First.Name));
        return
        [
            new(
                names is [var only] ? Messages.IsReadOnly(only) : Messages.AreReadOnly(string.Join(", ", names)),
                isSafe
                    ?
                    [
                        new(RemediationAction.OpenMember, names)
                        {
                            IsClusterWide = names.Length == analysis.Raft.MembersUp,
                        },
                    ]
                    : [.. Revive(GetDown(analysis.Raft)), RemediationStep.Wait(Messages.WaitForSafeRestart)]
            )
            {
                Members = names,
            },
        ];
    }

    /// <summary>A restart makes a member count the disks at once. Only one member is restarted at a time, and never the
    /// leader, whose restart would stop all changes until the next election.</summary>
    public static IEnumerable<Fault> FindUncounted(ConditionAnalysis analysis)
    {
        ImmutableArray<string> names =
        [
            .. analysis.FindHolding(ConditionKind.MemberUncounted).Select(found => found.Subject.Member),
        ];
        if (names.IsEmpty)
        {
            return [];
        }

        var ready =
            from peer in analysis.Raft.Peers
            where peer is { IsLeader: false, IsHealthy: true, IneligibleReason: null, Member: not null }
            where names.Contains(peer.Member!.Name)
            where analysis.Raft.SafeToRestart[analysis.Snapshot.Members.IndexOf(peer.Member!)] is true
            select peer.Member!.Name;
        return
        [
            new(
                Messages.ReportsNoSpace(string.Join(", ", names)),
                ready.FirstOrDefault() is { } name
                    ? [new(RemediationAction.StopMember, name), new(RemediationAction.StartMember, name)]
                    : [RemediationStep.Wait(Messages.WaitForFirstCount)]
            )
            {
                Members = names,
                CanCause = condition =>
                    condition.Kind == ConditionKind.MemberUncounted
                    || analysis.Clients.ForAlerts.Writes?.Obstacle == WriteObstacle.Uncounted,
            },
        ];
    }

    public static IEnumerable<Fault> FindDown(ConditionAnalysis analysis) =>
        from member in analysis.Raft.Members
        where analysis.Holds(ConditionKind.MemberDown, new(Member: member.Name)) && !IsStuck(analysis, member)
        let what = member.Record.Outcome switch
        {
            Outcome.Timeout => Messages.IsNotResponding(member.Name),
            Outcome.Tls => Messages.CertificateFails(member.Name),
            _ => Messages.IsDown(member.Name),
        }
        select Of(analysis.Raft, member, what, Revive([member]));

    /// <summary>Whether this is a sidecar that sees only its own member, and that member has no leader.</summary>
    private static bool IsAlone(ConditionAnalysis analysis) =>
        analysis.Snapshot.Settings.Role is LoneSidecar && analysis.Holds(ConditionKind.NoLeader);

    /// <summary>A member that responds but has lost the leader may be partitioned, and does not count.</summary>
    private static bool CanElect(MemberAnalysis analysis) =>
        analysis.Members.Count(member => member.Raft == RaftStanding.Working) * 2 > analysis.Members.Length;

    private static ImmutableArray<RemediationStep> ConnectLeaderless(MemberAnalysis analysis) =>
        Names(analysis.Members.Where(member => member.Raft is RaftStanding.Leaderless or RaftStanding.Partitioned))
            is [_, ..] names
            ? [new(RemediationAction.ConnectMember, names)]
            : [];

    /// <summary>Counts a member that has only just timed out as present: a new leader pauses like that.</summary>
    private static bool MayHaveMajority(MemberAnalysis analysis) =>
        analysis.Snapshot.Members.Count(member =>
            member.Up
            || (
                member is { Outcome: Outcome.Timeout, NodeId: not null }
                && analysis.Snapshot.At - member.Since < QuorumConditions.NewLeaderRespondsWithin
            )
        ) * 2
        > analysis.Members.Length;

    private static bool Leads(MemberAnalysis analysis, MemberHealth member) =>
        member.Record.NodeId == analysis.ReportedLeader;

    /// <summary>A member that has rejected the secret since the start has no known node id, and may be the
    /// leader.</summary>
    private static bool DoesLeaderRejectSecret(ConditionAnalysis analysis) =>
        analysis.Holds(ConditionKind.NoLeader)
        && analysis.Snapshot.LinearizableReadUp is true
        && analysis.Raft.ReportedLeader is { } id and not 0
        && (
            Leadership.FindMember(analysis.Snapshot, id) is { } leader
                ? leader.Outcome == Outcome.Auth
                : analysis.Snapshot.Members.Any(member => member is { NodeId: null, Outcome: Outcome.Auth })
        );

    private static bool IsElecting(ConditionAnalysis analysis) =>
        MayHaveMajority(analysis.Raft)
        && analysis.Snapshot.At - analysis.GetBegin(ConditionKind.NoLeader) < ElectionLasts
        // If the member considers all disks expired, it has had no leader for minutes: too long for an election.
        && !(IsAlone(analysis) && analysis.Clients.WritesByMember[0]?.Obstacle == WriteObstacle.CutOff);

    /// <summary>A member that times out but still votes is reported as stuck only if it leads, is needed for the
    /// quorum, or blocks heartbeats. Otherwise it is only not responding.</summary>
    private static bool IsStuck(ConditionAnalysis analysis, MemberHealth member) =>
        member.Raft == RaftStanding.Stuck
        // A leader that has just been elected pauses like this.
        && !(IsElecting(analysis) && analysis.Snapshot.At - analysis.Snapshot.HighestTermSeen?.Since < ElectionLasts)
        && (
            Leads(analysis.Raft, member)
            || !CanElect(analysis.Raft)
            || (
                analysis.Clients.ForAlerts.Writes?.Obstacle == WriteObstacle.Hangs
                && !analysis.Raft.Members.Any(other => other.IsHung)
            )
        );

    private static Message DescribeLoss(MemberAnalysis analysis) =>
        (analysis.Members.Length - analysis.MembersUp) switch
        {
            _ when analysis.MembersUp == 0 => Messages.NoMemberAnswers,
            1 => Messages.QuorumLostOne(analysis.Members.Length),
            var down => Messages.QuorumLost(down, analysis.Members.Length),
        };

    private static Fault Of(
        MemberAnalysis analysis,
        MemberHealth member,
        Message what,
        ImmutableArray<RemediationStep> remediation
    ) =>
        new(what, remediation)
        {
            Members = [member.Name],
            // If the member's node id is unknown, it may be any peer whose id no other member has.
            CanCause = condition =>
                condition.Subject.Peer.Length == 0
                || (
                    member.Record.NodeId is { } id
                        ? condition.Subject.Peer == $"{id}"
                        : !analysis.Snapshot.Members.Any(other => condition.Subject.Peer == $"{other.NodeId}")
                ),
        };

    private static IEnumerable<MemberHealth> GetDown(MemberAnalysis analysis) =>
        analysis.Members.Where(member => !member.Record.Up);

    private static ImmutableArray<string> Names(IEnumerable<MemberHealth> members) =>
        [.. members.Select(member => member.Name)];

    private static ImmutableArray<RemediationStep> Rejoin(MemberAnalysis analysis) =>
        [new(RemediationAction.StartMember), new(RemediationAction.ConnectMember, Names(analysis.Members))];

    /// <summary>The steps that bring back unresponsive members. A retired member is never started again.</summary>
    private static ImmutableArray<RemediationStep> Revive(IEnumerable<MemberHealth> members)
    {
        var needed = members
            .Where(member => !member.IsRetired)
            .ToLookup(member => member.Record.Outcome == Outcome.Dns ? HttpState.Unreachable : member.Http);
        RemediationStep[] steps =
        [
            new(RemediationAction.StopMember, Names(members.Where(member => member.Http == HttpState.Hung))),
            new(RemediationAction.StartMember, Names([.. needed[HttpState.Refused], .. needed[HttpState.Hung]])),
            new(RemediationAction.PowerMember, Names(needed[HttpState.Unreachable]))
            {
                MayBeHung = needed[HttpState.Unreachable].Any(member => member.MayBeHung),
            },
            .. needed[HttpState.Failing]
                .GroupBy(member => member.Record.Outcome == Outcome.Tls ? member.Record.Detail : null)
                .Select(same => new RemediationStep(RemediationAction.ReachMember, Names(same))
                {
                    TlsFailure = same.Key,
                }),
        ];
        return [.. steps.Where(step => !step.Targets.IsEmpty)];
    }
}
