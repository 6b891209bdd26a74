using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

/// <summary>Finds the page that follows from the impact on clients. A cause only supplies its words.</summary>
internal sealed class ClientPages(ConditionAnalysis analysis, ImmutableArray<Incident> incidents, PageList before)
{
    /// <summary>A diagnosis changes briefly while processes fail or return one by one.</summary>
    public static readonly TimeSpan SettleTime = TimeSpan.FromMinutes(1);

    private ClientAnalysis Clients => analysis.Clients;

    /// <summary>Each kind of evidence that clients fail right now.</summary>
    public List<PageCandidate> Signs =>
        field ??= [.. new[] { FindInRequests(), FindInCanary() ?? Infer() }.OfType<PageCandidate>()];

    public IEnumerable<PageCandidate> Find()
    {
        var key = CreateKey(Clients.Impact.IsMeasured);
        var signs = Clients.Impact.Fails ? Signs.FindAll(sign => sign.Key == key) : [];

        // A lost quorum, a dead proxy and a dead access service have pages with delays of their own.
        if (signs.Count == 0 && Clients.Impact is { Fails: true, IsMeasured: false })
        {
            signs.Add(
                Create(PageTrigger.ClientsCannotWrite, false, ConditionKind.ClientsCannotWrite)
                    .Waiting(Pager.Postponement)
            );
        }

        // The open pages take the new title. Only a worse impact opens another one.
        var keys = before.Open.Select(page => page.Key).Where(open => open.IsAboutImpact).ToList();
        if (!keys.Exists(open => open.Kind == key.Kind || open.Kind == PageKind.AllClientsFail))
        {
            keys.Add(key);
        }

        // A stalled disk may turn out to be the cause, and a canary's few tries may only pass through this level.
        return from sign in signs
            let isUnsettled = analysis.Storage.Health.IsHangPending
                || (before.IsImpactOpen && sign.Trigger != PageTrigger.RequestsFail)
            from target in keys
            select sign.Waiting(isUnsettled ? SettleTime : default) with
            {
                Key = target,
            };
    }

    private PageCandidate? FindInRequests()
    {
        var (verdict, needs) = Clients.Requests.Writes is { IsLasting: true, FailsNow: true }
            ? (Clients.Requests.Writes, ConditionKind.WriteRequestsFail)
            : (Clients.Requests.Reads, ConditionKind.ReadRequestsFail);
        return verdict is { IsLasting: true, FailsNow: true }
            ? Create(PageTrigger.RequestsFail, true, needs) with
            {
                MayOpen = verdict.ExceedsBurst(before.ExplainedUntil),
            }
            : null;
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
        var isMeasured = failing.Exists(tries => !Clients.Requests.Dead.Contains(tries.Access));
        var failsNow = failing.Exists(tries => tries is not { Put.Last.Error: "", Get.Last.Error: "" });
        return Create(PageTrigger.CanaryFails, isMeasured, [.. PageEvidence.OfClients]) with { MayOpen = failsNow };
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
        return fails ? Create(trigger, false, ConditionKind.ClientsCannotWrite) : null;
    }

    private PageKey CreateKey(bool isMeasured) =>
        new(
            Clients.Impact.Answer == ClientCan.No ? PageKind.AllClientsFail : PageKind.SomeClientsFail,
            isMeasured ? PageKey.Measured : PageKey.Inferred
        );

    private PageCandidate Create(PageTrigger trigger, bool isMeasured, params ImmutableArray<ConditionKind> needs)
    {
        var cause =
            incidents.FirstOrDefault(incident => incident.FailsClients)
            ?? incidents.FirstOrDefault(incident =>
                incident.IsUrgent
                && incident.CanExplain(ConditionKind.ClientsCannotWrite)
                && !(incident.IsLocal && Clients.FailsElsewhere)
            );
        var writes =
            trigger == PageTrigger.CanaryFails ? ConditionKind.CanaryCannotWrite : ConditionKind.ClientsCannotWrite;
        var shown = analysis.FindHolding(writes).Concat(analysis.FindHolding(ConditionKind.ClientsCannotRead));
        var details = shown.FirstOrDefault()?.Sentences ?? [];
        if (trigger == PageTrigger.RequestsFail && Clients.Requests.Counted.Any(access => access.IsShared))
        {
            details = ["The access services are shared, so another cluster may be failing instead.", .. details];
        }
        var impact = IncidentFinder.DescribeImpact(Clients.Writes, Clients.Reads).ImpactText;
        return new(CreateKey(isMeasured), trigger, cause, needs)
        {
            Scope = OutageScope.Cluster,
            Sentences = cause?.Fault is null ? [$"{impact}", .. details] : details,
        };
    }
}
