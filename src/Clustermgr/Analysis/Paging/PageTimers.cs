using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

/// <summary>Measures how long each fault has lasted, and how long it must last to page.</summary>
internal sealed class PageTimers(PageList before, DateTimeOffset now, PollSettings settings)
{
    /// <summary>A page that was restored or overruled is proven when its fault has lasted for the delay, or for this
    /// time.</summary>
    private static readonly TimeSpan MaxProof = TimeSpan.FromSeconds(90);

    private readonly TimeSpan _elapsed = Max(now - before.At ?? default, default);

    /// <summary>The outages of a crash loop count double, because probes can miss half of a short one.</summary>
    public TimeSpan GetTimeLeft(PageCandidate fault) =>
        Max(GetDelay(fault) - Max(GetAge(fault), 2 * fault.Loop?.GetDowntime(now) ?? default), default);

    public bool HasLasted(PageCandidate fault) => GetAge(fault) >= MaxProof || GetTimeLeft(fault) == TimeSpan.Zero;

    /// <summary>Returns how long a fault has lasted. The age stops at the longest delay that the fault can get, so that
    /// faults.json stops changing.</summary>
    public TimeSpan GetAge(PageCandidate fault)
    {
        // Until an outage has paged, all the time in which writes have failed counts, whichever cause was blamed.
        var hasPaged = fault.Key.IsAboutImpact ? before.IsImpactOpen : before.IsOutageOpen;
        var isShared = fault.Trigger == PageTrigger.ClientsCannotWrite && !hasPaged;
        var age = before
            .Timers.Where(timer => timer.Trigger == fault.Trigger && (isShared || timer.Key == fault.Key))
            .Max(timer => (TimeSpan?)timer.Age);
        var isProven = before.Open.Any(page => page.Key == fault.Key && page.IsProven);
        var longest = GetDelay(fault, fault.Key.IsAboutImpact ? fault.Holds.Add(PageHold.CauseHasPaged) : fault.Holds);
        var isCounting = age < longest && !isProven;
        return (isCounting ? age + _elapsed : age) ?? default;
    }

    /// <param name="canSee">Whether a fault of a kind would be seen. If not, the fault's timer pauses. So does the
    /// timer of a held page.</param>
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

    /// <summary>Returns how long a fault must last: the longest delay of its trigger and its holds.</summary>
    public TimeSpan GetDelay(PageCandidate fault) => GetDelay(fault, fault.Holds);

    private TimeSpan GetDelay(PageCandidate fault, ImmutableArray<PageHold> holds)
    {
        // RequestAlarm has applied the delay of requests already.
        var delay = fault.Trigger == PageTrigger.RequestsFail ? default : settings.Paging.GetDelay(fault.Trigger);
        return holds.IsEmpty ? delay : holds.Max(hold => hold.GetDelay(delay, settings));
    }

    private static TimeSpan Max(TimeSpan first, TimeSpan second) => first > second ? first : second;
}
