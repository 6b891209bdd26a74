using Clustermgr.Formatting;

namespace Clustermgr.Sources.Access;

/// <summary>The durations of requests, in the buckets that CubeFS uses.</summary>
/// <param name="Buckets">For each bound, the requests that took at most that long; then all requests.</param>
/// <param name="Seconds">The sum of all durations.</param>
public sealed record Histogram(ImmutableArray<long> Buckets, double Seconds)
{
    public static readonly ImmutableArray<int> BoundsMs = [1, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000];

    public static readonly Histogram Empty = new([.. new long[BoundsMs.Length + 1]], 0);

    public long Count => Buckets[^1];

    /// <summary>False if a bucket has fewer requests than the one before it.</summary>
    internal bool IsPlausible =>
        Seconds >= 0 && Buckets.Zip(Buckets.Prepend(0), (count, below) => count >= below).All(holds => holds);

    /// <summary>Describes a duration of a request.</summary>
    public static Message Describe(double seconds) =>
        seconds > 5
            ? Messages.OverFiveSeconds
            : Message.Verbatim(
                seconds < 0.9995
                    ? string.Create(CultureInfo.InvariantCulture, $"{Math.Max(1, 1000 * seconds):0} ms")
                    : string.Create(CultureInfo.InvariantCulture, $"{seconds:0.#} s")
            );

    /// <summary>Above 100 ms the buckets are wide, so the estimate within one would be false precision.</summary>
    public static Message DescribeQuantile(double seconds)
    {
        var bucket = BoundsMs.Count(bound => bound / 1000.0 < seconds);
        if (seconds <= 0.1 || bucket == BoundsMs.Length)
        {
            return Describe(seconds);
        }
        var (from, to) = (
            $"{Describe(BoundsMs[bucket - 1] / 1000.0)}".Split(' '),
            $"{Describe(BoundsMs[bucket] / 1000.0)}"
        );
        return Messages.DurationBetween(to.Split(' ')[1] == from[1] ? from[0] : string.Join(' ', from), to);
    }

    public Histogram Add(Histogram other) => Count == 0 ? other : Add(other, 1);

    internal Histogram Since(Histogram earlier) => Add(earlier, -1);

    /// <summary>Estimates a quantile in seconds, as Prometheus does. Infinite above the last bound, and null for too
    /// few requests: under 10, or under 100 for the 99th percentile.</summary>
    public double? FindQuantile(double share)
    {
        if (Count < Math.Max(10, Math.Round(1 / (1 - share))))
        {
            return null;
        }
        var (rank, below, from) = (share * Count, 0L, 0);
        foreach (var (count, to) in Buckets.Zip(BoundsMs))
        {
            if (count >= rank)
            {
                return (from + ((to - from) * (rank - below) / (count - below))) / 1000;
            }
            (below, from) = (count, to);
        }
        return double.PositiveInfinity;
    }

    private Histogram Add(Histogram other, int sign) =>
        other.Count == 0
            ? this
            : new(
                [.. Buckets.Zip(other.Buckets, (own, more) => own + (sign * more))],
                Seconds + (sign * other.Seconds)
            );
}
