namespace ClustermgrExporter.Tests.Alerting.Sending;

public sealed class SendOrderTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;

    private readonly DeliveredAlerts _delivered = new();
    private readonly Dictionary<string, AlertMessage> _firing = [];

    [Fact]
    public void ASlowAlertmanagerGetsEveryPageAndEachClusterInOneRequest()
    {
        Fire(Enumerable.Range(100, 300).Select(cluster => $"c{cluster}"));

        var batches = Enumerable.Range(0, 30).Select(request => Send(now: request * 8)).ToList();

        Assert.Equal(900, batches[..15].SelectMany(batch => batch).DistinctBy(alert => alert.Key).Count());
        Assert.Equal(900, batches[15..].SelectMany(batch => batch).DistinctBy(alert => alert.Key).Count());
        Assert.All(batches.SelectMany(batch => batch.CountBy(alert => alert.Cluster)), cluster =>
            Assert.Equal(3, cluster.Value)
        );

        Fire(["z"]);
        Assert.Equal("z", Send(now: 240)[0].Cluster);
    }

    [Fact]
    public void AHealthyAlertmanagerGetsAnAlertOnceAMinute()
    {
        Fire(["a", "b"]);

        Assert.Equal([6, 0, 0, 0, 0, 0, 6], Enumerable.Range(0, 7).Select(round => Send(now: round * 10).Count));
    }

    private void Fire(IEnumerable<string> clusters)
    {
        var pages =
            from cluster in clusters
            from page in (string[])["a", "b", "c"]
            select new AlertMessage(
                [new("alertname", page), new("cluster", cluster)],
                [],
                Start,
                Start.AddHours(1),
                Resolved: false
            )
            {
                IsPage = true,
            };
        foreach (var page in pages)
        {
            _firing[page.Key] = page;
        }
    }

    private List<AlertMessage> Send(double now)
    {
        _delivered.Update(new(_firing, now, Start.AddSeconds(now)));
        var batch = _delivered.GetBatch(64);
        _delivered.Add(batch, now);
        return batch;
    }
}
