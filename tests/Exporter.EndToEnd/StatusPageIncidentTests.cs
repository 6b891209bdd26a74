using static Microsoft.Playwright.Assertions;

namespace ClustermgrExporter.EndToEnd;

/// <summary>The steps of someone on call, on a page that stays open while it refreshes.</summary>
public sealed class StatusPageIncidentTests(Chromium chromium)
{
    private static readonly BrowserNewContextOptions Phone = new()
    {
        ViewportSize = new() { Width = 390, Height = 800 },
        Permissions = ["clipboard-read", "clipboard-write"],
    };

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task RefreshesKeepWhatIsOpenedTypedSelectedAndScrolled()
    {
        await using var watched = await StartAsync(WatchedClusters.Cluster());
        await using var opened = await OpenAsync(watched);
        var page = opened.Page;
        await page.Locator(".incident summary").First.ClickAsync();
        await page.Locator("#find-text").PressSequentiallyAsync("disk 5");
        await Expect(page.Locator(".find tbody tr")).ToHaveCountAsync(1);
        await page.EvaluateAsync(
            "() => { getSelection().selectAllChildren(document.querySelector('h1')); scrollTo(0, 300); }"
        );

        await AwaitRefreshesAsync(page, 3);

        await Expect(page.Locator(".incident details").First).ToHaveAttributeAsync("open", "");
        await Expect(page.Locator("#find-text")).ToHaveValueAsync("disk 5");
        Assert.Equal("prod 300", await page.EvaluateAsync<string>("() => `${getSelection()} ${scrollY}`"));
        Assert.EndsWith("?cluster=prod&find=disk+5", page.Url, StringComparison.Ordinal);
        await page.ReloadAsync();
        await Expect(page.Locator(".find tbody tr").First).ToContainTextAsync("broken");
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task TheRunbookKeepsItsClusterFitsAPhoneAndLeadsBackToThePlace()
    {
        await using var watched = await StartAsync(WatchedClusters.Cluster());
        await using var opened = await OpenAsync(watched);
        var page = opened.Page;
        await page.EvaluateAsync("() => scrollTo(0, 150)");

        await page.Locator(".incident .steps a").First.ClickAsync();

        await Expect(page.Locator("h2:target")).ToHaveTextAsync("ClustermgrDiskBroken");
        await Expect(page.Locator(".notice:not(.origin)")).ToContainTextAsync("As of ");
        await Expect(page.Locator("main a[href^='operations.md']:not([href*='?cluster=prod'])")).ToHaveCountAsync(0);
        Assert.NotEqual(0, await page.Locator("main a[href^='operations.md?cluster=prod&disk=5']").CountAsync());
        Assert.Equal(
            0,
            await page.EvaluateAsync<int>(
                "() => [...document.querySelectorAll('html, pre')].filter(e => e.scrollWidth > e.clientWidth).length"
            )
        );
        await page.GoBackAsync();
        await WaitAsync(page, "() => scrollY === 150");
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task AnIncidentIsCopiedWholeListedUnderAlertsAndReadAfterItsEnd()
    {
        var cluster = WatchedClusters.Cluster();
        await using var watched = await StartAsync(cluster);
        await using var opened = await OpenAsync(watched);
        var page = opened.Page;

        await page.Locator(".ticket-text").ClickAsync();
        var copied = await page.EvaluateAsync<string>("() => navigator.clipboard.readText()");
        Assert.Matches("(?s)broken.*\nDo not: .*\nFixed when: .*\nRunbook of DiskBroken: http", copied);

        await page.GetByRole(AriaRole.Link, new() { Name = "Alerts", Exact = true }).ClickAsync();
        await Expect(page.Locator("[data-key='cluster prod']")).ToContainTextAsync("DiskBroken");
        await page.GoBackAsync();

        // The history records a fault only when the rules are evaluated.
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "the incident is recorded",
            async stop =>
                (await watched.Exporter.TextAsync("/api/v1/incidents", stop)).Contains(
                    "\"id\"",
                    StringComparison.Ordinal
                ),
            () => null,
            Ct
        );
        Assert.True(cluster.Simulated.SetDisk(5, SimulatedDiskStatus.Normal));
        await page.Locator("[data-key=past] a").First.ClickAsync();
        await Expect(page.Locator(".timeline.past")).ToContainTextAsync("broken");
        await page.Locator(".copy-command").ClickAsync();
        Assert.StartsWith(
            "# prod: ",
            await page.EvaluateAsync<string>("() => navigator.clipboard.readText()"),
            StringComparison.Ordinal
        );
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task WithTwoFaultsEachRunbookHasItsOwnDiskAndItsCommandRuns()
    {
        var cluster = WatchedClusters.Cluster(new() { DisksPerBlobnode = 11 });
        Assert.True(cluster.Simulated.SetDisk(20, SimulatedDiskStatus.Broken));
        await using var watched = await StartAsync(cluster);
        await using var opened = await OpenAsync(watched);
        var page = opened.Page;

        await page.Locator(".incident .steps a").First.ClickAsync();
        await Expect(page.Locator("section:has(#clustermgrdiskbroken)")).ToContainTextAsync("disk show DISK");
        await page.GoBackAsync();
        await page.Locator(".incident summary").First.ClickAsync();
        await page.Locator("a.runbook[href*='disk=5&']").ClickAsync();
        await Expect(page.Locator(".origin")).ToContainTextAsync("About disk 5, ");
        await page.Locator("section:has(#clustermgrdiskbroken) .block:has-text('disk show') .copy").First.ClickAsync();

        var words = (await page.EvaluateAsync<string>("() => navigator.clipboard.readText()")).Split(
            (char[]?)null,
            StringSplitOptions.RemoveEmptyEntries
        );
        var (exit, output, error) = await ExporterProcess.RunAsync(
            [.. words.Skip(1).Where(word => word != "--watch")],
            Ct
        );
        Assert.Equal((1, "", "prod: disk 5"), (exit, error, output.Split('\n')[0]));
        await page.GoBackAsync();
        await Expect(page.Locator(".incident details").First).ToHaveAttributeAsync("open", "");
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task ASearchThatWasSentIsInViewAndOutlastsAClickOnARange()
    {
        await using var watched = await StartAsync(WatchedClusters.Cluster(new() { DisksPerBlobnode = 11 }));
        await using var opened = await OpenAsync(watched);
        var page = opened.Page;

        await opened.GoAsync("?cluster=prod&find=/DATA/DISK1/+%232");

        await Expect(page.Locator(".find tbody tr")).ToHaveCountAsync(1);
        await Expect(page.Locator(".find tbody tr")).ToBeInViewportAsync();
        await Expect(page.Locator(".find tbody tr")).ToContainTextAsync("Drop it first");
        await page.Locator(".ranges a").First.ClickAsync();
        await Expect(page).ToHaveURLAsync(new Regex("range=10m&find="));
        await Expect(page.Locator(".find tbody tr")).ToHaveCountAsync(1);
        await page.GetByRole(AriaRole.Link, new() { Name = "Timeline" }).ClickAsync();
        await Expect(page.Locator(".facts")).ToContainTextAsync("broken");
        await page.Locator(".up a").ClickAsync();
        await Expect(page).ToHaveURLAsync(new Regex(@"\?cluster=prod$"));
        await Expect(page.Locator("header a[href='runbooks?cluster=prod']")).ToHaveCountAsync(1);
        opened.AssertNoBrowserErrors();
    }

    private static Task<WatchedClusters> StartAsync(LocalCluster cluster)
    {
        Assert.True(cluster.Simulated.SetDisk(5, SimulatedDiskStatus.Broken));
        return WatchedClusters.StartAsync([("prod", cluster)], Ct);
    }

    private async Task<WatchedPage> OpenAsync(WatchedClusters watched)
    {
        var opened = await chromium.OpenAsync(watched.Root, Phone);
        await opened.GoAsync("?cluster=prod");
        await Expect(opened.Page.Locator(".incident .steps").First).ToContainTextAsync("DiskBroken");
        return opened;
    }

    private static async Task AwaitRefreshesAsync(IPage page, int count)
    {
        for (var i = 0; i < count; i++)
        {
            var shown = await page.Locator("main").GetAttributeAsync("data-at");
            await Expect(page.Locator("main")).Not.ToHaveAttributeAsync("data-at", shown!);
        }
    }

    /// <summary>WaitForFunctionAsync needs eval, which the page's policy forbids.</summary>
    private static Task<System.Text.Json.JsonElement?> WaitAsync(IPage page, string condition) =>
        page.EvaluateAsync($"async () => {{ while (!({condition})()) await new Promise(requestAnimationFrame); }}")
            .WaitAsync(ExporterProcess.Patience, Ct);
}
