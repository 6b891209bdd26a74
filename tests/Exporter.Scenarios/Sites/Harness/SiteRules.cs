namespace ClustermgrExporter.Scenarios.Sites.Harness;

/// <summary>What must hold at each site, whatever the golden file says.</summary>
internal enum SiteRule
{
    /// <summary>Without a fault, exactly the alerts fire that the site lists.</summary>
    Quiet,

    /// <summary>Without a fault, a blobnode is safe to stop, unless the site says why not.</summary>
    Safe,

    /// <summary>A fault sends each page that it sends at the plain site.</summary>
    Pages,

    /// <summary>Each such page comes at most two minutes later than at the plain site.</summary>
    InTime,

    /// <summary>A fault sends no further page.</summary>
    NoMore,

    /// <summary>Each page of a fault resolves.</summary>
    Resolves,

    /// <summary>During a fault, status does not exit with 0.</summary>
    Reported,
}

internal static class SiteRules
{
    private static readonly TimeSpan MaxLateness = TimeSpan.FromMinutes(2);

    public static IEnumerable<SiteRule> FindBroken(SitePair pair) =>
        from rule in pair.Fault == SiteTable.Nothing ? CheckWithoutFault(pair) : CheckWithFault(pair)
        where !rule.Holds
        select rule.Rule;

    private static (SiteRule Rule, bool Holds)[] CheckWithoutFault(SitePair pair)
    {
        var (site, outcome) = (pair.Site, SiteOutcome.Get(pair));
        var hasListedAlerts =
            outcome.Alerts.PageNames.SequenceEqual(IncidentTable.ParsePages(site.Alerts))
            && outcome.Alerts.TicketNames.ToHashSet().SetEquals(IncidentTable.ParseTickets(site.Alerts));
        SiteMoment[] moments = [outcome.During, outcome.After];
        return
        [
            (SiteRule.Quiet, hasListedAlerts),
            (SiteRule.Safe, moments.All(moment => (moment.WithoutHost == 0) == (site.WhyUnsafe is null))),
        ];
    }

    private static (SiteRule Rule, bool Holds)[] CheckWithFault(SitePair pair)
    {
        var outcome = SiteOutcome.Get(pair);
        var (pages, expected) = (FindPagesOfFault(pair), FindPagesOfFault(pair with { Site = SiteTable.Plain }));
        var (byName, expectedByName) = (pages.ToLookup(page => page.Name), expected.ToLookup(page => page.Name));
        return
        [
            (SiteRule.Pages, expectedByName.All(due => byName.Contains(due.Key))),
            (
                SiteRule.InTime,
                expectedByName.All(due =>
                    byName[due.Key].Take(1).All(page => page.From <= due.First().From + MaxLateness)
                )
            ),
            (SiteRule.NoMore, byName.All(sent => sent.Count() <= expectedByName[sent.Key].Count())),
            (SiteRule.Resolves, pages.TrueForAll(page => page.To < outcome.End)),
            (SiteRule.Reported, outcome.During.Status != 0),
        ];
    }

    /// <summary>Leaves out the pages that the site lists, if they began before the fault.</summary>
    private static List<Firing> FindPagesOfFault(SitePair pair) =>
        [
            .. SiteOutcome
                .Get(pair)
                .Alerts.Pages.Where(page =>
                    page.From >= TimeSpan.Zero || !IncidentTable.ParsePages(pair.Site.Alerts).Contains(page.Name)
                ),
        ];
}
