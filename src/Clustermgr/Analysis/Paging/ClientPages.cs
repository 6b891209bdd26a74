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

    /// <summary>Clients recover one by one, as the members refresh their statistics.</summary>
    private static readonly TimeSpan RecoveryTime = TimeSpan.FromMinutes(5);

    private readonly ClientImpact _impact = analysis.Clients.Impact;

    public List<PageCandidate> Signs => field ??= ClientFailure.Find(analysis, incidents).ConvertAll(Create);

    public IEnumerable<PageCandidate> Find()
    {
        var key = CreateKey(_impact.IsMeasured);
        var signs = _impact.Fails ? Signs.FindAll(sign => sign.Key == key) : [];

        // A lost quorum, a dead proxy and a dead access service have pages with delays of their own.
        if (signs.Count == 0 && _impact is { Fails: true, IsMeasured: false })
        {
            signs.Add(Create(ClientFailure.Assume(analysis, incidents)).Waiting(Pager.Postponement));
        }

        // Wait while a stalled disk may turn out to be the cause, or while the impact may only be passing this level.
        var wait =
            before.IsImpactOpen && _impact.Level == ImpactLevel.Some ? RecoveryTime
            : before.IsImpactOpen || analysis.Storage.Health.IsHangPending ? SettleTime
            : default;

        // The page of another level stays open until this one has opened.
        var others = before.Open.Select(page => page.Key).Where(open => open.IsAboutImpact && !before.IsOpen(key));
        return signs.SelectMany(sign =>
            others.Select(open => (sign with { Key = open }).Waiting(PageCandidate.Never)).Prepend(sign.Waiting(wait))
        );
    }

    private PageKey CreateKey(bool isMeasured) =>
        new(
            _impact.Level == ImpactLevel.All ? PageKind.AllClientsFail : PageKind.SomeClientsFail,
            isMeasured ? PageKey.Measured : PageKey.Inferred
        );

    private PageCandidate Create(ClientFailure failure) =>
        new(CreateKey(failure.IsMeasured), failure.Trigger, failure.Cause, failure.Needs)
        {
            Scope = OutageScope.Cluster,
            Sentences = failure.Sentences,
            MinDelay = failure.IsEnding ? PageCandidate.Never : default,
            MinHeld = failure.IsSustained ? 2 * Pager.Postponement : default,
        };
}
