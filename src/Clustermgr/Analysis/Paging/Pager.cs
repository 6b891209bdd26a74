using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

/// <summary>Opens a page when its fault has lasted, and resolves it when the fault has stayed away.</summary>
internal sealed class Pager(ConditionAnalysis analysis, ImmutableArray<Incident> incidents, PageList before)
{
    /// <summary>The page of an outage's cause postpones the page about its impact by this time at most.</summary>
    public static readonly TimeSpan Postponement = TimeSpan.FromMinutes(10);

    /// <summary>Further subjects of a kind share one page, which bounds the number of series.</summary>
    private const int MaxSubjects = 20;

    /// <summary>A fault that returns within this time is flapping.</summary>
    private static readonly TimeSpan FlapWindow = TimeSpan.FromMinutes(5);

    private static readonly PageKey[] Kinds = [.. Enum.GetValues<PageKind>().Select(kind => new PageKey(kind))];

    private readonly DateTimeOffset _now = analysis.Snapshot.At;
    private readonly PagingSettings _settings = analysis.Snapshot.Settings.Paging;
    private readonly PageEvidence _evidence = new(analysis, incidents);
    private readonly SidecarPages _sidecar = new(analysis.Snapshot);

    private TimeSpan Elapsed => Max(_now - before.At ?? default, default);

    public PageList Decide()
    {
        var candidates = Limit(analysis.Holding.IsEmpty ? [] : new PageFinder(analysis, incidents, before).Find())
            .ToList();
        var faults = candidates.ToLookup(candidate => candidate.Key);
        List<Page> pages = [.. before.Open.Select(page => Advance(page, [.. faults[page.Key]]))];
        List<PendingPage> pending = [];
        // The causes come first, so that they can still postpone the page about the impact.
        foreach (var fault in faults.Where(same => !before.IsOpen(same.Key)).OrderBy(same => same.Key.IsAboutImpact))
        {
            var reasons = fault.Where(one => one.MayOpen && !IsAftermath(one, pages));
            if (reasons.MinBy(one => GetTimeLeft(one, IsPostponed(one, pages))) is not { } next)
            {
                continue;
            }
            var isPostponed = IsPostponed(next, pages);
            var left = GetTimeLeft(next, isPostponed);
            if (left == TimeSpan.Zero)
            {
                pages.Add(Advance(Open(fault.Key), [next, .. fault]));
            }
            else if (!isPostponed)
            {
                pending.Add(new(Describe(Open(fault.Key), [next]) with { Since = _now - GetAge(next) }, left));
            }
        }

        // Pages of one kind resolve together. Otherwise the first to go would notify about the others again.
        var waiting = pages.Where(page => page.State == PageState.Recovering).Select(page => page.Key.Kind);
        var over = pages.FindAll(page => page.State == PageState.Resolved && !waiting.Contains(page.Key.Kind));
        var list = new PageList([.. pages.Except(over).OrderBy(page => page.Key.Kind)], [.. AdvanceTimers(candidates)])
        {
            At = _now,
            LastOutageEnd = before.FindOutageEnd(over),
            Pending = [.. pending],
            Resolved = [.. before.Resolved.Where(page => _now - page.GoneSince <= page.HoldDown + FlapWindow), .. over],
            QuorumVoteFrom = before.QuorumVoteFrom ?? FindFirstQuorumVote(),
        };
        return list with
        {
            Clear = [.. FindClear(list, [.. faults.Select(fault => fault.Key).Where(key => !list.IsOpen(key))])],
        };
    }

    /// <summary>The transition function of one open page.</summary>
    /// <param name="seen">The evidence of its fault right now. The first entry supplies the texts.</param>
    private Page Advance(Page page, List<PageCandidate> seen)
    {
        if (seen.Count > 0)
        {
            return Describe(page, seen) with { State = PageState.Firing, LastSeen = _now, GoneSince = null };
        }
        if (!_evidence.CanSee(page))
        {
            return page with { State = PageState.Held, GoneSince = null };
        }
        if (_evidence.IsPaused(page))
        {
            return page with { State = PageState.Paused, GoneSince = null };
        }
        // The successes that have ended the pause of requests count toward the hold-down.
        var hasSucceeded = page is { State: PageState.Paused, Key.IsAboutRequests: true };
        var since = page.GoneSince ?? (hasSucceeded ? page.LastSeen : null) ?? _now;
        var isOver = _now - since >= page.HoldDown || _sidecar.SkipsHoldDown(page.Key);
        return page with { State = isOver ? PageState.Resolved : PageState.Recovering, GoneSince = since };
    }

    /// <summary>A fault that has come back must stay away for longer than it did the last time.</summary>
    private Page Open(PageKey key)
    {
        var away = _now - before.Resolved.LastOrDefault(page => page.Key == key)?.GoneSince;
        return new(key, _now, Max(_settings.HoldDown, away <= FlapWindow ? away.Value * 1.25 : default), "", "", []);
    }

    private Page Describe(Page page, List<PageCandidate> seen)
    {
        var (sentences, incident) = (seen[0].Sentences, seen[0].Incident?.Fault is null ? null : seen[0].Incident);
        var firstSentence = sentences.FirstOrDefault()?.ToString() ?? page.Key.Subject;
        return page with
        {
            Title = incident?.Title ?? Incident.Shorten(firstSentence.TrimEnd('.')),
            Advice = incident?.Advise(sentences) ?? Incident.Join(sentences.Skip(1)),
            Cause = seen[0].Incident?.Cause,
            Remediation = incident?.Remediation ?? [],
            Conditions = [.. seen.SelectMany(candidate => candidate.Needs).Select(kind => kind.Name).Distinct()],
            Scope = seen.Min(candidate => candidate.Scope) ?? (_evidence.AreWritesClear ? null : page.Scope),
        };
    }

