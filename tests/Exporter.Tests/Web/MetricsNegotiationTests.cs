using ClustermgrExporter.Web;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace ClustermgrExporter.Tests.Web;

public sealed class MetricsNegotiationTests
{
    private const string OpenMetrics = nameof(MetricsFormat.OpenMetrics1);
    private const string Text = nameof(MetricsFormat.Text004);

    [Theory]
    // Accept headers of real clients: Prometheus 3, 2.50, 2.40 and 2.5, protobuf scrapers, vmagent, Grafana Agent, curl
    // and browsers.
    [InlineData(
        "application/openmetrics-text;version=1.0.0;escaping=allow-utf-8;q=0.5,"
            + "application/openmetrics-text;version=0.0.1;q=0.4,"
            + "text/plain;version=1.0.0;escaping=allow-utf-8;q=0.3,text/plain;version=0.0.4;q=0.2,*/*;q=0.1",
        OpenMetrics
    )]
    [InlineData(
        "application/openmetrics-text;version=1.0.0;q=0.5,"
            + "application/openmetrics-text;version=0.0.1;q=0.4,text/plain;version=0.0.4;q=0.3,*/*;q=0.2",
        OpenMetrics
    )]
    [InlineData(
        "application/openmetrics-text;version=1.0.0,application/openmetrics-text;version=0.0.1;q=0.75,"
            + "text/plain;version=0.0.4;q=0.5,*/*;q=0.1",
        OpenMetrics
    )]
    [InlineData("application/openmetrics-text; version=0.0.1,text/plain;version=0.0.4;q=0.5,*/*;q=0.1", OpenMetrics)]
    [InlineData(
        "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited,"
            + "application/openmetrics-text;version=1.0.0;q=0.8,text/plain;version=0.0.4;q=0.5,*/*;q=0.1",
        OpenMetrics
    )]
    [InlineData(
        "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited;q=0.7,"
            + "text/plain;version=0.0.4;q=0.3",
        Text
    )]
    [InlineData("text/plain;version=1.0.0;escaping=allow-utf-8;q=0.5,text/plain;version=0.0.4;q=0.3,*/*;q=0.2", Text)]
    [InlineData("text/plain;version=0.0.4;q=1,*/*;q=0.1", Text)]
    [InlineData("*/*", Text)]
    [InlineData("text/html,application/xhtml+xml,application/xml;q=0.9,image/avif,*/*;q=0.8", Text)]
    // Accept headers with a single media type.
    [InlineData("", Text)]
    [InlineData("text/plain", Text)]
    [InlineData("text/plain; version=0.0.4", Text)]
    [InlineData("text/plain; charset=utf-8", Text)]
    [InlineData("text/*", Text)]
    [InlineData("application/openmetrics-text", OpenMetrics)]
    [InlineData("application/openmetrics-text; version=1.0.0", OpenMetrics)]
    [InlineData("application/openmetrics-text; version=\"1.0.0\"", OpenMetrics)]
    [InlineData("application/openmetrics-text; version=0.0.1", OpenMetrics)]
    [InlineData("Application/OpenMetrics-Text; Version=1.0.0", OpenMetrics)]
    [InlineData("application/openmetrics-text; version=1.0.0; charset=utf-8", OpenMetrics)]
    // Unsupported media types get the text format, which every scraper can read.
    [InlineData("application/openmetrics-text; version=2.0.0", Text)]
    [InlineData("application/json", Text)]
    [InlineData("image/png, audio/*", Text)]
    [InlineData("text/html", Text)]
    [InlineData("nonsense", Text)]
    [InlineData(",,;;q=,", Text)]
    // Accept headers with several media types or with q weights.
    [InlineData("application/openmetrics-text;q=0.2,text/plain;q=0.3", Text)]
    [InlineData("application/openmetrics-text;q=0.3,text/plain;q=0.2", OpenMetrics)]
    [InlineData("text/plain;q=0.201,application/openmetrics-text;q=0.202", OpenMetrics)]
    [InlineData("application/openmetrics-text,text/plain", OpenMetrics)]
    [InlineData("text/plain,application/openmetrics-text", Text)]
    [InlineData("application/openmetrics-text;q=0", Text)]
    [InlineData("application/openmetrics-text;q=0,*/*", Text)]
    [InlineData("*/*;q=0", Text)]
    [InlineData("text/plain;q=0.1,text/*;q=0.9,application/openmetrics-text;q=0.5", OpenMetrics)]
    [InlineData(
        "application/openmetrics-text;version=0.0.1;q=0.9,"
            + "application/openmetrics-text;version=1.0.0;q=0.1,text/plain;q=0.5",
        OpenMetrics
    )]
    public void ExpositionFormatFollowsTheAcceptHeader(string accept, string format) =>
        Assert.Equal(Enum.Parse<MetricsFormat>(format), ContentNegotiation.ChooseFormat(Request("Accept", accept)));

    [Fact]
    public void SeveralAcceptHeadersCountAsOne() =>
        Assert.Equal(
            MetricsFormat.OpenMetrics1,
            ContentNegotiation.ChooseFormat(Request("Accept", "text/plain;q=0.5", "application/openmetrics-text"))
        );

    [Theory]
    [InlineData("", false)]
    [InlineData("gzip", true)]
    [InlineData("GZIP", true)]
    [InlineData("gzip, deflate, br, zstd", true)]
    [InlineData("zstd;q=1, gzip;q=0.2", true)]
    [InlineData("deflate, br", false)]
    [InlineData("identity", false)]
    [InlineData("gzip;q=0", false)]
    public void ResponseIsCompressedOnlyIfTheScraperAcceptsGzip(string acceptEncoding, bool gzip) =>
        Assert.Equal(gzip, ContentNegotiation.AcceptsGzip(Request("Accept-Encoding", acceptEncoding)));

    private static HttpRequest Request(string header, params string[] values)
    {
        var request = new DefaultHttpContext().Request;
        request.Headers[header] = new StringValues(values);
        return request;
    }
}
