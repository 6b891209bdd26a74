using static Microsoft.Playwright.Assertions;

namespace ClustermgrExporter.EndToEnd;

/// <summary>With two faults at once, the pages point at the right disk and do not contradict themselves. Disks 2 and 11
/// are /data/disk1 and /data/disk10 of the first host, whose address begins like that of the tenth.</summary>
public sealed class StatusPageTwoFaultsTests(Chromium chromium)
{
    private static readonly SimulatorOptions ElevenDisks = new() { DisksPerBlobnode = 11 };

    public static TheoryData<string> Addresses => ["blobN:8889", "blobN.dc.invalid:8889", "[fd00::N]:8889"];

    [Theory, MemberData(nameof(Addresses))]
    public async Task TheProcedureOfACorruptDiskNeverNamesTheBrokenOne(string address)
    {
        await using var site = await SteppedSite.StartAsync(address, ElevenDisks);
        site.Play(200, "io 2 corrupt", "disk 11 broken");
        await using var opened = await OpenAsync(site, "?alerts");
        var page = opened.Page;

        await page.Locator(".findings li:has(b:text-is('DiskCorrupt')) a.runbook").ClickAsync();
        await page.Locator("section:has(#clustermgrdiskcorrupt) a:text-is('remove the disk')").ClickAsync();

        await Expect(page.Locator("h2:target, h3:target")).ToHaveTextAsync("Removing a healthy disk");
        await Expect(page.Locator(".origin")).ToContainTextAsync(new Regex("About disk 2, .*/data/disk1\\b"));
        await Expect(page.Locator(".origin")).ToContainTextAsync(GetHost(address, 1));
        var commands = string.Join('\n', await page.Locator("main pre").AllInnerTextsAsync());
        Assert.Equal(["2"], Regex.Matches(commands, @"disk show (\w+)").Select(id => id.Groups[1].Value).Distinct());
        Assert.Contains("disk drop DISK", commands, StringComparison.Ordinal);
        opened.AssertNoBrowserErrors();
    }

    [Theory, MemberData(nameof(Addresses))]
    public async Task TheDisksOfADeadHostAreOfflineAndAHungDiskIsNotWritable(string address)
    {
        await using var site = await SteppedSite.StartAsync(address, ElevenDisks);
        site.Play(200, "host 10 off", "io 2 hung");
        await using var opened = await OpenAsync(site, "?cluster=prod");
        var page = opened.Page;
        ILocator GetRow(int host) =>
            page.Locator($"tbody tr:has(a[href$='#find']:has-text('//{GetHost(address, host)}'))");

        await Expect(GetRow(1).Locator("td").Last).ToHaveTextAsync("10");
        await Expect(GetRow(10).Locator("td").Last).ToHaveTextAsync("0");
        await GetRow(10).Locator("a").ClickAsync();

        await Expect(page.Locator(".find tbody tr")).ToHaveCountAsync(11);
        await Expect(page.Locator(".find tbody tr:has-text('offline'):has-text('Start blobnode')"))
            .ToHaveCountAsync(11);
        opened.AssertNoBrowserErrors();
    }

