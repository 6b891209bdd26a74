using Clustermgr.Collection;

namespace ClustermgrExporter.Polling;

/// <summary>Rate-limits a poll that costs the cluster a quorum round trip. The poll runs at its interval, or earlier if
/// it is due.</summary>
/// <param name="first">The time between the first and the second poll; at most the interval.</param>
/// <param name="slack">How early a tick may be and still count as on time.</param>
internal sealed class ScheduledRead(
    Source source,
    ReadSchedule schedule,
    TimeSpan interval,
    TimeSpan first,
    TimeSpan slack,
    TimeProvider time
)
{
    private TimeSpan _wait = first;
    private long? _began;
    private LastPoll _last;

    public async Task TickAsync(CancellationToken ct)
    {
        var early = _began is { } began && time.GetElapsedTime(began) < _wait - slack;
        if (early && !source.IsDue(schedule, _last))
        {
            return;
        }
        _last = _last with { EarlyPolls = early ? _last.EarlyPolls + 1 : 0 };
        if (_began is not null)
        {
            _wait = interval;
        }
        _began = time.GetTimestamp();
        _last = new(await source.Poll(schedule, ct), _last.EarlyPolls);
    }
}
