namespace ClustermgrExporter.Tests.Support;

/// <summary>Computes the notifications of an Alertmanager that groups by alertname and cluster. PagerSequenceTests of
/// the end-to-end tests compares the result with a real one.</summary>
/// <param name="interval">The group_interval, in seconds.</param>
internal sealed class AlertmanagerModel(int interval)
{
    /// <summary>Alertmanager's default group_wait.</summary>
    private const int Wait = 30;

    /// <summary>Prometheus repeats a resolved alert at this interval, for 15 minutes.</summary>
    private const int RepeatsEvery = 70;

    /// <summary>An empty group keeps its flush timer until Alertmanager deletes it, up to this much later.</summary>
    private const int DeletedAfter = 30;

    /// <summary>Has the route of the README.</summary>
    public static AlertmanagerModel Recommended { get; } = new(90);

    /// <summary>Has Alertmanager's default delays.</summary>
    public static AlertmanagerModel Stock { get; } = new(300);

    public IEnumerable<(int At, bool IsFiring, string Title, List<SentPage> Firing)> Notify(
        IReadOnlyList<SentPage> pages,
        int seconds
    ) =>
        pages
            .GroupBy(page => (page.Alert, page.GetLabel("cluster")))
            .SelectMany(group => NotifyGroup([.. group], seconds))
            .OrderBy(notification => notification.At);

    private IEnumerable<(int At, bool IsFiring, string Title, List<SentPage> Firing)> NotifyGroup(
        List<SentPage> own,
        int seconds
    )
    {
        var (held, firing, resolved) = (
            new Dictionary<string, SentPage>(),
            new HashSet<string>(),
            new HashSet<string>()
        );
        var (flushAt, emptyAt) = (0, -DeletedAfter);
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
                    flushAt = exists ? flushAt : now + (page.From == now ? Wait : 0);
                    held[page.Identity] = page;
                }
            }
            if (now < flushAt)
            {
                continue;
            }

            flushAt = now + interval;
            emptyAt = held.Count > 0 ? now : emptyAt;
            var shown = held.Values.ToLookup(page => IsFiring(page, now));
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
}
