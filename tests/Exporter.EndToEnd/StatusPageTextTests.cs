namespace ClustermgrExporter.EndToEnd;

/// <summary>The status page must show names and values that contain HTML as plain text.</summary>
public sealed class StatusPageTextTests(Chromium chromium)
{
    /// <summary>JavaScript that counts the elements that exist only if a value was interpreted as HTML.</summary>
    private const string Injected =
        "() => document.querySelectorAll('main img, main script, main iframe, main [onerror], main [style]').length";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ClusterAndIdcNamesContainingHtmlAreShownAsText()
    {
        const string Name = "<img src=x onerror=alert(1)>\"'&",
            Idc = "<b onclick=alert(2)>\"\n";
        var cluster = WatchedClusters.Cluster(new SimulatorOptions { Idcs = [Idc, "z1"] });
        Assert.True(cluster.Simulated.SetDisk(1, SimulatedDiskStatus.Broken));
        await using var watched = await WatchedClusters.StartAsync(
            [(Name, cluster), ("other", WatchedClusters.Cluster())],
            Ct
        );
        await using var opened = await chromium.OpenAsync(watched.Root);

        await opened.GoAsync("");
        await opened.Page.GetByText(" is broken").First.WaitForAsync();
        Assert.Equal(0, await opened.Page.EvaluateAsync<int>(Injected));

        await opened.Page.GetByRole(AriaRole.Link, new() { Name = Name }).ClickAsync();
        await Assertions.Expect(opened.Page.Locator("h1")).ToHaveTextAsync(Name);
        await Assertions.Expect(opened.Page.Locator(".idcs")).ToContainTextAsync("<b onclick=alert(2)>\"");
        Assert.Equal(0, await opened.Page.EvaluateAsync<int>(Injected));

        await opened.GoAsync($"?cluster={Uri.EscapeDataString(Name)}");
        await Assertions.Expect(opened.Page.Locator("h1")).ToHaveTextAsync(Name);
        opened.AssertNoBrowserErrors();
    }

    /// <summary>The foreign response could be, for example, the login page of a proxy whose session has
    /// expired.</summary>
    [Theory]
    [InlineData(200, "Something else answers than the exporter.")]
    [InlineData(502, "The exporter answers with 502.")]
    public async Task ResponseThatIsNotFromTheExporterIsReportedAndNotRendered(int status, string told)
    {
        var cluster = WatchedClusters.Cluster();
        await using var watched = await WatchedClusters.StartAsync([("prod", cluster)], Ct);
        await using var opened = await chromium.OpenAsync(watched.Root);
        await opened.GoAsync("");
        await opened.Page.RouteAsync($"{watched.Root}", route => route.FulfillAsync(
                new()
                {
                    Status = status,
                    ContentType = "text/html",
                    Body = "<!doctype html><main id=status>Log in<img src=x></main>",
                }
            ));

        await Assertions.Expect(opened.Page.Locator(".lost")).ToContainTextAsync(told);

        await Assertions.Expect(opened.Page.Locator("h1")).ToHaveTextAsync("prod");
        Assert.Equal(0, await opened.Page.EvaluateAsync<int>(Injected));
        opened.AssertNoBrowserErrors(complaint => complaint.Contains("502", StringComparison.Ordinal));
    }
}
