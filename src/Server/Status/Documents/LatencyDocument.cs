using Clustermgr.Formatting;
using Clustermgr.Sources.Access;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

/// <summary>How long the writes or the reads of the last five minutes took.</summary>
internal sealed class LatencyDocument(Histogram histogram)
{
    /// <summary>Null for too few requests.</summary>
    public PercentileDocument? Median => PercentileDocument.Create(histogram.FindQuantile(0.5));

    public PercentileDocument? P99 => PercentileDocument.Create(histogram.FindQuantile(0.99));

    public Message Describe() =>
        histogram.FindQuantile(0.5) is { } median
            ? UiMessages.Percentiles(
                Histogram.Describe(median),
                histogram.FindQuantile(0.99) is { } tail ? Histogram.Describe(tail) : UiMessages.NotKnown
            )
            : UiMessages.TooFewRequests;
}

/// <param name="Over">True if the value is greater than <paramref name="Seconds"/>, the bound of the last
/// bucket.</param>
internal sealed record PercentileDocument(double Seconds, bool Over)
{
    public static PercentileDocument? Create(double? seconds) =>
        seconds is { } known
            ? new(Math.Round(Math.Min(known, Histogram.BoundsMs[^1] / 1000.0), 4), double.IsInfinity(known))
            : null;
}
