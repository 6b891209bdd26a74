namespace ClustermgrExporter.Tests.Alerting.Sending;

/// <summary>Tests how resolved alerts are resent. Alertmanager sends another notification for each resolved alert that
/// was missing from its last notification.</summary>
public sealed class RepeatedEndsTests
{
    private readonly SendLog _sent = new();

    [Fact]
    public void ResolvedAlertIsResentFor15MinutesRegardlessOfItsEndsAt()
    {
        Play(second => second < 100 ? [Create("A", second)] : []);

        var ends = _sent.All.Where(sent => sent.Message.Resolved).Select(sent => sent.At).ToList();
        Assert.InRange(ends[^1] - ends[0], TimeSpan.FromMinutes(14), TimeSpan.FromMinutes(15));
    }

    [Fact]
    public void ResolvedAlertsAreSentInTheSameBatchAsFiringAlertsOfTheirCluster()
    {
        Play(second =>
            [
                .. new[] { ("A", 0, 130), ("B", 20, 170), ("C", 40, 9999) }
                    .Where(alert => second >= alert.Item2 && second < alert.Item3)
                    .Select(alert => Create(alert.Item1, second)),
            ]
        );

        var batches = _sent
            .All.Where(sent => (sent.At - AlertHarness.Start).TotalSeconds is >= 170 and < 1000)
            .CountBy(sent => sent.At);
        Assert.Equal([3], batches.Select(batch => batch.Value).Distinct());
    }

    private static AlertMessage Create(string name, int second) =>
        new(
            [new("alertname", name), new("cluster", "prod")],
            [],
            AlertHarness.Start,
            AlertHarness.Start.AddSeconds(second + 3600),
            Resolved: false
        );

    private void Play(Func<int, AlertMessage[]> firing)
    {
        for (var second = 0; second < 4000; second += 10)
        {
            _sent.Send(firing(second), second, AlertHarness.Start.AddSeconds(second));
        }
    }
}
