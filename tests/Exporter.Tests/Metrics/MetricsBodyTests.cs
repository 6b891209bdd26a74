namespace ClustermgrExporter.Tests.Metrics;

public sealed class MetricsBodyTests
{
    [Fact]
    public void SamplesOfAllClustersShareOneFamilyHeaderAndKeepTheirOrder()
    {
        var full = Samples.Full();
        var clusters = new[] { "b", "a", "c" }.Select(name =>
            Samples.Full(snapshot => snapshot with { Cluster = name })
        );

        foreach (var format in Enum.GetValues<MetricsFormat>())
        {
            var page = Samples.Scrape(format, [.. clusters]);
            Assert.Equal(
                ["b", "b", "a", "a", "c", "c"],
                page.All("clustermgr_up").Select(sample => sample.Label("cluster"))
            );
        }
    }

    [Fact]
    public void BothFormatsHaveTheSameSampleLines()
    {
        Assert.Equal(Lines(MetricsFormat.Text004), Lines(MetricsFormat.OpenMetrics1));

        // Compare only cluster series: prometheus-net writes the exporter's own values as 1 in one format and 1.0 in
        // the other.
        static IEnumerable<string> Lines(MetricsFormat format) =>
            Encoding
                .UTF8.GetString(Samples.Bytes(format, Samples.Full()))
                .Split('\n')
                .Where(line => !line.StartsWith('#') && line.Contains("{cluster=\"", StringComparison.Ordinal));
    }

    [Fact]
    public void OnlyExporterMetricsAreExposedWithoutClusters()
    {
        foreach (var format in Enum.GetValues<MetricsFormat>())
        {
            Assert.All(Samples.Scrape(format).Families, family =>
                Assert.Contains(ExporterSeries.All, series => series.Name == family.Name || series.Bare == family.Name)
            );
        }
    }
}
