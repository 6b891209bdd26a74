using Clustermgr.Client;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Alerting.Sending;

/// <param name="IsRetriable">Whether a retry may succeed. False for an invalid request (HTTP 400).</param>
internal sealed record AlertDelivery(Outcome Outcome, string Detail, bool IsRetriable)
{
    /// <summary>With more clock skew than this, Alertmanager resolves alerts too early or too late.</summary>
    private static readonly TimeSpan MaxClockDifference = TimeSpan.FromSeconds(30);

    /// <summary>A warning about clock skew between the exporter and Alertmanager; empty if none was detected.</summary>
    public string ClockWarning { get; private init; } = "";

    public bool Accepted => Outcome == Outcome.Ok;

    /// <summary>Adds a clock skew warning if the response's Date header differs too much from local time.</summary>
    public AlertDelivery WithClock(DateTimeOffset? date, DateTimeOffset now)
    {
        if (date - now is not { } ahead || ahead.Duration() <= MaxClockDifference)
        {
            return this;
        }
        var difference = DurationText.Format(TimeSpan.FromSeconds(Math.Round(ahead.Duration().TotalSeconds)));
        return this with
        {
            ClockWarning =
                $"the clock here is {difference} {(ahead > TimeSpan.Zero ? "behind" : "ahead of")} Alertmanager's, and "
                + "alerts resolve too early or too late; synchronize the clocks",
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