    [Theory, MemberData(nameof(Addresses))]
    public async Task TheSearchFindsOnlyTheNamedDiskAndMarksAPartialMatch(string address)
    {
        await using var site = await SteppedSite.StartAsync(address, ElevenDisks);
        site.Play(200, "io 2 corrupt", "disk 11 broken");
        await using var opened = await OpenAsync(site, "?cluster=prod");
        var (page, host) = (opened.Page, GetHost(address, 1));
        var machine = host[..host.LastIndexOf(':')];

        (string Text, string[] Ids)[] searches =
        [
            ($"{host}:/data/disk1", ["2"]),
            ($"{machine}:/data/disk10", ["11"]),
            ($"{machine.Trim('[', ']').ToUpperInvariant()} disk1/", ["2"]),
            ($"http://{host}/data/disk10", ["11"]),
            ("disk 889", []),
        ];
        foreach (var (text, ids) in searches)
        {
            await page.Locator("#find-text").FillAsync(text);
            await Expect(page.Locator(".find tbody tr > :first-child")).ToHaveTextAsync(ids);
            await Expect(page.Locator(".find .notice")).ToHaveCountAsync(0);
        }
        await Expect(page.Locator(".find")).ToContainTextAsync("No such disk.");
        await page.Locator("#find-text").FillAsync($"{host} isk1");
        await Expect(page.Locator(".find tbody tr")).ToHaveCountAsync(2);
        await Expect(page.Locator(".find .notice")).ToContainTextAsync("Nothing matches exactly");
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task ARecoveredClusterStaysGreenUntilItsFaultReturnsAndItsRowAgreesWithItself()
    {
        await using var site = await SteppedSite.StartAsync("[fd00::N]:8889", new(), isListed: true);
        await using var opened = await OpenAsync(site, "");

        var failing = await WatchAsync(90, "kill 2 3", "host 1 off");
        var healing = await WatchAsync(240, "start 2 3", "host 1 on");
        var returning = await WatchAsync(60, "kill 2 3");

        Assert.Matches("p$", failing);
        Assert.Matches("^[pt]+g+$", healing);
        Assert.Matches("^g?[tp]*p$", returning);
        opened.AssertNoBrowserErrors();

        // Returns the first letter of the row's level every 5 s: good, ticket or page.
        async Task<string> WatchAsync(int seconds, params string[] commands)
        {
            var levels = "";
            for (var second = 0; second < seconds; second += 5)
            {
                site.Play(5, second == 0 ? commands : []);
                await opened.GoAsync("");
                var row = opened.Page.Locator(".clusters tbody tr[data-key='prod']");
                levels += (await row.GetAttributeAsync("class"))![0];
                if (
                    (await row.Locator(".verdict").InnerTextAsync()).StartsWith(
                        "No client can write",
                        StringComparison.Ordinal
                    )
                )
                {
                    Assert.Matches(@"\b(no|unknown|–)\W*$", await row.Locator("td").Nth(1).InnerTextAsync());
                }
            }
            return levels;
        }
    }

    [Fact]
    public async Task SpaceThatRunsOutPagesWithinFiveMinutesAndTheTileSaysUsedAndWritable()
    {
        var scenario = Scenario.Parse("space-running-out");
        await using var site = await SteppedSite.StartAsync("blobN:8889", scenario.Configure(new()));
        await using var opened = await OpenAsync(site, "?cluster=prod");
        await Expect(opened.Page.Locator(".essentials")).ToContainTextAsync(new Regex(@"% of .* writable, \d+.% used"));

        scenario.Play(site.Cluster, from: site.Cluster.Age);
        site.Play(300, "disk 2 broken");
        await opened.GoAsync("?alerts");

        await Expect(opened.Page.Locator(".findings .page:not(.pending) b:text-is('OutOfSpace')")).ToBeVisibleAsync();
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task AlertsKeepTheirOrderWhileAPhoneIsScrolledAndAreSortedByNumberOtherwise()
    {
        await using var site = await SteppedSite.StartAsync("blobN:8889", new());
        site.Play(90, "disk 38 broken");
        await using var opened = await chromium.OpenAsync(
            site.Root,
            new()
            {
                ViewportSize = new() { Width = 390, Height = 200 },
            }
        );
        await opened.GoAsync("?alerts");
        var disks = opened.Page.Locator(".findings li:has(b:text-is('DiskBroken')) a.runbook");
        await opened.Page.EvaluateAsync("() => scrollTo(0, 40)");

        site.Play(90, "disk 8 broken");

        await Expect(disks).ToHaveCountAsync(2);
        await Expect(disks.First).ToHaveAttributeAsync("href", new Regex("disk=38&"));
        await opened.Page.EvaluateAsync("() => scrollTo(0, 0)");
        site.Play(10);
        await Expect(disks.First).ToHaveAttributeAsync("href", new Regex("disk=8&"));
        await Expect(opened.Page.Locator(".summary")).ToContainTextAsync("pages and ");
        opened.AssertNoBrowserErrors();
    }

    [Theory]
    [InlineData(1280, 800, "en"), InlineData(390, 700, "zh")]
    public async Task WithThreeFaultsARunbookShowsNoCommandAboutTheDiskOfAnother(int width, int height, string language)
    {
        await using var site = await SteppedSite.StartAsync("blobN:8889", new());
        site.Play(200, "io 5 corrupt", "io 33 hung", "disk 20 broken");
        await using var opened = await chromium.OpenAsync(
            site.Root,
            new()
            {
                ViewportSize = new() { Width = width, Height = height },
            }
        );
        var page = opened.Page;

        foreach (var (alert, disk) in new[] { ("diskcorrupt", "5"), ("diskhung", "33"), ("diskbroken", "20") })
        {
            await opened.GoAsync($"?cluster=prod&lang={language}");
            await page.Locator($".steps a[href$='#clustermgr{alert}']").ClickAsync();
            await AssertOnlyAsync(disk);

            await page.GotoAsync($"{site.Root}runbooks.md?cluster=prod#clustermgr{alert}");
            await AssertOnlyAsync(disk);
        }
        await page.Locator(".open a[href$='#clustermgrdiskcorrupt']:visible").ClickAsync();
        await AssertOnlyAsync("5");
        opened.AssertNoBrowserErrors();

        async Task AssertOnlyAsync(string disk)
        {
            await Expect(page.Locator("h2:target")).ToBeInViewportAsync();
            await Expect(page.Locator(".incident:visible")).ToContainTextAsync(new Regex($@"(disk|磁盘) {disk}\b"));
            await Expect(page.Locator(".open li:visible")).ToHaveCountAsync(2);
            var commands = string.Join('\n', await page.Locator("main code:visible").AllInnerTextsAsync());
            Assert.Equal(
                [disk],
                Regex.Matches(commands, @"\bdisk [a-z ]+ (\d+)").Select(id => id.Groups[1].Value).Distinct()
            );
        }
    }

    [Fact]
    public async Task AFoldStaysWithItsIncidentWhenAWorseOneArrives()
    {
        await using var site = await SteppedSite.StartAsync("blobN:8889", new());
        site.Play(200, "io 5 corrupt");
        await using var opened = await OpenAsync(site, "?cluster=prod");
        await opened.Page.Locator(".incident > details > summary").ClickAsync();

        site.Play(90, "service PROXY off");

        await Expect(opened.Page.Locator(".incident").First).ToContainTextAsync("proxies");
        await Expect(opened.Page.Locator(".incident:has(> details[open])")).ToContainTextAsync("disk 5 corrupts data");
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task TheOtherLanguageOfAProcedureOpensAtTheSameHeading()
    {
        await using var site = await SteppedSite.StartAsync("blobN:8889", new());
        await using var opened = await chromium.OpenAsync(site.Root);
        await opened.Page.GotoAsync($"{site.Root}operations.md?lang=zh");
        await opened.Page.Locator(".contents a").Last.ClickAsync();
        var anchor = await opened.Page.Locator("h2:target > span").GetAttributeAsync("id");

        await opened.Page.Locator(".up a[lang=en]").ClickAsync();

        await Expect(opened.Page.Locator($"h2:target#{anchor}")).ToBeInViewportAsync();
    }

    private static string GetHost(string address, int number) =>
        address.Replace("N", $"{number}", StringComparison.Ordinal);

    private async Task<WatchedPage> OpenAsync(SteppedSite site, string path)
    {
        var opened = await chromium.OpenAsync(site.Root);
        await opened.GoAsync(path);
        return opened;
    }
}
