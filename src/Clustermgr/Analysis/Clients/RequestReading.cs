using Clustermgr.Sources;

namespace Clustermgr.Analysis.Clients;

/// <summary>Consecutive samples that have at least ten requests together.</summary>
/// <param name="Seconds">The reading's weight. Time counts instead of requests, because clients that fail often slow
/// down.</param>
internal sealed record RequestReading(DateTimeOffset From, DateTimeOffset To, RequestCount Count, double Seconds);

internal static class RequestReadings
{
    extension(IEnumerable<RequestReading> readings)
    {
        /// <summary>Takes readings until they cover a time.</summary>
        public List<RequestReading> TakeSeconds(double seconds)
        {
            List<RequestReading> taken = [];
            foreach (var reading in readings)
            {
                if (seconds <= 0)
                {
                    break;
                }
                taken.Add(reading);
                seconds -= reading.Seconds;
            }
            return taken;
        }
    }

    extension(List<RequestReading> readings)
    {
        /// <summary>Averages the share of failures over time; null without readings.</summary>
        /// <param name="minSeconds">If the readings cover less time, the rest counts as free of failures.</param>
        public double? GetFailedShare(double minSeconds = 0) =>
            readings.Count == 0
                ? null
                : readings.Sum(reading => reading.Count.FailedShare * reading.Seconds)
                    / Math.Max(minSeconds, readings.Sum(reading => reading.Seconds));
    }
}
