using Clustermgr.Formatting;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Web.Reports;

/// <summary>The space of the blobnodes, and how long it lasts. Unknown values are null.</summary>
internal sealed class CapacityReport(ClusterStatus status)
{
    /// <summary>Raw bytes, with parity.</summary>
    public long? UsedBytes => Space?.Used;

    public long? TotalBytes => Space?.Total;

    /// <summary>How much more data clients can write.</summary>
    public long? WritableBytes => Space?.Writable;

    /// <summary>How much of the writable space goes each day, at the rate of the forecast.</summary>
    public long? GrowthBytesPerDay =>
        Forecast is { Seconds: > 0 } forecast ? (long?)(WritableBytes * 86_400.0 / forecast.Seconds) : null;

    public double? DaysUntilFull => Forecast?.Days;

    public string? FullAt => JsonText.FormatTime(FullOn);

    /// <summary>The growth that the forecast follows: that of the last hour, or of the busiest recent day.</summary>
    public string? ForecastBy =>
        Forecast is null ? null
        : Forecast.IsByLastHour ? "hour"
        : "day";

    public FullestIdc? FullestIdc =>
        Space is null
            ? null
            : status
                .Analysis.Storage.Reserves.Where(idc => idc.Usable + idc.Used > 0)
                .Select(idc => new FullestIdc(idc.Idc, Math.Round((double)idc.Usable / (idc.Usable + idc.Used), 4)))
                .MinBy(idc => idc.FreeShare);

    internal Message DescribeForecast()
    {
        var known = status.Snapshot.ToWallClock(status.Snapshot.BeganAt) + TimeSpan.FromHours(1);
        var basis = Forecast?.IsByLastHour is true ? UiMessages.ByLastHour : UiMessages.ByBusiestDay;
        return (SpaceForecast.IsFull(status.Analysis), Forecast, GrowthBytesPerDay) switch
        {
            (true, _, _) => UiMessages.Named(UiMessages.ForecastLabel, UiMessages.ItIsFull),
            (false, _, _) => UiMessages.NoForecastWhileBlocked,
            (_, { IsOverAYear: true }, _) => UiMessages.LastsOverAYear(basis),
            (_, { Days: { } days }, { } growth) => UiMessages.Forecast(
                ByteSizeText.Format(growth),
                basis,
                days,
                FormatDate(FullOn!.Value)
            ),
            _ when Space is null => UiMessages.Named(UiMessages.ForecastLabel, UiMessages.NotKnown),
            _ when status.Snapshot.WallClockAt < known => UiMessages.NoForecastBefore(
                IncidentMarkdown.FormatTime(known)
            ),
            _ => UiMessages.NoGrowthSeen,
        };
    }

    internal Message SummarizeForecast() =>
        SpaceForecast.IsFull(status.Analysis) is true ? UiMessages.ItIsFull
        : Forecast is { IsOverAYear: true } ? UiMessages.NotFullWithinAYear
        : FullOn is { } date ? UiMessages.FullOn(FormatDate(date))
        : UiMessages.NoForecast;

    private static string FormatDate(DateTimeOffset time) => IncidentMarkdown.FormatTime(time)[..10];

    /// <summary>Null also if the date is over a century away.</summary>
    private DateTimeOffset? FullOn =>
        DaysUntilFull < 36_500 ? status.Snapshot.WallClockAt.AddSeconds(Forecast!.Seconds) : null;

    private SpaceReading? Space => status.Analysis.Storage.LeaderStat?.Blobnodes;

    private SpaceForecast? Forecast => status.SpaceLasts;
}

/// <param name="FreeShare">The share of its chunks that can take a unit.</param>
internal sealed record FullestIdc(string Idc, double FreeShare);
