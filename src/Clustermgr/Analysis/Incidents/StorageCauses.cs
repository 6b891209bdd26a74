using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Formatting;
using Clustermgr.Sources.Hosts;

namespace Clustermgr.Analysis.Incidents;

internal static class StorageCauses
{
    /// <summary>Clients take up to this long to resume using a process that has recovered.</summary>
    public static readonly TimeSpan ClientsRecoverWithin = TimeSpan.FromMinutes(1);

    public static IEnumerable<Fault> FindKafkaAway(ConditionAnalysis analysis) =>
        analysis.Holds(ConditionKind.DeletionsFail)
            ? [new(Messages.KafkaUnreachable, new RemediationStep(RemediationAction.StartKafka))]
            : [];

    public static IEnumerable<Fault> FindFullDisks(ConditionAnalysis analysis) =>
        analysis.Clients.Writes
            is { Obstacle: WriteObstacle.Space }
                or { Obstacle: WriteObstacle.Hosts, Where.IsEmpty: true }
            ? [new(analysis.Clients.Writes.Reason, new RemediationStep(RemediationAction.FreeSpace))]
            : [];

    public static IEnumerable<Fault> FindUnresponsiveAccess(ConditionAnalysis analysis)
    {
        var (dead, stranded) = (analysis.Clients.DeadAccess.ToList(), analysis.Clients.StrandedAccess.ToList());
        return dead.Count + stranded.Count == 0 ? [] : [Create(dead, stranded)];

        static Fault Create(List<string> dead, List<string> stranded) =>
            new(
                dead is [var first, ..] ? Messages.AccessNotResponding(first) : Messages.AccessFailsAlone(stranded[0]),
                [
                    .. new RemediationStep[]
                    {
                        new(RemediationAction.RestartAccess, [.. dead]),
                        new(RemediationAction.ConnectAccess, [.. stranded]),
                    }.Where(step => !step.Targets.IsEmpty),
                ]
            )
            {
                Narrow = subject =>
                    dead.Contains(subject.Host) ? Create([subject.Host], [])
                    : stranded.Contains(subject.Host) ? Create([], [subject.Host])
                    : null,
            };
    }

    /// <summary>Reports canary failures that have no known cause. Suppressed right after a process has recovered,
    /// because clients take a while to use it again.</summary>
    public static IEnumerable<Fault> FindUnexplained(ConditionAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var isRecovering =
            analysis.Raft.AreHeartbeatsUnreliable(snapshot.At)
            || snapshot.Canaries.Any(canary => snapshot.At - canary.UnresponsiveAt < ClientsRecoverWithin)
            || snapshot.Hosts.All.Any(host =>
                host.Probes.Verdict == ProbeOutcome.Answers && snapshot.At - host.Probes.Since < ClientsRecoverWithin
            );
        return !isRecovering && GetFailing(analysis) is [_, ..] failing
            ? [new(Messages.NoCauseFound, new RemediationStep(RemediationAction.FindCause, failing))]
            : [];
    }

    /// <summary>The access services whose canaries fail. Omits canaries whose last attempt succeeded, although they
    /// still count as failing until they have succeeded several times.</summary>
    private static ImmutableArray<string> GetFailing(ConditionAnalysis analysis)
    {
        var isUnexplained = analysis.Clients.Writes?.Obstacle == WriteObstacle.Canary;
        return
        [
            .. analysis
                .Snapshot.CanaryTries.Where(canary =>
                    ((isUnexplained && canary.Put.IsFailing is true) || canary.Get.IsFailing is true)
                    && canary is not { Put.Last.Error: "", Get.Last.Error: "" }
                )
                .Select(canary => canary.Access)
                .Union(analysis.Clients.Requests.Faulty.Select(access => access.Name), StringComparer.Ordinal),
        ];
    }
}
