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
        var (dead, stranded) = (
            analysis.Clients.Requests.Dead.ToList(),
            analysis.Clients.StrandedAccess.Select(access => access.Name).ToList()
        );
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

    /// <summary>Reports failing requests that have no known cause. A canary is not believed right after a process has
    /// recovered, because clients take a while to use the process again.</summary>
    public static IEnumerable<Fault> FindUnexplained(ConditionAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        if (
            analysis.Clients.Writes is { IsUnexplained: true }
            && CauseSearch.FindRefusingBlobnodes(analysis) is { } all
        )
        {
            return [all];
        }
        var isRecovering =
            analysis.Raft.AreHeartbeatsUnreliable(snapshot.At)
            || snapshot.Canaries.Any(canary => snapshot.At - canary.UnresponsiveAt < ClientsRecoverWithin)
            || snapshot.Hosts.All.Any(host =>
                host.Probes.Verdict == ProbeOutcome.Answers && snapshot.At - host.Probes.Since < ClientsRecoverWithin
            );
        var requests = analysis.Clients.Requests;
        ImmutableArray<string> failing =
        [
            .. (isRecovering ? [] : GetFailing(analysis)).Union(
                from access in requests.Counted
                let own = requests.GetVerdicts(access)
                where !analysis.Raft.AreHeartbeatsUnreliable(snapshot.At)
                where
                    (own.Writes.FailsNow && (own.Writes.Fails || requests.Writes.Fails))
                    || (own.Reads.FailsNow && (own.Reads.Fails || requests.Reads.Fails))
                select access.Name
            ),
        ];
        return failing.IsEmpty ? [] : [new(Messages.NoCauseFound, CauseSearch.CreateStep(analysis, failing))];
    }

    /// <summary>Clients write to the volumes that the proxies hold, so a lack of volumes is a cause only once writes
    /// fail.</summary>
    public static IEnumerable<Fault> FindNoVolumes(ConditionAnalysis analysis) =>
        analysis.Holds(ConditionKind.NoAllocatableVolumes) && analysis.Clients.Writes is { IsUnexplained: true }
            ? FindUnexplained(analysis).Select(fault => fault with { What = Messages.NoVolumeAllocatable })
            : [];

    /// <summary>The access services whose canaries fail. Omits canaries whose last attempt succeeded, although they
    /// still count as failing until they have succeeded several times.</summary>
    private static ImmutableArray<string> GetFailing(ConditionAnalysis analysis)
    {
        var isUnexplained = analysis.Clients.Writes is { IsUnexplained: true };
        return
        [
            .. analysis
                .Snapshot.CanaryTries.Where(canary =>
                    ((isUnexplained && canary.Put.IsFailing is true) || canary.Get.IsFailing is true)
                    && canary is not { Put.Last.Error: "", Get.Last.Error: "" }
                )
                .Select(canary => canary.Access),
        ];
    }
}
