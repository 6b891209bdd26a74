using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

internal static class PagingReader
{
    /// <summary>The longest scrape interval that the rules support.</summary>
    private static readonly TimeSpan MinHoldDown = TimeSpan.FromMinutes(1);

    /// <summary>A failed disk that is repaired at once counts as failed for only 90 s.</summary>
    private static readonly TimeSpan MaxDiskBrokenDelay = TimeSpan.FromMinutes(1);

    public static PagingSettings Read(ConfigSection top)
    {
        var settings = PagingSettings.Default;
        if (top.Section("paging") is not { } paging)
        {
            return settings;
        }
        var delays = paging.Section("delays");
        settings = new()
        {
            HoldDown = paging.Duration("hold_down") ?? settings.HoldDown,
            ExpiredPercent = paging.Parse<double?>("expired_percent", ParsePercent) ?? settings.ExpiredPercent,
            FailingPercent = paging.Parse<double?>("failing_percent", ParsePercent) ?? settings.FailingPercent,
            Delays = delays is null ? settings.Delays : settings.Delays.AddRange(ReadDelays(delays)),
        };
        if (settings.HoldDown < MinHoldDown)
        {
            paging.Error("hold_down", "must be at least 1m, or a page could begin and end between two scrapes");
        }
        if (settings.GetDelay(PageTrigger.DiskBroken) > MaxDiskBrokenDelay)
        {
            delays!.Error(
                "disk_broken",
                "must be at most 1m, or a disk that is being repaired might never page; to make it a ticket, "
                    + "print the rules with --set=DiskBroken.severity=warning"
            );
        }
        return settings;
    }

    private static IEnumerable<KeyValuePair<PageTrigger, TimeSpan>> ReadDelays(ConfigSection delays) =>
        from trigger in PageTrigger.All
        let delay = delays.DurationOrOff(trigger.Key)
        where delay is not null
        select KeyValuePair.Create(trigger, delay.Value);

    private static Parsed<double?> ParsePercent(string text) =>
        double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var percent)
        && percent is >= 1 and <= 100
            ? percent
            : new Invalid($"{Quoted.From(text)} must be a number from 1 to 100, such as 5 or 2.5");
}
