using Clustermgr.Formatting;
using Clustermgr.Sources.Access;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

/// <summary>How long the writes or the reads of the last five minutes took.</summary>
/// <param name="doAllFail">True while the time of these requests would only be that of their errors.</param>
internal sealed class LatencyDocument(Histogram histogram, bool doAllFail)
{
    /// <summary>Null for too few requests.</summary>
    public PercentileDocument? Median => PercentileDocument.Create(histogram.FindQuantile(0.5));

    public PercentileDocument? P99 => PercentileDocument.Create(histogram.FindQuantile(0.99));

    public Message DescribeMedian() => doAllFail ? UiMessages.NotKnown : Describe(0.5);

    public Message Describe() =>
        doAllFail ? UiMessages.AllFailNow
        : Median is null ? UiMessages.TooFewRequests
        : UiMessages.Percentiles(Describe(0.5), Describe(0.99));

    private Message Describe(double share) =>
        histogram.FindQuantile(share) is { } seconds ? Histogram.DescribeQuantile(seconds) : UiMessages.NotKnown;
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
