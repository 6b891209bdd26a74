using ClustermgrExporter.Commands.Rehearse;

namespace ClustermgrExporter.Tests.Alerts;

/// <summary>A page that Prometheus sends to Alertmanager. Times are in seconds.</summary>
/// <param name="To">When it is sent as resolved; null if it never is.</param>
internal sealed record SentPage(string Alert, string Labels, int From, int? To, string FirstTitle, string LastTitle)
{
    /// <summary>The label scope; empty if the alert has none.</summary>
    public string Scope { get; } = Regex.Match(Labels, @"scope=""(\w+)").Groups[1].Value;
}

/// <summary>Computes the notifications of an Alertmanager with the example's routes and inhibitions.
/// PagerSequenceTests of the end-to-end tests compares the result with a real one.</summary>
internal static class AlertmanagerModel
{
    /// <summary>Prometheus repeats a resolved alert at this interval, for 15 minutes.</summary>
    private const int RepeatsEvery = 70;

    private static readonly AlertmanagerRouting Routing = AlertmanagerRouting.LoadShipped();

    public static IEnumerable<(int At, bool IsFiring, string Title)> Notify(
        IReadOnlyList<SentPage> pages,
        int seconds
    ) =>
        pages
            .GroupBy(page => page.Scope.Length > 0 ? page.Scope : page.Alert)
            .SelectMany(group => NotifyGroup([.. group], pages, seconds))
            .OrderBy(notification => notification.At);

    private static IEnumerable<(int At, bool IsFiring, string Title)> NotifyGroup(
        List<SentPage> own,
        IReadOnlyList<SentPage> all,
        int seconds
    )
    {
        var route = Routing.GetRoute(AlertTimeline.Prefix + own[0].Alert, isPage: true);
        var (held, firing, resolved) = (
            new Dictionary<string, SentPage>(),
            new HashSet<string>(),
            new HashSet<string>()
        );
        var flushAt = 0.0;
        for (var now = 0; now <= seconds; now++)
        {
            foreach (
                var page in own.Where(page => page.From <= now).GroupBy(page => page.Labels).Select(same => same.Last())
            )
            {
                if (page.From == now || (now - page.To is >= 0 and <= 900 and var over && over % RepeatsEvery == 0))
                {
                    flushAt = held.Count > 0 ? flushAt : now + (page.From == now ? route.Wait.TotalSeconds : 0);
                    held[page.Labels] = page;
                }
            }
            if (held.Count == 0 || now < flushAt)
            {
                continue;
            }

            flushAt = now + route.Interval.TotalSeconds;
            var shown = held.Values.Where(page => !IsInhibited(page, all, now)).ToLookup(page => IsFiring(page, now));
            var (fires, ends) = (
                shown[true].Select(page => page.Labels).ToHashSet(),
                shown[false].Select(page => page.Labels).ToHashSet()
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
                    fires.Count > 0 ? shown[true].First().FirstTitle : shown[false].First().LastTitle
                );
            }
            held = held.Where(entry => IsFiring(entry.Value, now)).ToDictionary();
        }
    }

    private static bool IsFiring(SentPage page, int now) => page.From <= now && !(page.To <= now);

    private static bool IsInhibited(SentPage page, IReadOnlyList<SentPage> all, int now) =>
        all.Any(source =>
            IsFiring(source, now)
            && (page.Scope.Length == 0 || source.Scope.Length == 0 || page.Scope == source.Scope)
            && Routing.Inhibitions.Any(rule =>
                rule.Applies(AlertTimeline.Prefix + source.Alert, AlertTimeline.Prefix + page.Alert)
            )
        );
}
