using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

/// <summary>Finds the pages that follow from the impact on clients. A cause only supplies their text.</summary>
internal sealed class ClientPages(
    ConditionAnalysis analysis,
    SidecarPages sidecar,
    ImmutableArray<Incident> incidents,
    PageList before
)
{
    private ClientAnalysis Clients => analysis.Clients;

    /// <summary>Each kind of evidence that clients fail right now.</summary>
    public List<PageCandidate> Signs =>
        field ??= [
            .. new[]
            {
                FindInRequests(Clients.Requests.Writes, ConditionKind.WriteRequestsFail),
                FindInRequests(Clients.Requests.Reads, ConditionKind.ReadRequestsFail),
                FindInCanary() ?? Infer(),
            }.OfType<PageCandidate>(),
        ];

    /// <summary>Applies the rule for requests to each access service, whose share of all requests may be
    /// small.</summary>
    public IEnumerable<PageCandidate> FindSignsOfServices()
    {
        foreach (var access in Clients.Requests.Counted.Where(Clients.Requests.FailsAlone))
        {
            var (writes, reads) = Clients.Requests.GetVerdicts(access);
            if (
                (
                    FindInRequests(writes, ConditionKind.WriteRequestsFail)
                    ?? FindInRequests(reads, ConditionKind.ReadRequestsFail)
                )
                is not { } sign
            )
            {
                continue;
            }
            var own = incidents
                .Where(incident => incident.CanExplain(ConditionKind.AccessUnresponsive))
                .Select(incident => incident.Narrow(new(Host: access.Name)));
            var incident = own.FirstOrDefault();
            var ofService = sign with
            {
                Key = PageKey.ForRequestsThrough(sidecar.NameOwnHost(access.Name)),
                Scope = OutageScope.Local,
                Incident = incident ?? sign.Incident,
                Sentences = incident is null ? sign.Sentences : [],
            };
            yield return ofService
                .HeldBy(PageHold.ImpactHasPaged, before.IsImpactOpen)
                .HeldBy(PageHold.ImpactSettles, before.IsOutageOpen || analysis.Storage.Health.MayHangSoon);
        }
    }

    public IEnumerable<PageCandidate> Find()
    {
        var signs = Signs.FindAll(sign => sign.Key.Subject == PageSubject.Requests);
        if (signs.Count == 0 && Clients.IsFailureInferred)
        {
            var assumed = Create(PageTrigger.ClientsCannotWrite, PageSubject.Clients, ConditionKind.ClientsCannotWrite);
            signs = [.. Signs.DefaultIfEmpty(assumed.HeldBy(PageHold.CauseHasItsOwnDelay))];
        }

        var open = before.Open.Select(page => page.Key).Where(key => key.IsAboutImpact).ToList();
        foreach (var sign in signs)
        {
            // The open pages take the new title. Only a worse impact opens another page. If SomeClientsFail is
            // open, let AllClientsFail resolve, so that it pages again when the outage becomes total again.
            var hasOwnPage = open.Contains(sign.Key) && sign.Key.Kind == PageKind.SomeClientsFail;
            foreach (var key in open.Where(key => !(hasOwnPage && key.Kind == PageKind.AllClientsFail)))
            {
                yield return sign with
                {
                    Key = key,
                };
            }
            if (!open.Exists(key => key.Kind == sign.Key.Kind || key.Kind == PageKind.AllClientsFail))
            {
                yield return sign.HeldBy(PageHold.ImpactSettles, open.Count > 0 || analysis.Storage.Health.MayHangSoon);
            }
        }
    }

    private PageCandidate? FindInRequests(RequestVerdict verdict, ConditionKind needs)
    {
        var (alarm, isOneOff) = (verdict.Alarm, analysis.Memory.IsOneOffCheck);
        // A one-off check cannot wait to tell a burst from a fault.
        if (!alarm.Pages && !(isOneOff && alarm.FailsNow && verdict.Fails))
        {
            return null;
        }
        var sign = Create(PageTrigger.RequestsFail, PageSubject.Requests, needs) with
        {
            IsAboutReads = needs == ConditionKind.ReadRequestsFail,
        };
        var share = sign.Key.Kind == PageKind.AllClientsFail ? RequestVerdict.NearlyAll : alarm.FailingShare;
        var since = alarm.RaisedAt < before.ExplainedUntil ? before.ExplainedUntil : alarm.RaisedAt;
        return sign.HeldBy(PageHold.OnlyABurst, !isOneOff && !alarm.ExceedsBurst(before.ExplainedUntil))
            .Outlasting(PageHold.ImpactSettles, alarm.FailsSteadily(share))
            .Outlasting(PageHold.CauseHasPaged, analysis.Snapshot.At - since >= PageHold.Postponement);
    }

    private PageCandidate? FindInCanary()
    {
        var failing = analysis
            .Snapshot.CanaryTries.Where(tries => tries.Put.IsFailing is true || tries.Get.IsFailing is true)
            .ToList();
        if (
            failing.Count == 0
            || Clients.ForInference is not (({ Failing.IsEmpty: false }, _) or (_, { Failing.IsEmpty: false }))
        )
        {
            return null;
        }
        var subject = failing.Select(tries => tries.Access).Except(Clients.Requests.Dead).Any()
            ? PageSubject.Requests
            : PageSubject.Clients;
        var failsNow = failing.Exists(tries => tries is not { Put.Last.Error: "", Get.Last.Error: "" });
        var sign = Create(PageTrigger.CanaryFails, subject, [.. PageEvidence.OfClients]) with
        {
            IsAboutReads = failing.Exists(tries => tries.Get.IsFailing is true),
        };
        return sign.HeldBy(PageHold.CanaryWorksAgain, !failsNow);
    }

    private PageCandidate? Infer()
    {
        // A partitioned member accepts clients between two refreshes.
        var isPartitioned = !analysis.Raft.Partitioned.IsEmpty;
        var fails =
            (analysis.Holds(ConditionKind.ClientsCannotWrite) && Clients.ForInference.Writes?.IsLasting is true)
            || analysis.Holds(ConditionKind.ClientTurnedAway)
            || (
                isPartitioned
                && analysis.NoLongerKnown.Any(past => past.Condition.Kind == ConditionKind.ClientsCannotWrite)
            );
        var trigger = isPartitioned ? PageTrigger.MemberIsolated : PageTrigger.ClientsCannotWrite;
        return fails ? Create(trigger, PageSubject.Clients, ConditionKind.ClientsCannotWrite) : null;
    }

    private PageCandidate Create(PageTrigger trigger, PageSubject subject, params ImmutableArray<ConditionKind> needs)
    {
        var cause = incidents.FirstOrDefault(incident => incident.FailsClients)
            ?? incidents.FirstOrDefault(incident =>
                incident.IsUrgent
                && incident.CanExplain(ConditionKind.ClientsCannotWrite)
                && !(incident.IsLocal && Clients.FailsElsewhere)
            );
        // Full disks cannot fail reads.
        cause =
            cause?.Page == PageKind.OutOfSpace && needs.SequenceEqual([ConditionKind.ReadRequestsFail]) ? null : cause;
        var writes =
            trigger == PageTrigger.CanaryFails ? ConditionKind.CanaryCannotWrite : ConditionKind.ClientsCannotWrite;
        var shown = analysis.FindHolding(writes).Concat(analysis.FindHolding(ConditionKind.ClientsCannotRead));
        var details = shown.FirstOrDefault()?.Sentences ?? [];
        if (
            trigger == PageTrigger.RequestsFail
            && Clients.Requests.Counted.Any(access => access is { IsShared: true, Listing: not null })
        )
        {
            details = ["The access services are shared, so another cluster may be failing instead.", .. details];
        }
        var (impact, _) = IncidentFinder.DescribeImpact(Clients.ForAlerts.Writes, Clients.ForAlerts.Reads);
        var (impactNow, textNow) = IncidentFinder.DescribeImpact(Clients.ForViews.Writes, Clients.ForViews.Reads);
        var text = impactNow == Impact.None ? "Client requests have been failing" : $"{textNow}";
        var kind = impact == Impact.AllClients ? PageKind.AllClientsFail : PageKind.SomeClientsFail;
        return new(new(kind, subject), trigger, cause, needs)
        {
            Scope = OutageScope.Cluster,
            Sentences = cause?.Fault is null ? [$"{text}.", .. details] : details,
        };
    }
}
