using System.Collections.Immutable;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Incidents;

/// <summary>One kind of evidence that clients fail right now, with the words that a cause supplies for it.</summary>
/// <param name="Needs">The conditions that show its end.</param>
internal sealed record ClientFailure(PageTrigger Trigger, bool IsMeasured, params ImmutableArray<ConditionKind> Needs)
{
    /// <summary>Whether the latest tries of a canary succeeded, but too few to prove the recovery.</summary>
    public bool IsEnding { get; private init; }

    /// <summary>Whether requests are known to have failed for ten minutes.</summary>
    public bool IsSustained { get; private init; }

    public Incident? Cause { get; private init; }

    public ImmutableArray<Sentence> Sentences { get; private init; } = [];

    public static List<ClientFailure> Find(ConditionAnalysis analysis, ImmutableArray<Incident> incidents) =>
        [
            .. from failure in new[] { FindInRequests(analysis), FindInCanary(analysis) ?? Infer(analysis) }
            where failure is not null
            select failure.Explain(analysis, incidents),
        ];

    /// <summary>The failure that follows from a lost quorum, or from dead proxies or access services.</summary>
    public static ClientFailure Assume(ConditionAnalysis analysis, ImmutableArray<Incident> incidents) =>
        new ClientFailure(PageTrigger.ClientsCannotWrite, false, ConditionKind.ClientsCannotWrite).Explain(
            analysis,
            incidents
        );

    private static ClientFailure? FindInRequests(ConditionAnalysis analysis)
    {
        var (writes, reads) = (analysis.Clients.Requests.Writes, analysis.Clients.Requests.Reads);
        var needs = writes.Fails ? ConditionKind.WriteRequestsFail : ConditionKind.ReadRequestsFail;
        return writes.IsCurrent || reads.IsCurrent
            ? new(PageTrigger.RequestsFail, true, needs) { IsSustained = writes.IsSustained || reads.IsSustained }
            : null;
    }

    private static ClientFailure? FindInCanary(ConditionAnalysis analysis)
    {
        var failing = analysis
            .Snapshot.CanaryTries.Where(tries => tries.Put.IsFailing is true || tries.Get.IsFailing is true)
            .ToList();
        return
            failing.Count > 0
            && analysis.Clients.Assumed is ({ Failing.IsEmpty: false }, _) or (_, { Failing.IsEmpty: false })
            ? new(
                PageTrigger.CanaryFails,
                failing.Exists(tries => !analysis.Clients.Requests.Dead.Contains(tries.Access)),
                ConditionKind.CanaryCannotWrite,
                ConditionKind.ClientsCannotWrite,
                ConditionKind.ClientsCannotRead
            )
            {
                IsEnding = failing.TrueForAll(tries => tries is { Put.Last.Error: "", Get.Last.Error: "" }),
            }
            : null;
    }

    private static ClientFailure? Infer(ConditionAnalysis analysis)
    {
        // A partitioned member accepts clients between two refreshes.
        var isPartitioned = !analysis.Raft.Partitioned.IsEmpty;
        var fails =
            (analysis.Holds(ConditionKind.ClientsCannotWrite) && analysis.Clients.Assumed.Writes?.IsLasting is true)
            || analysis.Holds(ConditionKind.ClientTurnedAway)
            || (
                isPartitioned
                && analysis.NoLongerKnown.Any(past => past.Condition.Kind == ConditionKind.ClientsCannotWrite)
            );
        var trigger = isPartitioned ? PageTrigger.MemberIsolated : PageTrigger.ClientsCannotWrite;
        return fails ? new(trigger, false, ConditionKind.ClientsCannotWrite) : null;
    }

    private ClientFailure Explain(ConditionAnalysis analysis, ImmutableArray<Incident> incidents)
    {
        var clients = analysis.Clients;
        var cause =
            incidents.FirstOrDefault(incident => incident.FailsClients)
            ?? incidents.FirstOrDefault(incident =>
                incident.IsUrgent
                && incident.CanExplain(ConditionKind.ClientsCannotWrite)
                && !(incident.IsLocal && clients.FailsElsewhere)
            );
        var writes =
            Trigger == PageTrigger.CanaryFails ? ConditionKind.CanaryCannotWrite : ConditionKind.ClientsCannotWrite;
        var shown = analysis.FindHolding(writes).Concat(analysis.FindHolding(ConditionKind.ClientsCannotRead));
        var details = shown.FirstOrDefault()?.Sentences ?? [];
        return this with
        {
            Cause = cause,
            Sentences = cause?.Fault is null
                ? [$"{IncidentFinder.DescribeImpact(clients.Writes, clients.Reads).ImpactText}", .. details]
                : details,
        };
    }
}
