using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Evaluation;

/// <summary>Derives the forecast that people see from the series of a cluster's rules. No rule reads it.</summary>
internal sealed class SpaceForecaster
{
    private const double Hour = TimeSpan.SecondsPerHour;

    /// <summary>After a restart, it takes the rules this long to have an hour of samples again.</summary>
    private const double GrowthKeptSeconds = Hour + 600;

    private double _grownAt;

    /// <summary>The share of all space that new data has filled in the last hour; null if unknown.</summary>
    public double? HourlyGrowth { get; private set; }

    /// <param name="now">The monotonic time in seconds.</param>
    public void Remember(double? growth, double now) => (HourlyGrowth, _grownAt) = (growth, now);

    /// <summary>Returns the shorter of the hourly and the daily forecast.</summary>
    /// <param name="isPaging">True while WritableSpaceCritical is active, whose forecast counts all growth.</param>
    public SpaceForecast? Find(Instant at, bool isPaging)
    {
        var filled = Find(at, "cubefs_cluster_node_type:clustermgr_space_filled:ratio1h");
        if (filled is not null || at.MonotonicSeconds - _grownAt > GrowthKeptSeconds)
        {
            Remember(
                filled > 0 && FindRiseAbovePeak(at) is { } rise && rise < filled ? rise : filled,
                at.MonotonicSeconds
            );
        }
        var byDay = Find(at, "cluster_node_type:clustermgr_space_lasts:seconds");
        var byHour = ((isPaging ? filled : null) ?? HourlyGrowth) is > 0 and var growth
            ? Hour * Find(at, "cluster_node_type:clustermgr_space_writable:ratio") / growth
            : null;
        return byHour is { } sooner && !(byDay <= sooner) ? new(sooner, IsByLastHour: true)
            : byDay is { } seconds ? new(seconds, IsByLastHour: false)
            : null;
    }

    /// <summary>Used space omits a broken disk, and grows back during its repair. As in the daily forecast, it counts
    /// only above its peak of the two days before.</summary>
    private static double? FindRiseAbovePeak(Instant at)
    {
        var times = at.Store.Times;
        var (first, last) = (times.At(at.MonotonicSeconds - (49 * Hour)), times.At(at.MonotonicSeconds - Hour));
        var peak = Select(at, "cubefs_cluster_node_type:clustermgr_space_used_bytes:hourly")
            .SelectMany(series => series.GetRuns(first, last))
            .Max(run => (double?)run.Value);
        return (Find(at, "clustermgr_space_used_bytes") - peak) / Find(at, "clustermgr_space_total_bytes");
    }

    private static double? Find(Instant at, string name) => Select(at, name).Max(series => series.At(at.Sample));

    private static IEnumerable<TimeSeries> Select(Instant at, string name) =>
        at.Store.Find(name).Where(series => series.Labels["node_type"] == "blobnode");
}
