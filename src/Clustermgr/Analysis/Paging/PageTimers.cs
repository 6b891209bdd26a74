using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

/// <summary>Measures how long each fault has lasted, and how long it must last to page.</summary>
internal sealed class PageTimers(PageList before, DateTimeOffset now, PagingSettings settings)
{
    /// <summary>The page of an outage's cause postpones the page about its impact by this time at most.</summary>
    public static readonly TimeSpan Postponement = TimeSpan.FromMinutes(10);

    /// <summary>A page that was restored or overruled needs its fault for its delay, but no longer than this.</summary>
    private static readonly TimeSpan MaxProof = TimeSpan.FromSeconds(90);

    private readonly TimeSpan _elapsed = Max(now - before.At ?? default, default);

    /// <summary>The outages of a crash loop count double, because probes can miss half of a short one.</summary>
    public TimeSpan GetTimeLeft(PageCandidate fault, bool isPostponed) =>
        Max(GetDelay(fault, isPostponed) - Max(GetAge(fault), 2 * fault.Loop?.GetDowntime(now) ?? default), default);

    public bool HasLasted(PageCandidate fault) =>
        GetAge(fault) >= MaxProof || GetTimeLeft(fault, isPostponed: false) == TimeSpan.Zero;

    /// <summary>Returns how long a fault has lasted. It stops counting at the delay, which keeps faults.json as it
    /// is.</summary>
    public TimeSpan GetAge(PageCandidate fault)
    {
        // Until an outage has paged, the time that writes have failed counts, whatever it was blamed on.
        var hasPaged = fault.Key.IsAboutImpact ? before.IsImpactOpen : before.IsOutageOpen;
        var isShared = fault.Trigger == PageTrigger.ClientsCannotWrite && !hasPaged;
        var age = before
            .Timers.Where(timer => timer.Trigger == fault.Trigger && (isShared || timer.Key == fault.Key))
            .Max(timer => (TimeSpan?)timer.Age);
        var isProven = before.Open.Any(page => page.Key == fault.Key && page.IsProven);
        var isCounting = age < GetDelay(fault, isPostponed: true) && !isProven;
        return (isCounting ? age + _elapsed : age) ?? default;
    }

    /// <param name="canSee">Whether a fault of this kind would be seen. Otherwise its timer rests, as does that of a
    /// held page.</param>
    public IEnumerable<PageTimer> Advance(List<PageCandidate> seen, List<Page> open, Func<PageKind, bool> canSee)
    {
        var faults = seen.ToLookup(candidate => (candidate.Key, candidate.Trigger));
        foreach (var fault in faults)
        {
            yield return new(fault.Key.Key, fault.Key.Trigger, fault.Max(GetAge), Away: default);
        }
        foreach (var timer in before.Timers.Where(timer => !faults.Contains((timer.Key, timer.Trigger))))
        {
            var page = open.Find(one => one.Key == timer.Key);
            var away = canSee(timer.Key.Kind) && page?.State != PageState.Held ? timer.Away + _elapsed : timer.Away;
            // An overruled QuorumDown loses its timers, or a normal election after a partition would page at once.
            // Other pages keep theirs, because a peer also votes 0 between two crashes of a process.
            var beginsAgain = page is { IsOverruled: true, Key.Kind: PageKind.QuorumDown };
            if (away <= timer.Trigger.Tolerance && !beginsAgain)
            {
                yield return timer with
                {
                    Away = away,
                };
            }
        }
    }

    private TimeSpan GetDelay(PageCandidate fault, bool isPostponed)
    {
        // The verdict on requests has applied their delay already.
        var delay = fault.Trigger == PageTrigger.RequestsFail ? default : settings.GetDelay(fault.Trigger);
        return Max(fault.MinDelay, isPostponed && fault.Key.IsAboutImpact ? delay + Postponement : delay);
    }

    private static TimeSpan Max(TimeSpan first, TimeSpan second) => first > second ? first : second;
}
