using Clustermgr.Client;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Alerting.Sending;

/// <param name="IsRetriable">Whether a retry may succeed. False if the alerts themselves were refused.</param>
internal sealed record AlertDelivery(Outcome Outcome, string Detail, bool IsRetriable)
{
    /// <summary>More clock skew than this shows in the times of texts and of the history.</summary>
    private static readonly TimeSpan MaxClockDifference = TimeSpan.FromSeconds(30);

    /// <summary>Alertmanager's time, rounded down to seconds; null if the response has none.</summary>
    public DateTimeOffset? Date { get; init; }

    /// <summary>How far Alertmanager's clock is ahead of this one; null if the response does not tell.</summary>
    public TimeSpan? Ahead { get; init; }

    /// <summary>Empty unless the two clocks differ too much.</summary>
    public string ClockWarning =>
        Ahead?.Duration() is { } skew && skew > MaxClockDifference
            ? $"the clock here is {DurationText.Format(TimeSpan.FromSeconds(Math.Round(skew.TotalSeconds)))} "
                + $"{(Ahead > TimeSpan.Zero ? "behind" : "ahead of")} Alertmanager's, and "
                + "the times in texts differ by as much; synchronize the clocks"
            : "";

    public bool Accepted => Outcome == Outcome.Ok;

    /// <summary>Describes a timeout or a failure of the connection.</summary>
    public static AlertDelivery FromException(Exception e, Uri url, TimeSpan timeout)
    {
        var (outcome, detail) =
            e is TimeoutException
                ? (Outcome.Timeout, $"no answer within {timeout.TotalSeconds} s")
                : TransportFailure.FromException(e, url.Scheme);
        return new(outcome, detail, IsRetriable: true);
    }
}
