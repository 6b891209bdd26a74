using Clustermgr.Client;
using Clustermgr.Formatting;

namespace ClustermgrExporter.AlertSending;

/// <param name="IsRetriable">Whether a retry may succeed. False if the alerts themselves were refused.</param>
internal sealed record AlertDelivery(Outcome Outcome, string Detail, bool IsRetriable)
{
    /// <summary>More clock skew than this shows in the times of texts and of the history.</summary>
    private static readonly TimeSpan MaxClockDifference = TimeSpan.FromSeconds(30);

    /// <summary>A warning about clock skew between the exporter and Alertmanager; empty if none was detected.</summary>
    public string ClockWarning { get; private init; } = "";

    /// <summary>Alertmanager's time, rounded down to seconds; null if the response has none.</summary>
    public DateTimeOffset? Date { get; private init; }

    public bool Accepted => Outcome == Outcome.Ok;

    /// <summary>Adds a clock skew warning if the response's Date header differs too much from local time.</summary>
    public AlertDelivery WithClock(DateTimeOffset? date, DateTimeOffset now)
    {
        if (date - now is not { } ahead || ahead.Duration() <= MaxClockDifference)
        {
            return this with { Date = date };
        }
        var difference = DurationText.Format(TimeSpan.FromSeconds(Math.Round(ahead.Duration().TotalSeconds)));
        return this with
        {
            Date = date,
            ClockWarning =
                $"the clock here is {difference} {(ahead > TimeSpan.Zero ? "behind" : "ahead of")} Alertmanager's, and "
                + "the times in texts differ by as much; synchronize the clocks",
        };
    }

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
