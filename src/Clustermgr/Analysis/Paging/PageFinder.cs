using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Configuration;
using Clustermgr.Sources.Hosts;

namespace Clustermgr.Analysis.Paging;

/// <summary>Decides which page each paging condition belongs to: a symptom takes the page of its cause.</summary>
internal sealed class PageFinder(
    ConditionAnalysis analysis,
    SidecarPages sidecar,
    ImmutableArray<Incident> incidents,
    PageList before
)
{
    /// <summary>Processes that crash together can be found one poll apart. Waiting for the next poll gives
    /// them one page.</summary>
    private static readonly TimeSpan NextProbe = TimeSpan.FromSeconds(4.5);

    private readonly StoragePages _storage = new(analysis, incidents, before);
    private readonly ClientPages _clients = new(analysis, sidecar, incidents, before);

    public IEnumerable<PageCandidate> Find() =>
        FindCausesOfClients()
            .Concat(FindSymptoms())
            .Concat(FindDeadAccess())
            .Concat(FindFailingAccess())
            .Concat(FindSecondCauses())
            .Concat(FindLeaderGaps())
            .Concat(sidecar.Find())
            .Concat(_storage.Find())
            .Concat(_clients.Find())
            .Where(fault => !(fault.Key.Kind == PageKind.OutOfSpace && analysis.Snapshot.IsReadOnly))
            .Where(sidecar.CanSee)
            .Select(sidecar.DoubtOtherMember)
            .Select(sidecar.DoubtLostQuorum);

    /// <summary>Conditions that page by themselves. If a later, larger fault explains such a condition too, the
    /// condition still keeps its own page open.</summary>
    private IEnumerable<PageCandidate> FindSymptoms()
    {
        foreach (var trigger in PageTrigger.All.Where(trigger => trigger.Page is not null))
        {
            var condition = ConditionKind.Find(trigger.Key)!;
            foreach (var found in _storage.Find(condition, trigger, subject => GetKey(trigger, subject)))
            {
                var symptom = found with { Loop = FindLoop(new(ProcessKey.ProxiesOfIdc, found.Subject.Idc)) };
                var candidates = Attribute(symptom).DefaultIfEmpty(symptom).ToList();
                if (before.IsOpen(symptom.Key))
                {
                    candidates.Add(symptom.HeldBy(PageHold.CauseHasTakenOver));
                }
                foreach (var candidate in candidates)
                {
                    yield return trigger.IsOutage ? AsOutage(candidate) : candidate;
                }
            }
        }
    }

    private OutageSeries? FindLoop(ProcessKey process, bool isFoundAtOnce = false) =>
        analysis.Outages.GetValueOrDefault(process) is { IsLoop: true } loop
        && (isFoundAtOnce || analysis.Snapshot.At - loop.DownAt >= NextProbe)
            ? loop
            : null;

    private PageKey GetKey(PageTrigger trigger, Subject subject) =>
        subject.Idc.Length > 0 ? GetProxyKey(subject.Idc)
        : trigger.Page == PageKind.QuorumDown ? new(PageKind.QuorumDown)
        : PageKey.Named(trigger.Page!.Value, subject.Member.Length > 0 ? subject.Member : trigger.Key);

    /// <summary>A cause that fails clients pages under its own name.</summary>
    private IEnumerable<PageCandidate> FindCausesOfClients() =>
        from sign in _clients.Signs.Concat(_clients.FindSignsOfServices())
        from cause in Attribute(sign)
        select AsOutage(cause).HeldBy(PageHold.SecondCauseSettles, before.IsOutageOpen);

    private IEnumerable<PageCandidate> FindDeadAccess()
    {
        var requests = analysis.Clients.Requests;
        var incident = incidents.FirstOrDefault(found => found.CanExplain(ConditionKind.AccessUnresponsive));
        foreach (var access in requests.IsAnyDead ? requests.Dead : [])
        {
            var narrowed = incident?.Narrow(new(Host: access)) ?? incident;
            yield return new PageCandidate(
                GetDeadKey(access),
                PageTrigger.AccessDown,
                narrowed,
                ConditionKind.AccessUnresponsive
            )
            {
                Scope = OutageScope.Local,
                // A hang can be short, and one round finds the hangs of all access services.
                Loop = FindLoop(
                    new(ProcessKey.Access, access),
                    isFoundAtOnce: analysis.Snapshot.Access.All.Any(one =>
                        one.Name == access && one.Probes.Verdict == ProbeOutcome.Hung
                    )
                ),
            }.HeldBy(PageHold.DnsMayLag, analysis.Snapshot.Access.AreFromDns);
        }
    }

    private IEnumerable<PageCandidate> FindFailingAccess() =>
        from sign in _clients.FindSignsOfServices()
        select sign.HeldBy(
            PageHold.AccessHasACause,
            Attribute(sign).Any() || analysis.Holds(ConditionKind.ProxiesDown) || before.Open.Any(IsAboutDeadProxies)
        );

    /// <summary>A member's fault can hide the condition ProxiesDown, while the proxies stay dead.</summary>
    private static bool IsAboutDeadProxies(Page page) =>
        page is { Key.Kind: PageKind.SomeClientsFail, GoneSince: null } && page.Needs(ConditionKind.ProxiesDown);

    /// <summary>During an outage, requests cannot show whether a second fault would block writes too. So every fault
    /// that could block them pages. One dead blobnode cannot, unless its IDC has no spare host. A cluster whose members
    /// are all read-only is so on purpose.</summary>
    private IEnumerable<PageCandidate> FindSecondCauses() =>
        from incident in before.IsOutageOpen && analysis.Clients.ForAlerts.Writes?.Obstacle is not null ? incidents : []
        where !incident.FailsClients && incident.CanExplain(ConditionKind.ClientsCannotWrite)
        where !(analysis.Snapshot.IsReadOnly && incident.CanExplain(ConditionKind.ReadOnlyMember))
        where
            incident.Page is PageKind.MemberFault or PageKind.OutOfSpace
            || (incident.Page == PageKind.HostsDown && _storage.MayHostsFailClients)
        from candidate in Attribute(
            new(new(incident.Page!.Value), PageTrigger.ClientsCannotWrite, incident, ConditionKind.ClientsCannotWrite)
        )
        select AsOutage(candidate);

    private IEnumerable<PageCandidate> FindLeaderGaps()
    {
        var key = new PageKey(PageKind.QuorumDown);
        if (
            analysis.Holds(ConditionKind.NoLeader)
            && !before.Open.Any(page => page.Key.Kind == PageKind.MemberFault)
            && !incidents.Any(incident => incident.Page == PageKind.MonitoringBlind)
        )
        {
            yield return new PageCandidate(key, PageTrigger.LeaderFlapping, null, ConditionKind.NoLeader).WithSentences(
                "The cluster keeps losing its leader.",
                "Check the load, the disks and the logs of the members."
            );
        }
    }

    /// <summary>Moves a symptom to the pages of its cause; empty if the cause has none.</summary>
    private IEnumerable<PageCandidate> Attribute(PageCandidate symptom) =>
        symptom.Incident switch
        {
            null or { Page: null } => [],
            { Page: PageKind.HostsDown } => _storage.SplitByHost(symptom),
            { Page: PageKind.DiskHung } => _storage.SplitByHungDisk(symptom),
            { Page: PageKind.SomeClientsFail, Subjects.IsEmpty: true } => SplitByDeadAccess(symptom),
            { Page: { } kind } incident => GetKeys(kind, incident)
                .Select(key => Narrow(symptom, key, key.Subject.Label)),
        };

    private IEnumerable<PageCandidate> SplitByDeadAccess(PageCandidate symptom)
    {
        // A dead service counts no requests, so counted failures have another cause.
        if (symptom.Trigger == PageTrigger.RequestsFail)
        {
            return [];
        }
        return analysis.Clients.Requests.Dead.Select(access => Narrow(symptom, GetDeadKey(access), access));
    }

    private IEnumerable<PageKey> GetKeys(PageKind kind, Incident incident) =>
        kind switch
        {
            PageKind.QuorumDown or PageKind.MonitoringBlind => [new(kind)],
            PageKind.SomeClientsFail => incident.Subjects.Select(GetProxyKey),
            _ => incident.Subjects.DefaultIfEmpty(incident.Cause.Name).Select(name => PageKey.Named(kind, name)),
        };

    private static PageCandidate Narrow(PageCandidate symptom, PageKey key, string host) =>
        symptom with
        {
            Key = key,
            Incident = symptom.Incident!.Narrow(new(Host: host)) ?? symptom.Incident,
        };

    // A partial recovery opens no page: the proxies that are still down keep the page about all proxies.
    private PageKey GetProxyKey(string idc) =>
        analysis.Services.AreAllProxiesDown || before.IsOpen(PageKey.AllProxies)
            ? PageKey.AllProxies
            : PageKey.ForProxies(idc);

    private PageKey GetDeadKey(string access)
    {
        var all = PageKey.Named(PageKind.AllClientsFail, sidecar.NameOwnHost(access));
        var wereAllDead = before.IsOpen(all) || before.IsOpen(all with { Subject = PageSubject.Others });
        return analysis.Clients.Requests.AreAllDead || wereAllDead ? all : all with { Kind = PageKind.SomeClientsFail };
    }

    private static PageCandidate AsOutage(PageCandidate candidate) =>
        candidate with
        {
            Scope = candidate.Key.Kind switch
            {
                PageKind.DiskHung => OutageScope.Disk,
                _ when candidate.Incident?.Cause == Cause.MembersMisconfigured => null,
                _ when candidate.Incident is { IsLocal: true } => OutageScope.Local,
                _ => OutageScope.Cluster,
            },
        };
}
