namespace Clustermgr.Analysis.Incidents;

/// <summary>What else is broken between clients and disks: the access service, Kafka, space.</summary>
internal static class StorageCauses
{
    /// <summary>Clients take up to this long to use a process again that has returned.</summary>
    public static readonly TimeSpan ClientsRecoverWithin = TimeSpan.FromMinutes(1);

    public static IEnumerable<Fault> FindKafkaAway(ConditionAnalysis analysis) =>
        analysis.Holds(ConditionKind.DeletionsFail)
            ? [new(Messages.KafkaUnreachable, new RemediationStep(RemediationAction.StartKafka))]
            : [];

    public static IEnumerable<Fault> FindFullDisks(ConditionAnalysis analysis) =>
        analysis.Writes is { Obstacle: WriteObstacle.Space } or { Obstacle: WriteObstacle.Hosts, Where.IsEmpty: true }
            ? [new(analysis.Writes.Reason, new RemediationStep(RemediationAction.FreeSpace))]
            : [];

    /// <summary>The access service itself refuses connections, or hangs.</summary>
    public static IEnumerable<Fault> FindUnresponsiveAccess(ConditionAnalysis analysis) =>
        analysis
            .Snapshot.Canaries.Where(canary => canary.IsUnresponsive)
            .Select(canary => canary.Access)
            .ToImmutableArray()
            is [var first, ..] dead
            ? [new(Messages.AccessNotResponding(first), new RemediationStep(RemediationAction.RestartAccess, dead))]
            : [];

    /// <summary>Nothing that is known explains why writes or reads through it fail. Not right after a process has
    /// returned: clients take a while to use it again.</summary>
    public static IEnumerable<Fault> FindUnexplained(ConditionAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var isRecovering =
            analysis.AreHeartbeatsDistorted(snapshot.At)
            || snapshot.Canaries.Any(canary => snapshot.At - canary.UnresponsiveAt < ClientsRecoverWithin)
            || snapshot.Hosts.All.Any(host =>
                host.Probes.Verdict == ProbeOutcome.Answers && snapshot.At - host.Probes.Since < ClientsRecoverWithin
            );
        return !isRecovering && GetFailing(analysis) is [_, ..] failing
            ? [new(Messages.NoCauseFound, new RemediationStep(RemediationAction.FindCause, failing))]
            : [];
    }

    /// <summary>Not those that work again, and count as failing until they have worked several times.</summary>
    private static ImmutableArray<string> GetFailing(ConditionAnalysis analysis)
    {
        var isUnexplained = analysis.Writes?.Obstacle == WriteObstacle.Canary;
        return
        [
            .. analysis
                .Snapshot.CanaryTries.Where(canary =>
                    ((isUnexplained && canary.Put.IsFailing is true) || canary.Get.IsFailing is true)
                    && canary is not { Put.Last.Error: "", Get.Last.Error: "" }
                )
                .Select(canary => canary.Access)
                .Distinct(StringComparer.Ordinal),
        ];
    }
}
