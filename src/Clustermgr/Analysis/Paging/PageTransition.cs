namespace Clustermgr.Analysis.Paging;

/// <summary>What one round of polls shows of the fault of an open page.</summary>
internal enum Sighting
{
    /// <summary>Neither the fault nor its end can be seen.</summary>
    Unknown,
    Seen,

    /// <summary>The fault is seen, and has been for long enough to prove a page that is in doubt.</summary>
    Lasting,

    /// <summary>The fault is not seen now, but its end is still to come.</summary>
    Paused,
    Gone,
}

/// <summary>The transition function of an open page. docs/alerting.md describes the states.</summary>
internal static class PageTransition
{
    /// <param name="isOverruled">Whether another sidecar votes 0 on the page now.</param>
    public static Page Advance(Page page, Sighting sighting, bool isOverruled, DateTimeOffset now)
    {
        page = page with
        {
            IsProven = sighting == Sighting.Lasting || (page is { IsProven: true, IsOverruled: false } && !isOverruled),
            IsOverruled = isOverruled,
        };
        return sighting switch
        {
            Sighting.Seen or Sighting.Lasting => page with
            {
                State = PageState.Firing,
                LastSeen = now,
                GoneSince = null,
            },
            Sighting.Unknown => page with { State = PageState.Held, GoneSince = null },
            Sighting.Paused => page with { State = PageState.Paused, GoneSince = null },
            _ => Recover(page, now),
        };
    }

    private static Page Recover(Page page, DateTimeOffset now)
    {
        // The successes that have ended the pause of requests count toward the hold-down.
        var hasSucceeded = page is { State: PageState.Paused, Key.IsAboutRequests: true };
        var since = page.GoneSince ?? (hasSucceeded ? page.LastSeen : null) ?? now;
        var state = now - since >= page.HoldDown ? PageState.Resolved : PageState.Recovering;
        return page with { State = state, GoneSince = since };
    }
}
