using Clustermgr.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Tests.History;

public sealed class HistoryTests
{
    private static readonly DateTimeOffset StartTime = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly EventSequence _sequence = new();

    [Fact]
    public void HistoryKeepsOneSampleAMinuteForSixHours()
    {
        var history = new ClusterHistory("prod", new(new ManualClock()));
        var analysis = ClusterDiagram.Cluster("1L 2 3");
        for (var second = 0; second < 1000 * 60; second += 20)
        {
            history.Add(new ClusterAnalysis(analysis.Snapshot with { At = StartTime.AddSeconds(second) }));
        }
        Assert.Equal(
            Enumerable.Range(640, 360).Select(minute => StartTime.AddMinutes(minute)),
            history.Samples().Select(sample => sample.At)
        );
    }

    [Fact]
    public void HistoryEvictsTheOldestEventsAndTruncatesLongTexts()
    {
        var history = new ClusterHistory("prod", new(new ManualClock()));
        for (var i = 0; i < 500; i++)
        {
            history.Add(
                new ClusterChange(
                    EventType.DiskSeen,
                    $"{i}{new string('…', 5000)}",
                    true,
                    Message.Verbatim(new string('x', 5000))
                ),
                StartTime.AddSeconds(i)
            );
        }
        var kept = history.Events();
        Assert.Equal(
            Enumerable.Range(300, 200).Select(i => (StartTime.AddSeconds(i), $"{i}{new string('…', 118)}")),
            kept.Select(entry => (entry.At, entry.Change.Subject))
        );
        Assert.All(kept, entry => Assert.Equal(new string('x', 480) + "…", $"{entry.Change.Text}"));
        Assert.Equal(kept.Skip(190), history.Events(after: kept[189].Id));
    }

    [Fact]
    public void EventIdsIncreaseEvenIfTheClockStopsOrGoesBack()
    {
        DateTimeOffset[] times =
        [
            StartTime,
            StartTime,
            StartTime.AddHours(-1),
            StartTime.AddSeconds(1),
            DateTimeOffset.MinValue,
        ];
        var ids = times.Select(_sequence.Next).ToList();
        Assert.Equal(ids.Order().Distinct(), ids);
    }
}
