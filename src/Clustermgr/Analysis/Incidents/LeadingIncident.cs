using Clustermgr.Analysis.Conditions;
using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <summary>Adjusts the first incident, which is the title of the status page and of notifications: keeps the title
/// from flapping, and adds a second fault that a probe has confirmed.</summary>
internal static class LeadingIncident
{
    /// <summary>How long the previous title is kept before a less severe diagnosis replaces it.</summary>
    private static readonly TimeSpan FallsAfter = TimeSpan.FromSeconds(30);

    /// <summary>Keeps the previous title while the problem continues in a milder form. The remediation is always up to
    /// date.</summary>
    public static ImmutableArray<Incident> Hold(ConditionAnalysis analysis, ImmutableArray<Incident> found)
    {
        // A measured impact is never held: it would be an old number.
        if (analysis.Memory.Leading is not ({ FailedPercent: null } past, var confirmedAt))
        {
            return found;
        }

        // Among equally severe incidents, the title stays with the member that it names.
        found = [.. found.OrderBy(incident => (incident.Impact, BlamesAnotherMember(past, incident)))];
        if (found is [var worst, ..] && !IsWorse(past, worst))
        {
            return found;
        }

        var age = analysis.Snapshot.At - confirmedAt;
        var remaining = analysis.Holding.Where(past.Explains).ToList();
        if (found.FirstOrDefault(incident => remaining.Exists(incident.Explains.Invoke)) is { } successor)
        {
            var held = past with
            {
                Remediation = successor.Remediation,
                Explains = successor.Explains,
                IsCarriedOver = true,
            };
            return age < FallsAfter && !BlamesAnotherMember(past, successor)
                ? [held with { Never = successor.Never, Risk = successor.Risk }, .. found.Remove(successor)]
                : found;
        }

        // The cause is no longer found, but client requests still fail, or a member responds only now and then.
        var clientsFail = analysis.Clients.ForIncidents.Writes?.Obstacle is not null && remaining.Count > 0;
        var impactFalls = past.IsUrgent && found.All(incident => incident.Impact > past.Impact);
        var mayRelapse = analysis.Raft.Members.Any(member => member.Record.Latency.IsUnsteady);
        var waiting = past with
        {
            Remediation = [RemediationStep.Wait(Messages.WaitForClients)],
            Never = null,
            IsCarriedOver = true,
        };
        return
            (clientsFail && age < StorageCauses.ClientsRecoverWithin) || (impactFalls && mayRelapse && age < FallsAfter)
            ? [waiting, .. found]
            : found;
    }

    /// <summary>Adds the first other probe-confirmed fault to an urgent incident, because clients may keep failing
    /// until both are fixed.</summary>
    public static ImmutableArray<Incident> AddSecondFault(ImmutableArray<Incident> found)
    {
        if (
            found is not [{ IsUrgent: true, IsRecovery: false, Fault: { } fault } first, ..]
            || found.Skip(1).FirstOrDefault(other => other.IsProbed && other.Cause != first.Cause) is not { } second
        )
        {
            return found;
        }

        var steps = second
            .Remediation.TakeWhile(step => !QuorumAdvice.IsWait(step))
            .Where(step => !step.CanWait && !first.Remediation.Any(known => $"{known}" == $"{step}"));
        return found.SetItem(
            0,
            first with
            {
                Also = second.Fault,
                Remediation =
                [
                    .. first.Remediation.Where(step => !step.CanWait),
                    .. steps,
                    .. first.Remediation.Where(step => step.CanWait),
                ],
                Never =
                    IsAboutMembers(first) && !second.Remediation.Any(QuorumAdvice.IsWait)
                        ? Messages.NeverTouchOthers
                        : first.Never,
            }
        );
    }

    /// <summary>Saves the first incident for the next round, if it is urgent or concerns a member. The copy matches
    /// conditions by kind only, so that it does not keep the old analysis in memory.</summary>
    public static PastIncident? Remember(ConditionAnalysis analysis, ImmutableArray<Incident> incidents)
    {
        if (incidents is not [var first, ..] || !(first.IsUrgent || IsAboutMembers(first)))
        {
            return null;
        }
        if (first.IsCarriedOver)
        {
            return analysis.Memory.Leading;
        }

        return new(
            first with
            {
                Explains = CreateFilter(first.Cause),
                Narrow = static _ => null,
            },
            analysis.Snapshot.At
        );
    }

    private static Func<Condition, bool> CreateFilter(Cause cause) => condition => cause.Explains(condition.Kind);

    private static bool IsAboutMembers(Incident incident) => incident.Cause.Explains(ConditionKind.MemberDown);

    /// <summary>A new leader often misses a poll or two, and looks stuck, or like the loss of the quorum. Such a title
    /// must not outlast the pause, or the page about the faulty member would carry it.</summary>
    private static bool BlamesAnotherMember(Incident past, Incident current) =>
        IsAboutMembers(past)
        && IsAboutMembers(current)
        && current.Subjects is [var member]
        && (past.Subjects.IsEmpty ? past.Impact == current.Impact : !past.Subjects.Contains(member));

    /// <summary>If the impact is equal, the cause that is listed first in <see cref="Causes"/> counts as
    /// worse.</summary>
    private static bool IsWorse(Incident past, Incident current) =>
        past.Impact < current.Impact || (past.Impact == current.Impact && past.Cause.Rank < current.Cause.Rank);
}
