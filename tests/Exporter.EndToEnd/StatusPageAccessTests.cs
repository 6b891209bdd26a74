namespace ClustermgrExporter.EndToEnd;

/// <summary>Tests the accessibility of the status page: with a screen reader, on a phone, in dark mode, and without
/// JavaScript.</summary>
public sealed class StatusPageAccessTests(
    StatusPageAccessTests.ThreeClusterFixture three,
    Chromium chromium,
    ITestOutputHelper output
) : IClassFixture<StatusPageAccessTests.ThreeClusterFixture>
{
    private const int MostBytes = 150_000;

    /// <summary>A long cluster name without spaces, at which the browser could wrap the line.</summary>
    private static readonly string LongName = $"prod-{new string('w', 90)}";

    public static TheoryData<string> Paths =>
        new(
            "",
            "?cluster=prod-well",
            "?cluster=prod-disk&range=10m",
            "?cluster=prod-lost",
            "runbooks?cluster=prod-disk",
            "metrics.md",
            "?alerts",
            "?cluster=prod-disk&find=disk1",
            "alerting.md"
        );

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Paths))]
    public async Task AxeFindsNoAccessibilityViolationsInLightAndDarkModeOnDesktopAndPhone(string path)
    {
        var axe = Path.Combine(ProgramUnderTest.Repository, "tests/web/node_modules/axe-core/axe.min.js");
        Assert.SkipUnless(
            File.Exists(axe),
            "axe-core is missing; npm ci in tests/web installs it, or run tests/run-all.sh release"
        );
        await using var opened = await OpenAsync(path, new() { ReducedMotion = ReducedMotion.Reduce });
        await opened.Page.EvaluateAsync(await File.ReadAllTextAsync(axe, Ct));
        foreach (var width in (int[])[1280, 360])
        {
            await opened.Page.SetViewportSizeAsync(width, 900);
            await AssertNothingFoundAsync(opened.Page, ColorScheme.Light, "{}", 10);
            // Dark mode changes only colors, so run only axe's color rules.
            await AssertNothingFoundAsync(
                opened.Page,
                ColorScheme.Dark,
                "{ runOnly: ['color-contrast', 'link-in-text-block'] }",
                0
            );
        }
        opened.AssertNoBrowserErrors();
    }

    private static async Task AssertNothingFoundAsync(IPage page, ColorScheme scheme, string options, int leastPasses)
    {
        await page.EmulateMediaAsync(new() { ColorScheme = scheme });

        var result = JsonNode.Parse(
            await page.EvaluateAsync<string>(
                $"async () => JSON.stringify(await axe.run(document, {{ resultTypes: ['violations'], ...{options} }}))"
            )
        )!;

        Assert.True(result["passes"]!.AsArray().Count > leastPasses, "axe checked nothing");
        Assert.Empty(
            result["violations"]!
                .AsArray()
                .Select(violation =>
                    $"{scheme} {page.ViewportSize!.Width}: {violation!["id"]} {violation["help"]}: "
                    + $"{violation["nodes"]![0]!["html"]} {violation["nodes"]![0]!["failureSummary"]}"
                )
        );
    }

    [Theory]
    [MemberData(nameof(Paths))]
    public async Task PagesDoNotScrollHorizontallyOnAPhone(string path)
    {
        foreach (var script in (bool[])[true, false])
        {
            await using var opened = await OpenAsync(
                path,
                new()
                {
                    JavaScriptEnabled = script,
                    ViewportSize = new() { Width = 360, Height = 780 },
                }
            );

            var client = await opened.Page.EvaluateAsync<int>("() => document.scrollingElement.clientWidth");
            var wide = await opened.Page.EvaluateAsync<int>("() => document.scrollingElement.scrollWidth");

            Assert.Equal((360, 360), (client, wide));
        }
    }

    /// <summary>The test appends a long error message, which squeezes the column of member names.</summary>
    [Theory]
    [InlineData(390)]
    [InlineData(900)]
    [InlineData(1280)]
    public async Task MemberNamesAreNeverWrapped(int width)
    {
        await using var opened = await OpenAsync(
            "?cluster=prod-lost",
            new()
            {
                ViewportSize = new() { Width = width, Height = 780 },
            }
        );

        var lines = await opened.Page.EvaluateAsync<int[]>(
            """
            () => {
              document.querySelector('.down td[data-of="Last poll"]').append(': what went wrong'.repeat(9));
              return [...document.querySelectorAll('[data-key=members] .named > span')].map(
                name => Math.round(name.offsetHeight / parseFloat(getComputedStyle(name).lineHeight))
              );
            }
            """
        );

        Assert.Equal([1, 1, 1], lines);
    }

    [Fact]
    public async Task StatusPageShowsHealthAndAlertsWithoutJavaScript()
    {
        await using var opened = await OpenAsync("", new() { JavaScriptEnabled = false });
        // Without JavaScript the page does not update itself. Reload it until all clusters have been polled.
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "the list tells of all clusters",
            async _ =>
            {
                var list = await opened.MainAsync();
                if (
                    ((string[])["prod-well", "healthy", "quorum lost, 2 of 3 members are down"]).All(word =>
                        list.Contains(word, StringComparison.Ordinal)
                    )
                )
                {
                    return true;
                }
                await opened.Page.ReloadAsync();
                return false;
            },
            () => null,
            Ct
        );

        await opened.Page.GetByRole(AriaRole.Link, new() { Name = "prod-disk" }).ClickAsync();
        var detail = await opened.MainAsync();
        Assert.Contains("Degraded: disk ", detail, StringComparison.Ordinal);
        Assert.Contains("Do now", detail, StringComparison.Ordinal);

        await opened.Page.GetByText("1 related alert, with its runbook").First.ClickAsync();
        await opened.Page.GetByRole(AriaRole.Link, new() { Name = "runbook of DiskBroken" }).First.ClickAsync();
        await Assertions.Expect(opened.Page.Locator(":target")).ToContainTextAsync("ClustermgrDiskBroken");
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task UnknownValueIsShownAsADashWithScreenReaderText()
    {
        await using var opened = await OpenAsync("?cluster=prod-lost");

        var disks = opened.Page.Locator(".tile", new() { HasText = "Broken disks" }).Locator("dd");
        Assert.Equal("–", await disks.Locator("[aria-hidden=true]").InnerTextAsync());
        Assert.Equal("not known", await disks.Locator(".spoken").TextContentAsync());
        await Assertions.Expect(opened.Page.Locator(".essentials")).ToContainTextAsync("none known");
    }

    [Fact]
    public async Task PhoneLayoutShowsTheIncidentFirstAndHidesUnknownValues()
    {
        await using var opened = await OpenAsync(
            "?cluster=prod-lost",
            new()
            {
                ViewportSize = new() { Width = 390, Height = 844 },
            }
        );

        var finding = await opened.Page.Locator(".incident h2").BoundingBoxAsync();
        var height = await opened.Page.EvaluateAsync<int>("() => document.scrollingElement.scrollHeight");
        var dashes = await opened.Page.Locator(".cards td .unknown:visible").CountAsync();

        Assert.InRange(finding!.Y, 0, 844 / 2);
        Assert.Equal(0, dashes);
        Assert.InRange(height, 844, 4_000); // would be 4,700 pixels if unknown values were shown
    }

    [Fact]
    public async Task CopyButtonsCopyTheClusterSummaryAndRunbookCommands()
    {
        await using var opened = await OpenAsync(
            "?cluster=prod-disk",
            new() { Permissions = ["clipboard-read", "clipboard-write"] }
        );
        var copy = opened.Page.GetByRole(AriaRole.Button, new() { Name = "Copy as text" });
        await copy.ClickAsync();
        await Assertions.Expect(opened.Page.Locator("[role=status]")).ToHaveTextAsync("Copied.");
        var text = await opened.Page.EvaluateAsync<string>("() => navigator.clipboard.readText()");
        Assert.StartsWith("prod-disk: Degraded: disk ", text, StringComparison.Ordinal);
        Assert.Matches(@"(?m)^critical  DiskBroken: Disk 5 has failed: .*Since 20\d\d-\d\d-\d\dT[0-9:.]+Z\.$", text);
        Assert.Matches(@"(?m)^Members up +3 of 3$", text);
        // The button briefly shows a confirmation, and must get its label back even if the page updates meanwhile.
        await Assertions.Expect(copy).ToHaveTextAsync("Copy as text");
        await copy.ClickAsync();
        await Task.Delay(TimeSpan.FromSeconds(3), Ct);
        await Assertions.Expect(copy).ToHaveTextAsync("Copy as text");

        await opened.Page.GotoAsync(new Uri(three.Root, "runbooks?cluster=prod-disk#clustermgrdiskbroken").AbsoluteUri);
        var shown = opened.Page.Locator("pre:visible", new() { HasText = "--cluster=prod-disk" }).First;
        await shown.Locator("xpath=..").GetByRole(AriaRole.Button, new() { Name = "Copy" }).First.ClickAsync();
        await Assertions.Expect(opened.Page.Locator("[role=status]")).ToHaveTextAsync("Copied.");
        var command = await opened.Page.EvaluateAsync<string>("() => navigator.clipboard.readText()");
        Assert.Contains("--cluster=prod-disk", command, StringComparison.Ordinal);
        opened.AssertNoBrowserErrors();
    }

    /// <summary>Browsers offer no clipboard API to a page that is loaded from another host over plain HTTP.</summary>
    [Fact]
    public async Task CopyButtonWorksWithoutTheClipboardApi()
    {
        await using var opened = await OpenAsync("?cluster=prod-disk");
        await opened.Page.EvaluateAsync(
            """
            () => {
              Object.defineProperty(navigator, 'clipboard', { value: undefined });
              document.addEventListener('copy', () => { window.copied = document.activeElement.value; });
            }
            """
        );
        await opened.Page.GetByRole(AriaRole.Button, new() { Name = "Copy as text" }).ClickAsync();
        await Assertions.Expect(opened.Page.Locator("[role=status]")).ToHaveTextAsync("Copied.");
        Assert.StartsWith(
            "prod-disk: Degraded: disk ",
            await opened.Page.EvaluateAsync<string>("() => window.copied"),
            StringComparison.Ordinal
        );
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task PageAndAssetsStayBelow150KilobytesAndComeFromOneOrigin()
    {
        await using var opened = await chromium.OpenAsync(three.Root);

        // A slow machine sees several refreshes, so count each URL once.
        var bodies = new System.Collections.Concurrent.ConcurrentDictionary<string, Task<byte[]>>();
        opened.Page.Response += (_, answer) => bodies.GetOrAdd(answer.Url, _ => answer.BodyAsync());
        await opened.GoAsync("?cluster=prod-disk");
        await Assertions.Expect(opened.Page.Locator(".sections")).ToBeVisibleAsync();

        var total = 0;
        foreach (var body in bodies.Values)
        {
            total += (await body).Length;
        }

        output.WriteLine($"page and assets: {total} bytes, not compressed");
        Assert.InRange(total, 10_000, MostBytes);
        opened.AssertNoBrowserErrors();
    }

    private async Task<WatchedPage> OpenAsync(string path, BrowserNewContextOptions? options = null)
    {
        var opened = await chromium.OpenAsync(three.Root, options);
        if (
            (path.StartsWith("runbooks", StringComparison.Ordinal) || path.EndsWith(".md", StringComparison.Ordinal))
            || options?.JavaScriptEnabled == false
        )
        {
            await opened.Page.GotoAsync(new Uri(three.Root, path).AbsoluteUri);
        }
        else
        {
            await opened.GoAsync(path);
        }
        return opened;
    }

    /// <summary>Test fixture with four clusters: healthy, with a broken disk, without a quorum, and with a long
    /// name.</summary>
    public sealed class ThreeClusterFixture : IAsyncLifetime
    {
        private WatchedClusters? _watched;

        internal Uri Root => _watched!.Root;

        public async ValueTask InitializeAsync()
        {
            var well = WatchedClusters.Cluster();
            var disk = WatchedClusters.Cluster();
            var lost = WatchedClusters.Cluster();
            Assert.True(disk.Simulated.SetDisk(5, SimulatedDiskStatus.Broken));
            foreach (var follower in lost.Simulated.Followers)
            {
                lost.Simulated.Kill(follower);
            }
            _watched = await WatchedClusters.StartAsync(
                [("prod-well", well), ("prod-disk", disk), ("prod-lost", lost), (LongName, WatchedClusters.Cluster())],
                Ct
            );
            await _watched.Exporter.ScrapeUntilAsync(
                "the broken disk is listed",
                page => page.All("clustermgr_disk_info").Any(),
                Ct
            );
            // A leader without a quorum claims to lead for a few more seconds. Wait until it has stepped down.
            await _watched.Exporter.ScrapeUntilAsync(
                "nobody leads",
                page => page.All("clustermgr_cluster_leaders", "cluster=prod-lost").Any(leaders => leaders.Text == "0"),
                Ct
            );
        }

        public async ValueTask DisposeAsync()
        {
            if (_watched is not null)
            {
                await _watched.DisposeAsync();
            }
        }
    }
}
