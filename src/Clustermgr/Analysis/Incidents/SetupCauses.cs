using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Members;
using Clustermgr.Client;
using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <summary>Mistakes in the list of members, which say nothing about the cluster.</summary>
internal static class SetupCauses
{
    public static IEnumerable<Fault> Find(ConditionAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        if (
            snapshot.Members is [var first, ..]
            && snapshot.Members.All(member =>
                member is { NodeId: null, AddressHint: AddressHint.OtherService or AddressHint.LoadBalancer }
            )
        )
        {
            return
            [
                new(
                    first.AddressHint == AddressHint.LoadBalancer
                        ? Messages.IsLoadBalancer(first.Address)
                        : Messages.IsWrongPort(first.Address),
                    new RemediationStep(RemediationAction.ListMembers)
                ),
            ];
        }
        if (UnlistedMembers.MayHaveQuorum(snapshot))
        {
            return
            [
                new(
                    snapshot.AreAllMembersDown ? Messages.ListedMembersDown : Messages.MembersUnlisted,
                    new RemediationStep(RemediationAction.ListMembers, UnlistedMembers.Find(snapshot))
                ),
            ];
        }
        return analysis.Holds(ConditionKind.LeaderNotListed)
            ?
            [
                new(
                    Messages.MembersUnlisted,
                    new RemediationStep(RemediationAction.ListMembers, [analysis.Raft.FindUnlistedLeader()!])
                )
                {
                    CanCause = condition => condition.Kind != ConditionKind.MemberDown,
                },
            ]
            : [];
    }
}
