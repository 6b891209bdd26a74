using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Configuration;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Paging;

/// <summary>Tells whether the absence of a fault was seen, or the exporter merely cannot tell.</summary>
internal sealed class PageEvidence(
    ConditionAnalysis analysis,
    SidecarPages sidecar,
    ImmutableArray<Incident> incidents,
    PageList before
)
{
    /// <summary>A new process needs this long to probe the hosts, and to hear from its canaries.</summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromMinutes(1);

    public static readonly ConditionKind[] OfClients =
    [
        ConditionKind.ClientsCannotWrite,
        ConditionKind.CanaryCannotWrite,
        ConditionKind.ClientsCannotRead,
    ];

    private static readonly ConditionKind[] OfRequests =
    [
        ConditionKind.WriteRequestsFail,
        ConditionKind.ReadRequestsFail,
    ];

    private readonly HashSet<ConditionKind> _unknown =
    [
        .. analysis
            .Conditions.Where(condition => condition.State == ConditionState.Unknown)
            // Probes show that a host is back. A doubt about clustermgr's count must not hold the host's page.
            .Where(condition =>
                condition.Kind != ConditionKind.DisksSilent || !DiskConditions.AreHostsKnown(analysis.Storage)
            )
            .Select(condition => condition.Kind),
    ];

    /// <summary>The IDCs whose proxies may be blocked for clients, or only for this exporter.</summary>
    private readonly List<PageKey> _blocked =
    [
        .. analysis
            .Services.Hosts.Get(Liveness.NotAccepting)
            .Where(host => host.Service == ServiceRecord.Proxy)
            .Select(proxy => PageKey.ForProxies(proxy.Idc)),
    ];

    /// <summary>The pages of the proxies and access services that work for this exporter. If clients seem to work,
    /// also the pages of the inferred impact.</summary>
    public HashSet<PageKey> Working { get; } =
    [
        .. analysis
            .Conditions.Where(condition =>
                condition.Kind == ConditionKind.ProxiesDown
                && condition is { State: ConditionState.No, Subject.Idc.Length: > 0 }
            )
            .SelectMany(condition => (PageKey[])[PageKey.ForProxies(condition.Subject.Idc), PageKey.AllProxies]),
        .. from subject in analysis
            .Clients.RespondingAccess.Select(access => PageSubject.Named(sidecar.NameOwnHost(access)))
            .Concat(IsWarm(analysis) && analysis.Clients.SeemToWork ? [PageSubject.Clients] : [])
        from kind in (PageKind[])[PageKind.AllClientsFail, PageKind.SomeClientsFail]
        select new PageKey(kind, subject),
    ];

    /// <summary>Whether clients are known to write without an obstacle.</summary>
    public bool AreWritesClear =>
        analysis.Clients.ForAlerts.Writes?.Obstacle is null && AreKnown(ConditionKind.CanaryCannotWrite);

    /// <summary>Whether the end of a page's fault is still to come, although the fault is not found now.</summary>
    public bool IsPaused(Page page)
    {
        var requests = analysis.Clients.Requests;
        var access = requests.Counted.FirstOrDefault(one =>
            PageKey.ForRequestsThrough(sidecar.NameOwnHost(one.Name)) == page.Key
        );
        var (ofWrites, ofReads) = access is null ? (requests.Writes, requests.Reads) : requests.GetVerdicts(access);
        RequestVerdict[] verdicts =
        [
            page.Needs(ConditionKind.WriteRequestsFail) ? ofWrites : RequestVerdict.None,
            page.Needs(ConditionKind.ReadRequestsFail) ? ofReads : RequestVerdict.None,
        ];
        if (access is not null)
        {
            return verdicts.Any(verdict =>
                verdict.Recent.All > 0 && (verdict.Alarm.IsRaised || verdict.Answer != ClientCan.Yes)
            );
        }
        if (page.Key.IsAboutImpact)
        {
            // A new process cannot tell yet whether the failures are more than a burst.
            return verdicts.Any(verdict =>
                verdict.Recent.All > 0 && verdict is { Alarm.IsRaised: true } or { Fails: true, Alarm.IsStarting: true }
            );
        }
        // A process is back only when clustermgr counts the hosts again, which can take five minutes.
        var isReturning =
            analysis.Clients.ForAlerts.Writes is { Obstacle: WriteObstacle.Returning } writes
            && (analysis.Clients.IsFailureInferred || !writes.Failing.IsEmpty);
        var isCauseLeft =
            incidents.Any(incident => incident.Cause == page.Cause)
            || (page.Key.Kind == PageKind.HostsDown && FailingShards.HasJustFailed(analysis.Storage, page.Key.Host));
        return (isReturning && page.Scope is not null && !before.IsImpactOpen)
            || (verdicts.Any(verdict => verdict.Alarm.IsRaised) && isCauseLeft);
    }

    /// <summary>Whether the end of a page's fault would be seen. Only a page about requests needs successful
    /// requests for that.</summary>
    public bool CanSee(Page page) =>
        CanSee(page.Key.Kind)
        && !sidecar.HasLostCounters(page.Key)
        && !_unknown.Except(page.Key.IsAboutRequests ? [] : OfRequests).Any(page.Needs)
        && (Working.Contains(page.Key) || !_blocked.Contains(page.Key));

    /// <summary>Whether any page of this kind would be found, also a page that an earlier process has sent.</summary>
    public bool CanRuleOut(PageKind kind) =>
        CanSee(kind)
        && kind switch
        {
            PageKind.QuorumDown or PageKind.MonitoringBlind => true,
            _ when !IsWarm(analysis) => false,
            PageKind.DataAtRisk => AreKnown(ConditionKind.VolumeAtRisk),
            PageKind.DiskHung or PageKind.DiskBroken => true,
            PageKind.RepairBlocked => !analysis.Holds(ConditionKind.DiskRepairing)
                || AreKnown(
                    ConditionKind.RepairOffWithBrokenDisks,
                    ConditionKind.RepairHasNoTarget,
                    ConditionKind.SchedulerLeaderDown
                ),
            PageKind.SomeClientsFail => AreKnown([ConditionKind.ProxiesDown, .. OfClients])
                && _blocked.TrueForAll(Working.Contains)
                && analysis.Clients.IsSuccessSeen,
            PageKind.AllClientsFail => AreKnown([ConditionKind.ProxiesDown, .. OfClients])
                && analysis.Clients.IsSuccessSeen,
            _ => AreKnown(OfClients),
        };

    public bool CanSee(PageKind kind) =>
        analysis.CanDecide
        && analysis.Snapshot is { AreAllMembersDown: false, IsCutOff: false }
        && kind switch
        {
            PageKind.MonitoringBlind or PageKind.AllClientsFail or PageKind.SomeClientsFail => true,
            PageKind.QuorumDown => AreKnown(ConditionKind.QuorumLost, ConditionKind.NoLeader),
            PageKind.DiskHung => AreKnown(ConditionKind.DiskHung),
            PageKind.DiskBroken or PageKind.RepairBlocked => analysis.Snapshot.Disks.ReadAt is not null,
            PageKind.HostsDown => !analysis.IsLeaderless
                && AreKnown(ConditionKind.BlobnodeDown, ConditionKind.DisksSilent),
            _ => !analysis.IsLeaderless,
        };

    private static bool IsWarm(ConditionAnalysis analysis) =>
        analysis.CanDecide && analysis.Snapshot.At - analysis.Snapshot.BeganAt >= WarmUp;

    private bool AreKnown(params ConditionKind[] kinds) => !_unknown.Overlaps(kinds);
}
