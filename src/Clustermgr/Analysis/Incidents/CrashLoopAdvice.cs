using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <summary>Starting a process does not help if it comes back by itself, and goes down again.</summary>
internal static class CrashLoopAdvice
{
    /// <param name="failsClients">If true, the second outage is enough: its page may be the only notification.
    /// Members are the exception, because each loss of the quorum pages.</param>
    public static Fault Apply(ConditionAnalysis analysis, CauseRow cause, Fault fault, bool failsClients)
    {
        // A hung member must still be stopped, and then started.
        var stopped = fault
            .Remediation.Where(step => step.Action == RemediationAction.StopMember)
            .SelectMany(step => step.Targets);
        var started = fault.Remediation.Where(Starts).SelectMany(step => step.Targets).Except(stopped).ToHashSet();
        var looping = analysis
            .Outages.Values.Where(series => series.ReturnsByItself(analysis.Snapshot.At))
            .Where(series => series.IsLoop || (failsClients && series.Process.Service != ProcessKey.Member))
            .Select(series => series.Process)
            .Where(process => started.Contains(process.Name))
            .OrderBy(process => process.Name, StringComparer.Ordinal)
            .ToList();
        if (looping is not [var first, .. var others])
        {
            return fault;
        }

        ImmutableArray<string> names = [.. looping.Select(process => process.Name)];
        var what = Messages.KeepsFailing($"{first.Service} {first.Name}");
        return fault with
        {
            What =
                !cause.IsProbed || started.Count > names.Length ? fault.What
                : others.Count == 0 ? what
                : Messages.AndOthers(what, others.Count),
            Remediation =
            [
                new(RemediationAction.CheckLog, names) { KeepsFailing = true },
                .. fault.Remediation.SelectMany(step => Without(step, names)),
            ],
        };
    }

    private static IEnumerable<RemediationStep> Without(RemediationStep step, ImmutableArray<string> names) =>
        !Starts(step) ? [step]
        : step.Targets.RemoveRange(names) is [_, ..] left ? [step with { Targets = left }]
        : [];

    private static bool Starts(RemediationStep step) =>
        step.Action
            is RemediationAction.StartMember
                or RemediationAction.StartBlobnodes
                or RemediationAction.StartProxy
                or RemediationAction.StartScheduler
                or RemediationAction.RestartAccess;
}
