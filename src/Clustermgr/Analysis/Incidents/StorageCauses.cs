using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources.Hosts;

namespace Clustermgr.Analysis.Incidents;

/// <summary>Finds why clients fail while members and hosts work: space, volumes, Kafka or an access service.</summary>
internal static class StorageCauses
{
    /// <summary>Clients take up to this long to resume using a process that has recovered.</summary>
    public static readonly TimeSpan ClientsRecoverWithin = TimeSpan.FromMinutes(1);

    /// <summary>A volume cannot be allocated while its units are compacted, even on a healthy cluster.</summary>
    private static readonly TimeSpan CompactionEndsWithin = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan VolumesReturnWithin = TimeSpan.FromMinutes(2);

    public static IEnumerable<Fault> FindKafkaAway(ConditionAnalysis analysis) =>
        analysis.Holds(ConditionKind.DeletionsFail)
            ?
            [
                new(
                    Messages.KafkaUnreachable,
                    new RemediationStep(RemediationAction.StartKafka)
                    {
                        MayBeHung = analysis.Clients.DoesKafkaBlockProxies,
                    }
                ),
            ]
            : [];

    public static IEnumerable<Fault> FindHungKafka(ConditionAnalysis analysis) =>
        analysis.Clients is { ForAlerts.Writes.IsUnexplained: true, DoesKafkaBlockProxies: true }
            ? [new(Messages.KafkaBlocksProxies, new RemediationStep(RemediationAction.StartKafka) { MayBeHung = true })]
            : [];

    public static IEnumerable<Fault> FindFullDisks(ConditionAnalysis analysis) =>
        analysis.Clients.ForAlerts.Writes switch
        {
            { Obstacle: WriteObstacle.Space } =>
            [
                OfFullIdcs(analysis) is { } full
                    ? full with
                    {
                        What = Messages.DisksFull,
                    }
                    : Unlocated(Messages.DisksFull),
            ],
            { Obstacle: WriteObstacle.Hosts, Where.IsEmpty: true } =>
            [
                OfFullIdcs(analysis) ?? Unlocated(Messages.TooFewFreeHosts),
            ],
            _ => [],
        };

    private static Fault Unlocated(Message what) => new(what, new RemediationStep(RemediationAction.FreeSpace));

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
            analysis.Clients.ForAlerts.Writes is { IsUnexplained: true }
            && HostCauses.OfSilentBlobnodes(analysis) is { } all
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
                    (own.Writes.Alarm.FailsNow && (own.Writes.Fails || requests.Writes.Fails))
                    || (own.Reads.Alarm.FailsNow && (own.Reads.Fails || requests.Reads.Fails))
                select access.Name
            ),
        ];
        return failing.IsEmpty ? [] : [new(Messages.NoCauseFound, CauseSearch.CreateStep(analysis, failing))];
    }

    /// <summary>The count of allocatable volumes lags behind the return of their hosts.</summary>
    public static IEnumerable<Fault> FindReturningVolumes(ConditionAnalysis analysis) =>
        analysis.Holds(ConditionKind.NoAllocatableVolumes)
        && analysis.Services.HasBlobnodeReturned(VolumesReturnWithin)
        && OfFullIdcs(analysis) is null
            ? [new(Messages.HostsRecovering, RemediationStep.Wait(Messages.WaitForRefresh))]
            : [];

    /// <summary>Clients write to the volumes that the proxies hold, so a lack of volumes is a cause only once writes
    /// fail.</summary>
    public static IEnumerable<Fault> FindNoVolumes(ConditionAnalysis analysis) =>
        analysis.Holds(ConditionKind.NoAllocatableVolumes)
        && analysis.Clients.ForAlerts.Writes is { IsUnexplained: true }
            ? FindUnexplained(analysis)
                .Select(fault =>
                    OfFullIdcs(analysis)
                    ?? new(
                        Messages.NoVolumeAllocatable,
                        [
                            new(RemediationAction.CheckVolumes),
                            .. fault.Remediation.Select(step => step with { IsFallback = true }),
                        ]
                    )
                )
            : [];

    /// <summary>Explains a lack of volumes before requests are seen to fail.</summary>
    public static IEnumerable<Fault> FindVolumesRunningOut(ConditionAnalysis analysis)
    {
        if (!analysis.Holds(ConditionKind.NoAllocatableVolumes))
        {
            return [];
        }
        var fault = OfFullIdcs(analysis);
        if (analysis.Snapshot.At - analysis.GetBegin(ConditionKind.NoAllocatableVolumes) >= CompactionEndsWithin)
        {
            fault ??= new(Messages.NoVolumeAllocatable, new RemediationStep(RemediationAction.CheckVolumes));
        }
        var haveRunOut =
            analysis.Clients.ForAlerts.Writes?.Obstacle is WriteObstacle.NoVolume or WriteObstacle.CodeModes;
        return fault is null
            ? []
            :
            [
                fault with
                {
                    CanCause = condition => haveRunOut || condition.Kind == ConditionKind.NoAllocatableVolumes,
                },
            ];
    }

    /// <summary>Returns null unless an IDC is too full for a new volume. The fault has no subject, because its page is
    /// about the whole cluster.</summary>
    private static Fault? OfFullIdcs(ConditionAnalysis analysis)
    {
        ImmutableArray<string> idcs = [.. DiskFacts.FindFullIdcs(analysis.Storage)];
        return idcs.IsEmpty
            ? null
            : new(
                Messages.TooFewFreeHostsIn(string.Join(", ", idcs)),
                [
                    .. idcs.SelectMany(idc => RepairCauses.OpenDisks(analysis, idc)),
                    new(RemediationAction.FreeSpace, idcs),
                ]
            );
    }

    /// <summary>The access services whose canaries fail. Omits canaries whose last attempt succeeded, although they
    /// still count as failing until they have succeeded several times.</summary>
    private static ImmutableArray<string> GetFailing(ConditionAnalysis analysis)
    {
        var isUnexplained = analysis.Clients.ForAlerts.Writes is { IsUnexplained: true };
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
