namespace ClustermgrExporter.EndToEnd;

/// <summary>Tests the cluster list of the status page with a thousand clusters.</summary>
[Collection(nameof(ThousandClusters))]
public sealed class StatusPageListTests(StatusPageListTests.ThousandClusterFixture thousand, Chromium chromium)
    : IClassFixture<StatusPageListTests.ThousandClusterFixture>
{
    private const int Refusing = 997;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task SearchFieldKeepsFocusWhileTheListIsFiltered()
    {
        await using var opened = await chromium.OpenAsync(thousand.Root);
        await opened.GoAsync("");
        var page = opened.Page;
        await Assertions.Expect(page.Locator("#shown")).ToHaveTextAsync("1 to 100 of 1,000 clusters");

        await page.Keyboard.PressAsync("/");
        await page.Keyboard.TypeAsync("c012");
        await Assertions.Expect(page.Locator("#shown")).ToHaveTextAsync("10 of 1,000 clusters");
        await page.Keyboard.TypeAsync("3");
        await Assertions.Expect(page.Locator("#shown")).ToHaveTextAsync("1 of 1,000 clusters");
        Assert.Equal(["c0123"], await ShownAsync(page));
        await Assertions.Expect(page.Locator("#q")).ToBeFocusedAsync();
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task SearchFieldKeepsFocusWhileANoticeAppearsAndDisappears()
    {
        await using var opened = await chromium.OpenAsync(thousand.Root);
        await opened.GoAsync("?q=prod");
        var page = opened.Page;
        await page.RouteAsync("**/?q=prod-", async route =>
        {
            var response = await route.FetchAsync();
            var html = await response.TextAsync();
            const string List = "<div class=\"list\"";
            var body = html.Replace(
                List,
                $"<p class=\"notice\" id=\"added\">Look.</p>\n{List}",
                StringComparison.Ordinal
            );
            await route.FulfillAsync(new() { Response = response, Body = body });
        });

        await page.Keyboard.PressAsync("/");
        await page.Keyboard.TypeAsync("prod-");
        await Assertions.Expect(page.Locator("#added")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator("#q")).ToBeFocusedAsync();
        await page.Keyboard.TypeAsync("disk");
        await Assertions.Expect(page.Locator("#shown")).ToHaveTextAsync("1 of 1,000 clusters");
        await Assertions.Expect(page.Locator("#added")).ToHaveCountAsync(0);
        await Assertions.Expect(page.Locator("#q")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task ClusterCanBeFoundOpenedAndLeftWithTheKeyboardAlone()
    {
        await using var opened = await chromium.OpenAsync(thousand.Root);
        await opened.GoAsync("");
        var page = opened.Page;

        await page.Keyboard.PressAsync("/");
        await page.Keyboard.TypeAsync("prod");
        await Assertions.Expect(page.Locator("#shown")).ToHaveTextAsync("3 of 1,000 clusters");
        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.PressAsync("Space");
        await Assertions.Expect(page.Locator("#shown")).ToHaveTextAsync("2 of 1,000 clusters");
        Assert.Equal(["prod-disk", "prod-lost"], (await ShownAsync(page)).Order());
        // ToHaveURLAsync polls the URL. Waiting for a navigation event instead could miss the change.
        await Assertions.Expect(page).ToHaveURLAsync(new Regex(@"/\?q=prod&findings=1$"));

        await TabToAsync(page, "prod-disk");
        Assert.Equal(
            "solid",
            await page.EvaluateAsync<string>("() => getComputedStyle(document.activeElement).outlineStyle")
        );
        await page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(page.Locator("h1")).ToHaveTextAsync("prod-disk");
        await Assertions.Expect(page.Locator("h1")).ToBeFocusedAsync();
        Assert.EndsWith("/?cluster=prod-disk", page.Url, StringComparison.Ordinal);
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("DiskBroken");

        await page.Keyboard.PressAsync("Shift+Tab");
        await page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(page.Locator("#q")).ToHaveValueAsync("prod");
        Assert.EndsWith("/?q=prod&findings=1", page.Url, StringComparison.Ordinal);

        await page.GoBackAsync();
        await Assertions.Expect(page.Locator("h1")).ToHaveTextAsync("prod-disk");
        await page.GoBackAsync();
        await Assertions.Expect(page.Locator("a:text-is('prod-disk')")).ToBeFocusedAsync(); // the focus is restored
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task UrlWithSearchParametersOpensTheFilteredListSortedWorstFirst()
    {
        await using var opened = await chromium.OpenAsync(thousand.Root);
        await opened.GoAsync("?q=prod&findings=1");

        // Use a retrying assertion: if a busy machine delays polls, the healthy cluster may briefly have a finding.
        await Assertions.Expect(opened.Page.Locator("#shown")).ToHaveTextAsync("2 of 1,000 clusters");
        Assert.Equal(["prod-disk", "prod-lost"], (await ShownAsync(opened.Page)).Order());
        await opened.Page.Locator("#q").FillAsync("");
        await Assertions.Expect(opened.Page.Locator("#shown")).ToHaveTextAsync("1 to 100 of 999 clusters");
        await opened.Page.Locator("#findings").UncheckAsync();
        await Assertions.Expect(opened.Page.Locator("#shown")).ToHaveTextAsync("1 to 100 of 1,000 clusters");
        // The list is sorted worst first, so the healthy cluster comes after the unreachable ones, on a later page.
        Assert.Equal(100, (await ShownAsync(opened.Page)).Count);
        Assert.DoesNotContain("prod-well", await ShownAsync(opened.Page));
        using var http = new HttpClient { BaseAddress = thousand.Root };
        using var list = JsonDocument.Parse(await http.GetStringAsync("api/v1/clusters", Ct));
        await opened
            .Page.Locator("#q")
            // Search for a member name, as an operator would copy it from an alert.
            .FillAsync(list.RootElement.GetProperty("clusters")[1].GetProperty("memberNames")[2].GetString()!);
        await Assertions.Expect(opened.Page.Locator("#shown")).ToHaveTextAsync("1 of 1,000 clusters");
        Assert.Equal(["prod-disk"], await ShownAsync(opened.Page));
        // The cluster's row does not show member names, so the page must explain why the row matches.
        await Assertions.Expect(opened.Page.Locator(".match")).ToContainTextAsync("matches ");
        await opened.Page.Locator("#q").FillAsync("nosuch");
        await Assertions.Expect(opened.Page.Locator(".none")).ToHaveTextAsync("No cluster matches.");
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task LongClusterListIsPaginated()
    {
        await using var opened = await chromium.OpenAsync(thousand.Root);
        await opened.GoAsync("");
        var shown = opened.Page.Locator("#shown");
        await Assertions.Expect(shown).ToHaveTextAsync("1 to 100 of 1,000 clusters");

        await opened.Page.GetByRole(AriaRole.Link, new() { Name = "Next" }).ClickAsync();
        await Assertions.Expect(shown).ToHaveTextAsync("101 to 200 of 1,000 clusters");
        await opened.Page.GetByRole(AriaRole.Link, new() { Name = "all on one page" }).ClickAsync();
        await Assertions.Expect(shown).ToHaveTextAsync("1,000 clusters");
        Assert.Equal(1000, (await ShownAsync(opened.Page)).Count);

        await opened.Page.Locator("#q").FillAsync("c"); // a search starts at the first page again
        await Assertions.Expect(shown).ToContainTextAsync("1 to 100 of ");
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task ListIsSortableByKeyboardAndTheUrlKeepsTheSortOrder()
    {
        await using var opened = await chromium.OpenAsync(thousand.Root);
        await opened.GoAsync("?q=prod");
        var page = opened.Page;
        // Use a retrying assertion: if a busy machine delays polls, the healthy cluster may briefly seem down.
        await Assertions
            .Expect(page.Locator(".clusters tbody th"))
            .ToHaveTextAsync(["prod-lost", "prod-disk", "prod-well"]);
        var cluster = page.Locator(".clusters thead a").First;
        var sorted = page.Locator("th[aria-sort]");

        await cluster.FocusAsync();
        await page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(sorted).ToHaveTextAsync("Cluster");
        Assert.Equal(["prod-disk", "prod-lost", "prod-well"], await ShownAsync(page));
        await Assertions.Expect(cluster).ToBeFocusedAsync();
        await Assertions
            .Expect(page.Locator("[role=status]"))
            .ToHaveTextAsync("3 of 1,000 clusters. Sorted by Cluster, ascending.");
        await page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(sorted).ToHaveAttributeAsync("aria-sort", "descending");
        Assert.Equal(["prod-well", "prod-lost", "prod-disk"], await ShownAsync(page));
        Assert.EndsWith("/?q=prod&sort=-cluster", page.Url, StringComparison.Ordinal);

        await page.GetByRole(AriaRole.Link, new() { Name = "Broken disks" }).ClickAsync();
        await Assertions.Expect(sorted).ToHaveTextAsync("Broken disks");
        await Assertions
            .Expect(page.Locator(".clusters tbody th"))
            .ToHaveTextAsync(["prod-disk", "prod-well", "prod-lost"]); // prod-lost has an unknown count
        await page.ReloadAsync();
        await Assertions.Expect(page.Locator("#shown")).ToHaveTextAsync("3 of 1,000 clusters");
        await Assertions.Expect(page.Locator(".clusters tbody th").First).ToHaveTextAsync("prod-disk");
        await Assertions.Expect(page.Locator("th[aria-sort]")).ToHaveTextAsync("Broken disks");
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task ClustersLinkClearsTheSearch()
    {
        await using var opened = await chromium.OpenAsync(thousand.Root);
        await opened.GoAsync("?q=prod-disk");
        await Assertions.Expect(opened.Page.Locator("#shown")).ToHaveTextAsync("1 of 1,000 clusters");

        await opened.Page.GetByRole(AriaRole.Link, new() { Name = "Clusters", Exact = true }).ClickAsync();

        await Assertions.Expect(opened.Page.Locator("#shown")).ToHaveTextAsync("1 to 100 of 1,000 clusters");
        await Assertions.Expect(opened.Page.Locator("#q")).ToHaveValueAsync("");
        await Assertions.Expect(opened.Page.Locator("h1")).ToBeFocusedAsync();
        opened.AssertNoBrowserErrors();
    }

    /// <summary>The URL changes as soon as a cluster is clicked. Typing in the search field must not overwrite that
    /// URL.</summary>
    [Fact]
    public async Task TypingInTheSearchFieldDoesNotCancelNavigationToACluster()
    {
        await using var opened = await chromium.OpenAsync(thousand.Root);
        await opened.GoAsync("?q=prod");
        var held = new TaskCompletionSource();
        await opened.Page.RouteAsync("**/?cluster=prod-disk", async route =>
        {
            await held.Task;
            await route.ContinueAsync();
        });
        await opened.Page.GetByRole(AriaRole.Link, new() { Name = "prod-disk" }).ClickAsync();
        await opened.Page.Locator("#q").PressSequentiallyAsync("-d");
        await Task.Delay(TimeSpan.FromSeconds(1), Ct);
        Assert.EndsWith("/?cluster=prod-disk", opened.Page.Url, StringComparison.Ordinal);

        held.SetResult();
        await Assertions.Expect(opened.Page.Locator("h1")).ToHaveTextAsync("prod-disk");
        Assert.EndsWith("/?cluster=prod-disk", opened.Page.Url, StringComparison.Ordinal);
        opened.AssertNoBrowserErrors();
    }

    private static async Task TabToAsync(IPage page, string link)
    {
        for (var presses = 0; presses < 24; presses++)
        {
            if (await page.EvaluateAsync<string>("() => document.activeElement.innerText") == link)
            {
                return;
            }
            await page.Keyboard.PressAsync("Tab");
        }
        Assert.Fail($"the keyboard does not reach {link}");
    }

    private static async Task<IReadOnlyList<string>> ShownAsync(IPage page) =>
        await page.EvaluateAsync<string[]>(
            "() => [...document.querySelectorAll('.clusters tbody th')].map(name => name.textContent)"
        );

    /// <summary>Test fixture with three simulated clusters, and 997 clusters whose members refuse
    /// connections.</summary>
    public sealed class ThousandClusterFixture : IAsyncLifetime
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
                [("prod-well", well), ("prod-disk", disk), ("prod-lost", lost)],
                Ct,
                "10s",
                Refusing
            );
            await _watched.Exporter.ScrapeUntilAsync(
                "the broken disk shows",
                page =>
                    page.All("clustermgr_disks", "cluster=prod-disk", "state=broken").Any(disks => disks.Text == "1"),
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
