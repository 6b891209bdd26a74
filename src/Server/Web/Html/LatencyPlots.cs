using Clustermgr.Formatting;
using Clustermgr.Sources.Access;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Web.Html;

internal static class LatencyPlots
{
    /// <summary>A time above the last bucket is drawn a little higher than that bucket.</summary>
    private const double Top = 5.5;

    /// <summary>Returns null if no duration is known.</summary>
    public static Markup? Render(ImmutableArray<Sample> samples) =>
        samples.Any(sample => (sample.WriteSeconds.Median ?? sample.ReadSeconds.Median) is not null)
            ? Markup.Join([
                Render(UiMessages.WriteTime, samples, sample => sample.WriteSeconds),
                Render(UiMessages.ReadTime, samples, sample => sample.ReadSeconds),
            ])
            : null;

    private static Markup Render(
        Message title,
        ImmutableArray<Sample> samples,
        Func<Sample, (double? Median, double? P99)> seconds
    ) =>
        new Plot(
            title,
            samples,
            new PlotLine(UiMessages.Median, "data", sample => Limit(seconds(sample).Median)),
            new PlotLine(UiMessages.Percentile99, "calm", sample => Limit(seconds(sample).P99))
        )
        {
            FromZero = true,
            Format = value =>
                value == 0 ? "0"
                : value > 5 ? "> 5 s"
                : $"{Histogram.Describe(value)}",
        }.Render();

    private static double? Limit(double? seconds) => seconds > Top ? Top : seconds;
}
