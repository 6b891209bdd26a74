using ClustermgrExporter.Web;
using Microsoft.AspNetCore.Http;

namespace ClustermgrExporter.Tests.Web;

public sealed class ReportPageTests
{
    [Fact]
    public async Task TheReportOfAllClustersShowsOneLinkedLineForEachAndCopiesEverything()
    {
        await using var site = await StatusSite.StartAsync("prod", "test");

        var page = WebUtility.HtmlDecode(await site.TextAsync("/?report=24h"));

        var copied = Regex.Match(page, "(?s)<pre.*</pre>").Value;
        var shown = page.Replace(copied, "", StringComparison.Ordinal);
        Assert.Matches(@"- prod: .*0 incidents, 0 failed disks.*; no forecast\n(?s).*## test\n.*### Capacity", copied);
        Assert.Matches("""<a href="\?cluster=test&report=24h">test</a>: [^<]*0 failed disks""", shown);
        Assert.DoesNotContain("<h2", shown, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("report", "7d"), InlineData("report=", "7d"), InlineData("report=1d", "24h")]
    [InlineData("report=3h", "")]
    public async Task TheChosenPeriodIsMarked(string query, string marked)
    {
        await using var site = await StatusSite.StartAsync("prod");

        var page = await site.TextAsync($"/?{query}");

        Assert.Equal(marked, Regex.Match(page, """report=(\w+)" aria-current""").Groups[1].Value);
    }

    [Fact]
    public async Task AnInvalidPeriodIsAnError()
    {
        await using var site = await StatusSite.StartAsync("prod");

        var page = await site.TextAsync("/?report=week", HttpStatusCode.BadRequest);

        Assert.Contains("is not a duration", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task AnIncidentLinksItsTimeline()
    {
        using var recorded = new RecordedCluster();
        recorded.Run(120, "disk 5 broken");
        await using var site = await StatusSite.StartAsync(recorded.Polled, seconds: 0);

        var page = await site.TextAsync("/?report");

        Assert.Contains($"href=\"?incident={Assert.Single(recorded.Incidents).Id}", page, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public async Task APageIsRenderedOnlyIfItsReaderStillWaits(bool hasLeft)
    {
        using var recorded = new RecordedCluster();
        var (registry, clock) = (recorded.Polled.Registry, recorded.Polled.Clock);
        var telemetry = new ExporterTelemetry(() => new ConfigState(true, Samples.Now, 1), () => Samples.Process);
        var endpoint = new StatusEndpoint(registry, "/metrics", [], new(telemetry, clock), new(registry, clock));
        var context = new DefaultHttpContext { RequestAborted = new(canceled: hasLeft) };

        await endpoint.ServeAsync(context);

        Assert.Equal(hasLeft, context.Response.Headers.ContentSecurityPolicy.Count == 0);
    }
}
