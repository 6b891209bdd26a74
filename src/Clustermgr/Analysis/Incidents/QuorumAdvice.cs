using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <summary>A blobnode, proxy, scheduler or access service exits if it starts without a quorum.</summary>
internal static class QuorumAdvice
{
    private static readonly RemediationStep WaitForQuorum = RemediationStep.Wait(Messages.WaitForQuorum);

    /// <summary>While the quorum is lost, each incident that starts such a process says to wait first.</summary>
    public static IEnumerable<Incident> Apply(List<Incident> found)
    {
        var isLost = found.Exists(incident => incident.Cause == "quorum_lost");
        return found.Select(incident =>
            isLost && incident.Remediation.Any(NeedsQuorum)
                ? incident with
                {
                    Remediation = [WaitForQuorum, .. incident.Remediation],
                }
                : incident
        );
    }

    public static bool Waits(Incident incident) => incident.Remediation.Contains(WaitForQuorum);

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
