namespace ClustermgrExporter.Tests.Alerts;

/// <summary>The manual's example rules for Kafka and the members' file systems.</summary>
public sealed class DependencyRulesTests
{
    [Theory]
    [InlineData("6000", "9", "BlobstoreMetadataDiskFull BlobstoreRepairBacklog")]
    [InlineData("5000", "10", "")]
    public void ExampleRulesFireOnlyBeyondTheirThresholds(string lag, string free, string alerts)
    {
        var text = AlertFiles.Text("docs/alerting-reference.md").Split("```yml\n")[1].Split("```")[0];
        var input = new InputSeries(TimeSpan.FromMinutes(1));
        for (var minute = 0; minute <= 30; minute++)
        {
            input.Add(
                new Dictionary<string, string>
                {
                    ["""kafka_consumergroup_lag{partition="0",topic="shard_repair"}"""] = lag,
                    ["""kafka_consumergroup_lag{partition="1",topic="shard_repair"}"""] = lag,
                    ["""kafka_consumergroup_lag{partition="0",topic="blob_delete"}"""] = "9000000",
                    ["""node_filesystem_avail_bytes{mountpoint="/var/lib/clustermgr"}"""] = free,
                    ["""node_filesystem_size_bytes{mountpoint="/var/lib/clustermgr"}"""] = "100",
                }
            );
        }

        var rules = AlertRules.Parse(
            text.Replace("alert: ", $"alert: {AlertTimeline.Prefix}", StringComparison.Ordinal),
            "example"
        );

        Assert.Equal(alerts, string.Join(' ', input.Evaluate(rules).Alerts));
    }
}
