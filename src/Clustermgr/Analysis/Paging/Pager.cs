using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Configuration;
using Clustermgr.Sources.Access;

namespace Clustermgr.Analysis.Paging;

/// <summary>Opens a page when its fault has lasted, and resolves the page when the fault has stayed away.
/// <see cref="PageTrigger"/> has the delays, and <see cref="PageHold"/> the other reasons to wait.</summary>
/// <param name="shown">The incidents of the status page, which keep a cause while clients recover from it.</param>
internal sealed class Pager(
    ConditionAnalysis analysis,
    SidecarPages sidecar,
    ImmutableArray<Incident> incidents,
    ImmutableArray<Incident> shown,
    PageList before
)
{
    /// <summary>How long a resolved page about clients waits for a cause that keeps returning. A page that waited
    /// for ever would hide the next outage.</summary>
    private static readonly TimeSpan MaxWaitForCause = TimeSpan.FromMinutes(15);

    /// <summary>Further subjects of a kind share one page, which bounds the number of series.</summary>
    private const int MaxSubjects = 20;

    private readonly DateTimeOffset _now = analysis.Snapshot.At;
    private readonly PageEvidence _evidence = new(analysis, sidecar, incidents, before);
    private readonly PageTimers _timers = new(
        sidecar.DropOverruledTimers(before),
        analysis.Snapshot.At,
        analysis.Snapshot.Settings
    );

    public PageList Decide()
    {
        var candidates = Limit(
                analysis.Holding.IsEmpty ? [] : new PageFinder(analysis, sidecar, incidents, before).Find()
            )
            .ToList();
        var faults = candidates.ToLookup(candidate => candidate.Key);
        List<Page> pages = [.. before.Open.Select(page => Advance(page, [.. faults[page.Key]]))];
        List<PendingPage> pending = [];
        // The causes come first, so that they can still postpone the page about the impact.
        foreach (var fault in faults.Where(same => !before.IsOpen(same.Key)).OrderBy(same => same.Key.IsAboutImpact))
        {
            var next = fault
                .Select(candidate => AddHoldsOfCauses(candidate, pages))
                .Where(candidate => candidate.Holds.All(hold => hold.Effect != HoldEffect.OpensNoPage))
                .MinBy(GetTimeLeft);
            if (next is null)
            {
                continue;
            }
            var left = GetTimeLeft(next);
            if (left == TimeSpan.Zero)
            {
                pages.Add(Advance(Open(fault.Key), [next, .. fault]));
            }
            else if (!next.Holds.Contains(PageHold.CauseHasPaged))
            {
                pending.Add(new(Describe(Open(fault.Key), [next]) with { Since = _now - _timers.GetAge(next) }, left));
            }
        }

        var over = pages.FindAll(page =>
            page.State == PageState.Resolved && !pages.Exists(other => WaitsFor(page, other))
        );
        var votes = new PageVotes(analysis, sidecar, _evidence);
        var list = new PageList(
            [.. pages.Except(over).OrderBy(page => page.Key.Kind)],
            [.. _timers.Advance(candidates, pages, _evidence.CanSee)]
        )
        {
            At = _now,
            LastOutageEnd = before.FindOutageEnd(over),
            Pending = [.. pending],
            Resolved = [.. before.Resolved.Where(page => HoldDowns.IsRemembered(page, _now)), .. over],
            QuorumVoteFrom = before.QuorumVoteFrom ?? votes.FindFirstQuorumVote(),
        };
        return list with
        {
            Clear = [.. votes.FindClear(list, [.. faults.Select(fault => fault.Key).Where(key => !list.IsOpen(key))])],
        };
    }

    /// <param name="seen">The evidence of the page's fault right now. The first entry supplies the texts.</param>
    private Page Advance(Page page, List<PageCandidate> seen)
    {
        var sighting =
            seen.Exists(_timers.HasLasted) ? Sighting.Lasting
            : seen.Count > 0 ? Sighting.Seen
            : !_evidence.CanSee(page) ? Sighting.Unknown
            : _evidence.IsPaused(page) && !HasImproved(page) ? Sighting.Paused
            : Sighting.Gone;
        // As in the rules, a vote of 0 for a whole kind of page ends only the pages on which this exporter has no vote.
        var isOverruled =
            sidecar.IsOverruled(page.Key) || (sighting == Sighting.Unknown && sidecar.IsOverruled(new(page.Key.Kind)));
        if (seen.Count > 0)
        {
            var longestPause = seen.Select(fault => fault.Loop?.LongestPause).Append(_now - page.GoneSince).Max();
            page = HoldDowns.Extend(Describe(page, seen), longestPause);
        }
        return PageTransition.Advance(page, sighting, isOverruled, _now);
    }

    /// <summary>Whether a resolved page stays open for another page. Pages of one kind resolve together, because
    /// each change of an Alertmanager group notifies about the remaining pages again. A page about clients also waits
    /// for a cause that keeps returning, unless the page blames a different fault. A local cause cannot be why all
    /// clients have failed.</summary>
    private bool WaitsFor(Page page, Page other) =>
        (other.State == PageState.Recovering && other.Key.Kind == page.Key.Kind)
        || (
            page.Key.IsAboutImpact
            && (page.Cause is null || page.Cause.IsSymptom || page.Cause.Area == other.Cause?.Area)
            && (page.Key.Kind == PageKind.SomeClientsFail || other.Scope == OutageScope.Cluster)
            && _now - page.GoneSince < MaxWaitForCause
            && KeepsReturning(other.Key)
        );

    private bool KeepsReturning(PageKey cause) =>
        analysis.Outages.Values.Any(series =>
            series.ReturnsByItself(_now)
            && (
                series.Process.Service == ProcessKey.Member
                    ? cause.Kind == PageKind.QuorumDown
                    : sidecar.GetKeys(series.Process).Contains(cause)
            )
        );

    /// <summary>Whether only some clients still fail, and have a page of their own.</summary>
    private bool HasImproved(Page page) =>
        page.Key.Kind == PageKind.AllClientsFail
        && before.Open.Any(other =>
            other.State == PageState.Firing && other.Key == new PageKey(PageKind.SomeClientsFail, page.Key.Subject)
        );

    private Page Open(PageKey key)
    {
        var page = new Page(key, _now, analysis.Snapshot.Settings.Paging.HoldDown, "", "", [])
        {
            IsProven = true,
            State = PageState.Firing,
        };
        return HoldDowns.Extend(page, _now - before.Resolved.LastOrDefault(earlier => earlier.Key == key)?.GoneSince);
    }

    private Page Describe(Page page, List<PageCandidate> seen)
    {
        var (sentences, incident) = (
            seen[0].Sentences,
            seen[0].IgnoresIncidentText ? null : FindIncidentForText(seen[0])
        );
        var firstSentence = sentences.FirstOrDefault()?.ToString() ?? page.Key.Subject.Label;
        var title = Incident.Shorten(sidecar.NameOwnHost(incident?.Title ?? firstSentence.TrimEnd('.')));
        var impact = incident?.Impact ?? Impact.None;
        return page with
        {
            Title = title,
            Impact = incident?.Impact
                ?? page.Key.Kind switch
                {
                    PageKind.DataAtRisk => Impact.DataAtRisk,
                    PageKind.AllClientsFail => Impact.AllClients,
                    PageKind.SomeClientsFail => Impact.SomeClients,
                    PageKind.QuorumDown => Impact.ClientsSoon,
                    _ => Impact.LessRedundancy,
                },
            Worst = page.Worst?.Impact < impact ? page.Worst : (impact, title),
            Advice = incident?.Advise(sentences) ?? Incident.Join(sentences.Skip(1)),
            Cause = seen[0].Incident?.Cause,
            Remediation = incident?.Remediation ?? [],
            LastActions = incident?.Remediation.Any(step => step.Action != RemediationAction.Wait) is true
                ? [.. incident.Instructions]
                : page.LastActions,
            Conditions = [.. seen.SelectMany(candidate => candidate.Needs).Select(kind => kind.Name).Distinct()],
            Scope = seen.Min(candidate => candidate.Scope) ?? (_evidence.AreWritesClear ? null : page.Scope),
        };
    }

    /// <summary>Returns the incident that supplies the texts; null if no cause is known.</summary>
    private Incident? FindIncidentForText(PageCandidate fault)
    {
        var found = fault.Incident?.Fault is null ? null : fault.Incident;
        return fault.Key.IsAboutImpact && found?.Page is null
            ? shown.FirstOrDefault(incident => incident is { FailsClients: true, Fault: not null }) ?? found
            : found;
    }

    /// <summary>Adds the holds that depend on the pages of causes, which are decided first in each round. After the
    /// round in which a cause ends, <see cref="PageList.ExplainedUntil"/> leaves its requests out.</summary>
    private PageCandidate AddHoldsOfCauses(PageCandidate fault, List<Page> open) =>
        fault
            .HeldBy(
                PageHold.CauseHasJustEnded,
                fault.Trigger == PageTrigger.RequestsFail && before.FindOutageEnd(open) == _now
            )
            .HeldBy(
                PageHold.CauseHasPaged,
                fault.Key.IsAboutImpact
                    && open.Exists(page =>
                        Postpones(page) && !(fault.IsAboutReads && page.Key.Kind == PageKind.OutOfSpace)
                    )
            );

    /// <summary>Whether a cause's page postpones the page about clients. A cause that is gone counts only while its
    /// failed requests are in the last minute, and for one more round, so that the next cause can take over. A faulty
    /// proxy or access service does not explain requests that fail through another service.</summary>
    private bool Postpones(Page page) =>
        page is { Scope: not null, Key.IsAboutImpact: false }
        && _now - page.Since < PageHold.Postponement
        && !(before.At - page.GoneSince >= TrafficWindow.Minute)
        && !(page is { Key.Kind: PageKind.SomeClientsFail, GoneSince: null } && analysis.Clients.FailsElsewhere);

    /// <summary>A one-off check cannot wait, but leaves an outage to the page of its cause.</summary>
    private TimeSpan GetTimeLeft(PageCandidate fault) =>
        analysis.Memory.IsOneOffCheck && !fault.Holds.Contains(PageHold.CauseHasPaged)
            ? default
            : _timers.GetTimeLeft(fault);

    private IEnumerable<PageCandidate> Limit(IEnumerable<PageCandidate> candidates)
    {
        var named = before.Open.Select(page => page.Key).Where(key => key.Subject != PageSubject.Others).ToHashSet();
        foreach (var fault in candidates)
        {
            if (fault.Key.IsAboutImpact || named.Count(key => key.Kind == fault.Key.Kind) < MaxSubjects)
            {
                named.Add(fault.Key);
            }
            yield return named.Contains(fault.Key)
                ? fault
                : fault with
                {
                    Key = new(fault.Key.Kind, PageSubject.Others),
                };
        }
    }
}
