using Clustermgr.Sources;
using Clustermgr.Sources.Access;

namespace Clustermgr.Analysis.Clients;

/// <summary>What the window of requests shows of the writes, or of the reads. A measurement has no other
/// state.</summary>
/// <param name="Recent">The last minute, or more at low traffic.</param>
/// <param name="NewestReading">The newest sample, or as many samples as have ten requests together.</param>
/// <param name="Current">The requests whose share of failures people see.</param>
internal readonly record struct RequestMeasurement(
    RequestCount Recent,
    RequestCount LastMinute,
    RequestCount LastHalfMinute,
    RequestCount NewestReading,
    RequestCount Current
)
{
    /// <param name="kind">Selects the writes or the reads.</param>
    /// <param name="share">The share of failures from which requests count as failing.</param>
    public static RequestMeasurement From(
        TrafficWindow window,
        Func<Traffic, RequestCount> kind,
        DateTimeOffset now,
        double share
    ) =>
        new(
            window.GetRecent(kind, now),
            window.Sum(kind, now, TrafficWindow.Minute, minRequests: 0).Count,
            window.Sum(kind, now, TrafficWindow.HalfMinute, minRequests: 0).Count,
            window.GetNewest(kind, now),
            window.GetCurrent(kind, now, share).Count
        );
}
