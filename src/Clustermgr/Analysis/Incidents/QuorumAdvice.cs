using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <summary>A blobnode, proxy, scheduler or access service exits if it starts without a quorum.</summary>
internal static class QuorumAdvice
{
    private static readonly RemediationStep WaitForQuorum = RemediationStep.Wait(Messages.WaitForQuorum);

    /// <summary>While the quorum may be lost, inserts a wait before the first step that starts a process.</summary>
    public static IEnumerable<Incident> Apply(List<Incident> found) =>
        found.Exists(incident => incident.MayLackQuorum) ? found.Select(AddWait) : found;

    public static bool IsWait(RemediationStep step) => step == WaitForQuorum;

    /// <summary>The page of one host or service has the narrowed incident.</summary>
    private static Incident AddWait(Incident incident) =>
        incident.Remediation.Any(NeedsQuorum)
            ? incident with
            {
                Remediation = incident.Remediation.Insert(
                    incident.Remediation.TakeWhile(step => !NeedsQuorum(step)).Count(),
                    WaitForQuorum
                ),
                Narrow = subject => incident.Narrow(subject) is { } own ? AddWait(own) : null,
            }
            : incident;

    private static bool NeedsQuorum(RemediationStep step) =>
        step.Action
            is RemediationAction.StartBlobnodes
                or RemediationAction.RestartBlobnode
                or RemediationAction.MountDisks
                or RemediationAction.UnloadDisk
                or RemediationAction.StartProxy
                or RemediationAction.RestartProxy
                or RemediationAction.StartScheduler
                or RemediationAction.RestartScheduler
                or RemediationAction.RestartAccess;
}
