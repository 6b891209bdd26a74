using Clustermgr.Sources.Hosts;

namespace Clustermgr.Sources.Access;

/// <summary>The probes and the recent requests of one access service.</summary>
/// <param name="IsCanary">True for an address that only the canary lists. The canary probes it.</param>
public sealed record AccessRecord(Uri Url, bool IsCanary)
{
    private const int MinRequests = 50;

    /// <summary>The window grows from the minimum until it has <see cref="MinRequests"/>.</summary>
    private static readonly TimeSpan MinWindow = TimeSpan.FromSeconds(35),
        MaxWindow = TimeSpan.FromMinutes(5);

    /// <summary>The start time that one process reports moves a little when its clock is adjusted.</summary>
    private const double StartJitterSeconds = 2;

    public string Name => Url.Authority;

    public ProbeHistory Probes { get; init; } = ProbeHistory.None;

    /// <summary>The ids of the clusters that it serves; null until it was asked, and empty if it does not
    /// say.</summary>
    public IReadOnlyList<ulong>? Clusters { get; init; }

    /// <summary>Why /metrics could not be read the last time; null if it could.</summary>
    public string? ReadFailure { get; init; }

    /// <summary>When an older process last answered at this address, as behind a load balancer.</summary>
    public DateTimeOffset? SwitchedAt { get; private init; }

    /// <summary>The requests between consecutive samples of the window, oldest first.</summary>
    public ImmutableArray<(TimeSpan Length, Traffic Traffic)> Intervals { get; private init; } = [];

    public Traffic Recent { get; private init; }

    /// <summary>Since when requests have kept failing; null while they do not.</summary>
    public DateTimeOffset? FailingSince { get; private init; }

    public DateTimeOffset ReadAt { get; private init; }

    public AccessCounters? Counters { get; private init; }

    /// <param name="failingShare">The share of failures from which the service counts as failing.</param>
    /// <param name="mayReadsFail">Whether a fault is known that makes blobs unreadable.</param>
    public AccessRecord Add(AccessCounters counters, double failingShare, bool mayReadsFail, DateTimeOffset at)
    {
        var before = Counters ?? counters;
        var (writes, reads, cutShort) = (
            counters.Writes.Since(before.Writes),
            counters.Reads.Since(before.Reads),
            counters.CutShort - before.CutShort
        );
        var next = this with { Counters = counters, ReadAt = at, ReadFailure = null };
        var isNewer = counters.StartedAt - before.StartedAt > StartJitterSeconds;
        var isOlder =
            !isNewer
            && (
                before.StartedAt - counters.StartedAt > StartJitterSeconds
                || writes.IsNegative
                || reads.IsNegative
                || cutShort < 0
            );
        if (Counters is null || isNewer || isOlder || at - ReadAt > MaxWindow)
        {
            return next with
            {
                Intervals = [],
                Recent = default,
                FailingSince = null,
                SwitchedAt = isOlder ? at : SwitchedAt,
            };
        }

        var unreadable =
            mayReadsFail || (writes.FailedShare >= failingShare && cutShort * 2 > reads.Succeeded) ? cutShort : 0;
        var intervals = Intervals.Add(
            (
                at - ReadAt,
                new(
                    writes,
                    new(Math.Max(0, reads.Succeeded - cutShort), reads.Failed + unreadable),
                    cutShort - unreadable
                )
            )
        );
        while (
            GetLength(intervals) > MaxWindow
            || (
                GetLength(intervals[1..]) >= MinWindow
                && intervals[1..].Sum(interval => interval.Traffic.All) >= MinRequests
            )
        )
        {
            intervals = intervals[1..];
        }
        var recent = Traffic.Sum(intervals.Select(interval => interval.Traffic));

        // A burst that is over stays in the window, but is not sustained.
        var latest = Traffic.Sum(
            intervals.Select(interval => interval.Traffic).Where(traffic => traffic.All > 0).TakeLast(2)
        );
        var fails =
            (recent.Writes.Fails(failingShare) && latest.Writes.FailedShare is null or > 0)
            || (recent.Reads.Fails(failingShare) && latest.Reads.FailedShare is null or > 0);
        return next with { Intervals = intervals, Recent = recent, FailingSince = fails ? FailingSince ?? at : null };
    }

    public double GetRate(long requests) => requests / Math.Max(1, GetLength(Intervals).TotalSeconds);

    private static TimeSpan GetLength(ImmutableArray<(TimeSpan Length, Traffic Traffic)> intervals) =>
        TimeSpan.FromTicks(intervals.Sum(interval => interval.Length.Ticks));
}
