namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>The example rules for blobnodes, Kafka and the members' file systems.</summary>
public sealed class DependencyRulesTests
{
    [Theory]
    [InlineData("6000", "9", "BlobstoreMetadataDiskFull BlobstoreRepairBacklog")]
    [InlineData("5000", "10", "")]
    public void ExampleRulesFireOnlyBeyondTheirThresholds(string lag, string free, string alerts)
    {
        var series = new Dictionary<string, string>
        {
            ["""kafka_topic_partition_consume_lag{cluster_id="1",partition="0",topic="shard_repair"}"""] = lag,
            ["""kafka_topic_partition_consume_lag{cluster_id="1",partition="1",topic="shard_repair"}"""] = lag,
            ["""kafka_topic_partition_consume_lag{cluster_id="1",partition="0",topic="blob_delete"}"""] = "9000000",
            ["""node_filesystem_avail_bytes{mountpoint="/var/lib/clustermgr"}"""] = free,
            ["""node_filesystem_size_bytes{mountpoint="/var/lib/clustermgr"}"""] = "100",
        };

        Assert.Equal(alerts, Evaluate(series));
    }

    [Theory]
    [InlineData("412", "BlobstoreRequestsPileUp")]
    [InlineData("160", "")]
    public void ABlobnodeIsComparedWithThoseOfItsOwnCluster(string goroutines, string alerts)
    {
        var series = Enumerable
            .Range(1, 14)
            .ToDictionary(
                host => $$"""go_goroutines{cluster="a",instance="b{{host}}",role="blobnode"}""",
                host => host == 1 ? goroutines : "84"
            );
        series["""go_goroutines{cluster="b",instance="large",role="blobnode"}"""] = "5000";

        Assert.Equal(alerts, Evaluate(series));
    }

    /// <summary>The alerts that the rules raise if the series stay the same for half an hour.</summary>
    private static string Evaluate(Dictionary<string, string> series)
    {
        var text = AlertFiles.Text("alerts/extra.rules.example.yaml");
        var input = new InputSeries(TimeSpan.FromMinutes(1));
        for (var minute = 0; minute <= 30; minute++)
        {
            input.Add(series);
        }

        var rules = AlertRules.Parse(
            text.Replace("alert: ", $"alert: {AlertTimeline.Prefix}", StringComparison.Ordinal),
            "example"
        );
        return string.Join(' ', input.Evaluate(rules).Alerts);
    }
}
