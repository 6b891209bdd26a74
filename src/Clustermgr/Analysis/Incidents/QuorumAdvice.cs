using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <summary>A blobnode, proxy, scheduler or access service exits if it starts without a quorum.</summary>
internal static class QuorumAdvice
{
    private static readonly RemediationStep WaitForQuorum = RemediationStep.Wait(Messages.WaitForQuorum);

    /// <summary>While the quorum is lost, inserts a wait before the first step that starts such a process.</summary>
    public static IEnumerable<Incident> Apply(List<Incident> found)
    {
        var isLost = found.Exists(incident => incident.Cause == "quorum_lost");
        return found.Select(incident =>
            isLost && incident.Remediation.Any(NeedsQuorum)
                ? incident with
                {
                    Remediation = incident.Remediation.Insert(
                        incident.Remediation.TakeWhile(step => !NeedsQuorum(step)).Count(),
                        WaitForQuorum
                    ),
                }
                : incident
        );
    }

    public static bool IsWait(RemediationStep step) => step == WaitForQuorum;

    private static bool NeedsQuorum(RemediationStep step) =>
        step.Action
            is RemediationAction.StartBlobnodes
                or RemediationAction.RestartBlobnode
                or RemediationAction.MountDisks
                or RemediationAction.StartProxy
                or RemediationAction.RestartProxy
                or RemediationAction.StartScheduler
                or RemediationAction.RestartScheduler
                or RemediationAction.RestartAccess;
}
