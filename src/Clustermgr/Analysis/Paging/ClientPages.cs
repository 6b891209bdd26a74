using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

/// <summary>Finds the page that follows from the impact on clients. A cause only supplies its words.</summary>
internal sealed class ClientPages(
    ConditionAnalysis analysis,
    SidecarPages sidecar,
    ImmutableArray<Incident> incidents,
    PageList before
)
{
    /// <summary>A diagnosis changes briefly while processes fail or return one by one.</summary>
    public static readonly TimeSpan SettleTime = TimeSpan.FromMinutes(1);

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

    /// <summary>The same rule for each access service, whose share of all requests may be small.</summary>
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
            yield return sign with
            {
                Key = PageKey.ForRequestsThrough(sidecar.NameOwnHost(access.Name)),
                Scope = OutageScope.Local,
                Incident = incident ?? sign.Incident,
                Sentences = incident is null ? sign.Sentences : [],
                MayOpen = sign.MayOpen && !before.IsImpactOpen,
                MinDelay = before.IsOutageOpen || analysis.Storage.Health.MayHangSoon ? GetSettleTime(sign) : default,
            };
        }
    }

    public IEnumerable<PageCandidate> Find()
    {
        var signs = Signs.FindAll(sign => sign.Key.Subject == PageSubject.Requests);
        if (signs.Count == 0 && Clients.IsFailureInferred)
        {
            // A lost quorum, a dead proxy and a dead access service give no sign: they page with their own delays.
            var assumed = Create(PageTrigger.ClientsCannotWrite, PageSubject.Clients, ConditionKind.ClientsCannotWrite);
            signs = [.. Signs.DefaultIfEmpty(assumed.Waiting(PageTimers.Postponement))];
        }

        var open = before.Open.Select(page => page.Key).Where(key => key.IsAboutImpact).ToList();
        foreach (var sign in signs)
        {
            // The open pages take the new title. Only a worse impact opens another one. If this impact has a page of
            // its own, that about all clients may resolve, so that it can notify again.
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
                // A stalled disk may turn out to be the cause, and a wave of failures may only pass this level.
                var mustSettle = open.Count > 0 || analysis.Storage.Health.MayHangSoon;
                yield return mustSettle ? sign.Waiting(GetSettleTime(sign)) : sign;
            }
        }
    }

    private static TimeSpan GetSettleTime(PageCandidate sign) => sign.IsSettled ? default : SettleTime;

    private PageCandidate? FindInRequests(RequestVerdict verdict, ConditionKind needs)
    {
        if (!verdict.FailsNow || !(verdict.IsSustained || (verdict.Fails && analysis.Memory.IsOneOffCheck)))
        {
            return null;
        }
        var sign = Create(PageTrigger.RequestsFail, PageSubject.Requests, needs);
        var since = verdict.SustainedSince < before.ExplainedUntil ? before.ExplainedUntil : verdict.SustainedSince;
        return sign with
        {
            MayOpen = analysis.Memory.IsOneOffCheck || verdict.ExceedsBurst(before.ExplainedUntil),
            IsAboutReads = needs == ConditionKind.ReadRequestsFail,
            IsSettled = verdict.KeepsFailing(entirely: sign.Key.Kind == PageKind.AllClientsFail),
            IsOverdue = analysis.Snapshot.At - since >= PageTimers.Postponement,
        };
    }

    private PageCandidate? FindInCanary()
    {
        var failing = analysis
            .Snapshot.CanaryTries.Where(tries => tries.Put.IsFailing is true || tries.Get.IsFailing is true)
            .ToList();
        if (
            failing.Count == 0
            || Clients.Assumed is not (({ Failing.IsEmpty: false }, _) or (_, { Failing.IsEmpty: false }))
        )
        {
            return null;
        }
        var subject = failing.Select(tries => tries.Access).Except(Clients.Requests.Dead).Any()
            ? PageSubject.Requests
            : PageSubject.Clients;
        var failsNow = failing.Exists(tries => tries is not { Put.Last.Error: "", Get.Last.Error: "" });
        return Create(PageTrigger.CanaryFails, subject, [.. PageEvidence.OfClients]) with
        {
            MayOpen = failsNow,
            IsAboutReads = failing.Exists(tries => tries.Get.IsFailing is true),
        };
    }

    private PageCandidate? Infer()
    {
        // A partitioned member accepts clients between two refreshes.
        var isPartitioned = !analysis.Raft.Partitioned.IsEmpty;
        var fails =
            (analysis.Holds(ConditionKind.ClientsCannotWrite) && Clients.Assumed.Writes?.IsLasting is true)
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
        var (impact, _) = IncidentFinder.DescribeImpact(Clients.Writes, Clients.Reads);
        var (impactNow, textNow) = IncidentFinder.DescribeImpact(Clients.Shown.Writes, Clients.Shown.Reads);
        var text = impactNow == Impact.None ? "Client requests have been failing" : $"{textNow}";
        var kind = impact == Impact.AllClients ? PageKind.AllClientsFail : PageKind.SomeClientsFail;
        return new(new(kind, subject), trigger, cause, needs)
        {
            Scope = OutageScope.Cluster,
            Sentences = cause?.Fault is null ? [$"{text}.", .. details] : details,
        };
    }
}
