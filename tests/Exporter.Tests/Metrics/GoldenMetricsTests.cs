namespace ClustermgrExporter.Tests.Metrics;

public sealed class GoldenMetricsTests
{
    [Theory]
    [InlineData(nameof(MetricsFormat.Text004), "full-page.txt")]
    [InlineData(nameof(MetricsFormat.OpenMetrics1), "full-page.openmetrics.txt")]
    public void ExpositionOfAllSeriesMatchesTheGoldenFile(string format, string file)
    {
        var bytes = Samples.Bytes(Enum.Parse<MetricsFormat>(format), Samples.Full());

        // Mask the runtime metrics and the build info, which differ between runs.
        var lines = Encoding
            .UTF8.GetString(bytes)
            .Split('\n')
            .Select(line =>
                line.StartsWith("dotnet_", StringComparison.Ordinal) ? line[..line.LastIndexOf(' ')] + " 0"
                : line.StartsWith("clustermgr_exporter_build_info", StringComparison.Ordinal) ? "(build)"
                : line
            );
        GoldenFile.AssertMatches($"tests/Exporter.Tests/Golden/{file}", string.Join('\n', lines));
    }

    [Fact]
    public void MetricsDocumentationMatchesTheCatalogue()
    {
        var markdown = new StringWriter { NewLine = "\n" };
        CatalogueMarkdown.Write(markdown, ExporterSeries.All);

        GoldenFile.AssertMatches("docs/metrics.md", markdown.ToString());
    }

    [Fact]
    public void ClusterExposesOnlyZeroCountersBeforeItsFirstPoll()
    {
        var analysis = new ClusterAnalysis(Samples.Snapshot("new", Samples.Member("a:1")));

        var page = Samples.Scrape(MetricsFormat.Text004, analysis);

        var ofCluster = page.Families.Where(family =>
            family.Name.StartsWith("clustermgr_", StringComparison.Ordinal)
            && family.Name != "clustermgr_command_info"
            && ExporterSeries.All.All(series => series.Name != family.Name)
        );
        Assert.Equal(
            ["clustermgr_polls_total", "clustermgr_raft_leader_changes_total"],
            ofCluster.Select(family => family.Name)
        );
        Assert.All(ofCluster.SelectMany(family => family.Samples), sample => Assert.Equal("0", sample.Text));
        Assert.Equal(
            ["cluster=new", "member=a:1", "endpoint=stat", "outcome=ok"],
            page.All("clustermgr_polls_total").First().Pairs
        );
    }
}