    /// <summary>When a cause ends, the requests that it has failed are still in the newest reading. From the next round
    /// on, <see cref="PageList.ExplainedUntil"/> leaves them out.</summary>
    private bool IsAftermath(PageCandidate fault, List<Page> open) =>
        fault.Trigger == PageTrigger.RequestsFail && before.FindOutageEnd(open) == _now;

    private bool IsPostponed(PageCandidate fault, List<Page> open) =>
        fault is { Key.IsAboutImpact: true, IsOverdue: false }
        && open.Exists(page => Postpones(page) && !(fault.IsAboutReads && page.Key.Kind == PageKind.OutOfSpace));

    /// <summary>A faulty proxy or access service does not explain requests that fail through another one. A page
    /// still counts in the round in which it resolves, so that the next cause can take over.</summary>
    private bool Postpones(Page page) =>
        page is { Scope: not null, Key.IsAboutImpact: false }
        && _now - page.Since < Postponement
        && !(page is { Key.Kind: PageKind.SomeClientsFail, GoneSince: null } && analysis.Clients.FailsElsewhere);

    private TimeSpan GetTimeLeft(PageCandidate fault, bool isPostponed) =>
        analysis.Memory.PagesAtOnce && !isPostponed
            ? default
            : Max(GetDelay(fault, isPostponed) - GetAge(fault), default);

    private TimeSpan GetDelay(PageCandidate fault, bool isPostponed)
    {
        // The verdict on requests has applied their delay already.
        var delay = fault.Trigger == PageTrigger.RequestsFail ? default : _settings.GetDelay(fault.Trigger);
        return Max(fault.MinDelay, isPostponed && fault.Key.IsAboutImpact ? delay + Postponement : delay);
    }

    /// <summary>Returns how long a fault has lasted. It stops counting at the delay, which keeps faults.json as it
    /// is.</summary>
    private TimeSpan GetAge(PageCandidate fault)
    {
        // Until an outage has paged, the time that writes have failed counts, whatever it was blamed on.
        var hasPaged = fault.Key.IsAboutImpact ? before.IsImpactOpen : before.IsOutageOpen;
        var isShared = fault.Trigger == PageTrigger.ClientsCannotWrite && !hasPaged;
        var age = before
            .Timers.Where(timer => timer.Trigger == fault.Trigger && (isShared || timer.Key == fault.Key))
            .Max(timer => (TimeSpan?)timer.Age);
        var isCounting = age < GetDelay(fault, isPostponed: true) && !before.IsOpen(fault.Key);
        return (isCounting ? age + Elapsed : age) ?? default;
    }

    private IEnumerable<PageTimer> AdvanceTimers(List<PageCandidate> candidates)
    {
        var faults = candidates.ToLookup(candidate => (candidate.Key, candidate.Trigger));
        foreach (var fault in faults)
        {
            yield return new(fault.Key.Key, fault.Key.Trigger, fault.Max(GetAge), Away: default);
        }
        foreach (var timer in before.Timers.Where(timer => !faults.Contains((timer.Key, timer.Trigger))))
        {
            // A timer rests while its fault cannot be seen.
            var away = _evidence.CanSee(timer.Key.Kind) ? timer.Away + Elapsed : timer.Away;
            if (away <= timer.Trigger.Tolerance)
            {
                yield return timer with
                {
                    Away = away,
                };
            }
        }
    }

    /// <summary>A process that has started without a leader waits for the hold-down, as the exporters that have paged
    /// do. Otherwise a sidecar that returns with its member would end their page early.</summary>
    private DateTimeOffset? FindFirstQuorumVote() =>
        analysis.Snapshot.Members.Any(member => member is { Up: true, Reading.Raft.Leader: not 0 })
            ? _now + (analysis.Memory.WasPolled ? _settings.HoldDown : default)
            : null;

    private IEnumerable<PageKey> FindClear(PageList list, List<PageKey> pending)
    {
        // An all-clear for a kind would also resolve its open pages that have no vote.
        var undecided = pending.Concat(list.Open.Where(page => !page.HasVote).Select(page => page.Key)).ToList();
        List<PageKey> current = [.. pending, .. list.Open.Select(page => page.Key)];
        return Kinds
            .Where(all => _evidence.CanRuleOut(all.Kind) && !undecided.Exists(key => key.Kind == all.Kind))
            .Where(all => all.Kind != PageKind.QuorumDown || _now >= list.QuorumVoteFrom)
            .Concat(list.Resolved.Where(_evidence.CanSee).Select(page => page.Key))
            .Concat(_evidence.Working)
            .Concat(_evidence.CanSee(PageKind.DiskBroken) ? _sidecar.FindHandledDisks(current) : [])
            .Except(current);
    }

    private IEnumerable<PageCandidate> Limit(IEnumerable<PageCandidate> candidates)
    {
        var named = before.Open.Select(page => page.Key).Where(key => key.Subject != PageKey.Others).ToHashSet();
        foreach (var fault in candidates)
        {
            if (fault.Key.IsAboutImpact || named.Count(key => key.Kind == fault.Key.Kind) < MaxSubjects)
            {
                named.Add(fault.Key);
            }
            yield return named.Contains(fault.Key) ? fault : fault with { Key = new(fault.Key.Kind, PageKey.Others) };
        }
    }

    private static TimeSpan Max(TimeSpan first, TimeSpan second) => first > second ? first : second;
}
