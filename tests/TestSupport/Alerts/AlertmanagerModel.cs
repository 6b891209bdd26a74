namespace ClustermgrExporter.Tests.Support;

/// <summary>Computes the notifications of an Alertmanager. PagerSequenceTests of the end-to-end tests compares the
/// result with a real one.</summary>
internal sealed class AlertmanagerModel(AlertmanagerRouting routing)
{
    /// <summary>Prometheus repeats a resolved alert at this interval, for 15 minutes.</summary>
    private const int RepeatsEvery = 70;

    /// <summary>An empty group keeps its flush timer until Alertmanager deletes it, up to this much later.</summary>
    private const int DeletedAfter = 30;

    public static AlertmanagerModel Shipped { get; } = new(AlertmanagerRouting.LoadShipped());

    public static AlertmanagerModel Stock { get; } = new(AlertmanagerRouting.Stock);

    /// <summary>The example of version 1.3.0, which has one group for all pages of a cluster.</summary>
    public static AlertmanagerModel Released { get; } =
        new(AlertmanagerRouting.Parse(AlertFiles.Text("tests/Exporter.Tests/Released/alertmanager-3eb57619.yaml")));

    public IEnumerable<(int At, bool IsFiring, string Title, List<SentPage> Firing)> Notify(
        IReadOnlyList<SentPage> pages,
        int seconds
    ) =>
        pages
            .Where(page => !page.Labels.Contains(SentPage.Ticket, StringComparison.Ordinal))
            .GroupBy(page =>
                (
                    routing.GetRoute(page.GetLabel),
                    string.Join(',', routing.GetRoute(page.GetLabel).GroupBy.Select(page.GetLabel))
                )
            )
            .SelectMany(group => NotifyGroup([.. group], pages, seconds))
            .OrderBy(notification => notification.At);

    private IEnumerable<(int At, bool IsFiring, string Title, List<SentPage> Firing)> NotifyGroup(
        List<SentPage> own,
        IReadOnlyList<SentPage> all,
        int seconds
    )
    {
        var route = routing.GetRoute(own[0].GetLabel);
        var (held, firing, resolved) = (
            new Dictionary<string, SentPage>(),
            new HashSet<string>(),
            new HashSet<string>()
        );
        var (flushAt, emptyAt) = (0.0, -DeletedAfter);
        for (var now = 0; now <= seconds; now++)
        {
            foreach (
                var page in own.Where(page => page.From <= now)
                    .GroupBy(page => page.Identity)
                    .Select(same => same.Last())
            )
            {
                if (page.From == now || (now - page.To is >= 0 and <= 900 and var over && over % RepeatsEvery == 0))
                {
                    var exists = held.Count > 0 || now - emptyAt < DeletedAfter;
                    flushAt = exists ? flushAt : now + (page.From == now ? route.Wait.TotalSeconds : 0);
                    held[page.Identity] = page;
                }
            }
            if (now < flushAt)
            {
                continue;
            }

            flushAt = now + route.Interval.TotalSeconds;
            emptyAt = held.Count > 0 ? now : emptyAt;
            var shown = held.Values.Where(page => !IsInhibited(page, all, now)).ToLookup(page => IsFiring(page, now));
            var (fires, ends) = (
                shown[true].Select(page => page.Identity).ToHashSet(),
                shown[false].Select(page => page.Identity).ToHashSet()
            );
            if (
                fires.Count > 0
                    ? !fires.IsSubsetOf(firing) || !ends.IsSubsetOf(resolved)
                    : ends.Count > 0 && firing.Count > 0
            )
            {
                (firing, resolved) = (fires, ends);
                yield return (
                    now,
                    fires.Count > 0,
                    fires.Count > 0 ? shown[true].First().FirstTitle : shown[false].First().LastTitle,
                    [.. shown[true]]
                );
            }
            held = held.Where(entry => IsFiring(entry.Value, now)).ToDictionary();
        }
    }

    private static bool IsFiring(SentPage page, int now) => page.From <= now && !(page.To <= now);

    /// <summary>Prometheus sends the alerts of one evaluation rule by rule, so a flush in that second can miss the
    /// source.</summary>
    private bool IsInhibited(SentPage page, IReadOnlyList<SentPage> all, int now) =>
        all.Any(source =>
            IsFiring(source, now) && source.From < now && routing.Inhibits(source.GetLabel, page.GetLabel)
        );
}
