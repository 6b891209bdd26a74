using System.Collections.Concurrent;

namespace ClustermgrExporter.EndToEnd;

/// <summary>Tests how an open status page updates when its cluster changes.</summary>
public sealed class StatusPageLiveTests(Chromium chromium, ITestOutputHelper output)
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>JavaScript that sets window.said to a promise of the wall-clock time at which the given text first
    /// appears in the page.</summary>
    private const string Watch = """
        text => {
          window.marker = 'never loaded again';
          window.said = new Promise(resolve => {
            const look = () => document.querySelector('.essentials').innerText.includes(text)
              && (resolve(performance.timeOrigin + performance.now()), true);
            if (!look()) new MutationObserver((_, watch) => look() && watch.disconnect())
              .observe(document.querySelector('main'), { subtree: true, childList: true, characterData: true, attributes: true });
          });
        }
        """;

    [Fact]
    public async Task PageShowsADeadLeaderWithinTwoPollsWithoutReloading()
    {
        var cluster = WatchedClusters.Cluster();
        await using var watched = await WatchedClusters.StartAsync([("prod", cluster)], Ct);
        await using var opened = await chromium.OpenAsync(watched.Root);
        var page = opened.Page;
        var answers = new ConcurrentQueue<IResponse>();
        page.Response += (_, answer) => answers.Enqueue(answer);
        await opened.GoAsync("");
        await page.Locator(".verdict.good").First.WaitForAsync();
        var leader = cluster.Simulated.Leader!.Value;
        await Assertions.Expect(page.Locator(".essentials")).ToContainTextAsync(cluster.Label(leader));

        await page.EvaluateAsync(Watch, "2 of 3");
        var lost = DateTimeOffset.UtcNow;
        cluster.Simulated.Kill(leader);
        var said = DateTimeOffset.FromUnixTimeMilliseconds(
            (long)await page.EvaluateAsync<double>("() => window.said").WaitAsync(ExporterProcess.Patience, Ct)
        );

        Assert.Equal("never loaded again", await page.EvaluateAsync<string>("() => window.marker"));
        await Assertions.Expect(page.Locator(".findings").First).ToContainTextAsync("MemberDown");
        await Assertions.Expect(page.Locator("[role=status]")).ToHaveTextAsync(NotHealthy);
        await Assertions
            .Expect(page.Locator("link[rel=icon]"))
            .ToHaveAttributeAsync("href", new Regex("icon-(page|ticket)"));
        var polls = await PolledAsync(answers, lost, said);
        output.WriteLine(
            $"said {(said - lost).TotalSeconds:0.00} s after the loss, polls of 1 s: "
                + $"{string.Join(", ", polls.Select(at => $"{(at - lost).TotalSeconds:0.00} s"))}"
        );
        Assert.InRange(polls.Count, 0, 2); // 0 if a poll that was already in flight detected the loss
        opened.AssertNoBrowserErrors();
    }

    [Fact]
    public async Task PageIsMarkedStaleWhileTheExporterIsDownAndRecoversAfterwards()
    {
        await using var cluster = WatchedClusters.Cluster();
        var exporter = await ExporterProcess.StartAsync(
            [.. cluster.Flags, "--clustermgr.cluster=prod", "--clustermgr.poll-interval=1s"],
            Ct
        );
        var port = exporter.Root.Port;
        await using var opened = await chromium.OpenAsync(exporter.Root);
        await opened.GoAsync("");
        await opened.Page.EvaluateAsync("() => { window.marker = 'never loaded again'; }");
        await Assertions.Expect(opened.Page.Locator(".lost")).ToBeHiddenAsync();
        await Assertions.Expect(opened.Page.Locator(".verdict.good").First).ToBeVisibleAsync();

        await exporter.DisposeAsync();

        var lost = opened.Page.Locator(".lost");
        await Assertions.Expect(lost).ToContainTextAsync("Cannot reach the exporter. What is shown is stale since ");
        await Assertions.Expect(lost).ToContainTextAsync(new Regex(@" UTC, for \d+ s\. Trying again\."));
        await Assertions
            .Expect(opened.Page.Locator(".sections .cards").First)
            .ToContainTextAsync(new Regex(@"\b([5-9]|\d\d) s ago"), new() { UseInnerText = true }); // it keeps aging
        await Assertions.Expect(opened.Page.Locator("[role=status]")).ToHaveTextAsync("Cannot reach the exporter.");
        await Assertions.Expect(opened.Page.Locator("main h1")).ToHaveTextAsync("prod"); // old data stays visible
        await Assertions.Expect(opened.Page).ToHaveTitleAsync(new Regex("^Stale! was healthy · prod"));
        await Assertions
            .Expect(opened.Page.Locator("link[rel=icon]"))
            .ToHaveAttributeAsync("href", "assets/icon-unknown.svg");
        Assert.Equal(
            ("grayscale(1)", "\"last known: \""),
            (
                await opened.Page.EvaluateAsync<string>(
                    "() => getComputedStyle(document.querySelector('main')).filter"
                ),
                await opened.Page.EvaluateAsync<string>(
                    "() => getComputedStyle(document.querySelector('.words .verdict > span'), '::before').content"
                )
            )
        );

        await using var again = await ExporterProcess.StartAsync(
            [.. cluster.Flags, "--clustermgr.cluster=prod", "--clustermgr.poll-interval=1s"],
            Ct,
            port: port
        );
        await Assertions.Expect(lost).ToBeHiddenAsync();
        await Assertions.Expect(opened.Page).ToHaveTitleAsync(new Regex("^healthy · prod"));
        Assert.Equal(
            "none",
            await opened.Page.EvaluateAsync<string>("() => getComputedStyle(document.querySelector('main')).filter")
        );
        Assert.Equal("never loaded again", await opened.Page.EvaluateAsync<string>("() => window.marker"));
        opened.AssertNoBrowserErrors(complaint =>
            // While the exporter is down, the browser logs refused, reset or closed connections. These are expected.
            complaint.Contains("ERR_CONNECTION_", StringComparison.Ordinal)
            || complaint.Contains("ERR_SOCKET_NOT_CONNECTED", StringComparison.Ordinal)
            || complaint.Contains("ERR_EMPTY_RESPONSE", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task HiddenTabPausesUpdatesAndResumesWhenShown()
    {
        var cluster = WatchedClusters.Cluster();
        await using var watched = await WatchedClusters.StartAsync([("prod", cluster)], Ct, interval: "500ms");
        await using var opened = await chromium.OpenAsync(watched.Root);
        await opened.GoAsync("");

        await SetVisibilityAsync(opened.Page, hidden: true);
        var before = Reads(opened);
        await Task.Delay(TimeSpan.FromSeconds(3), Ct); // six poll intervals
        var hidden = Reads(opened) - before;
        await SetVisibilityAsync(opened.Page, hidden: false);

        Assert.Equal(0, hidden);
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "it asks again",
            _ => Task.FromResult(Reads(opened) > before),
            () => "it does not",
            Ct
        );
    }

    /// <summary>A browser drops a click if its target moves between press and release.</summary>
    [Fact]
    public async Task PageDoesNotUpdateWhileThePointerIsPressed()
    {
        var cluster = WatchedClusters.Cluster();
        await using var watched = await WatchedClusters.StartAsync([("prod", cluster)], Ct, interval: "200ms");
        await using var opened = await chromium.OpenAsync(watched.Root);
        await opened.GoAsync("");

        // Wait with the page's own timers, so that the result does not depend on the load of the machine.
        var changes = await opened.Page.EvaluateAsync<int[]>(
            """
            async () => {
              let changes = 0;
              new MutationObserver(() => { changes++; })
                .observe(document.querySelector('main'), { subtree: true, childList: true, characterData: true, attributes: true });
              const nextChange = async () => {
                for (const before = changes; changes === before;) await new Promise(after => setTimeout(after, 20));
              };
              await nextChange();
              window.dispatchEvent(new PointerEvent('pointerdown'));
              const pressed = changes;
              await new Promise(after => setTimeout(after, 900));
              const held = changes - pressed;
              window.dispatchEvent(new PointerEvent('pointerup'));
              await nextChange();
              return [held, changes - pressed];
            }
            """
        );

        Assert.Equal(0, changes[0]);
        Assert.NotEqual(0, changes[1]);
        opened.AssertNoBrowserErrors();
    }

    /// <summary>A hidden tab updates only its title and icon, once a minute.</summary>
    [Fact]
    public async Task HiddenTabStillUpdatesItsTitleAndIcon()
    {
        var cluster = WatchedClusters.Cluster();
        await using var watched = await WatchedClusters.StartAsync([("prod", cluster)], Ct);
        await using var opened = await chromium.OpenAsync(watched.Root);
        await opened.Page.Clock.InstallAsync();
        await opened.GoAsync("");
        await Assertions.Expect(opened.Page).ToHaveTitleAsync(new Regex("^healthy · prod"));

        await SetVisibilityAsync(opened.Page, hidden: true);
        foreach (var follower in cluster.Simulated.Followers)
        {
            cluster.Simulated.Kill(follower);
        }
        await watched.Exporter.ScrapeUntilAsync(
            "two members are down",
            page => page.All("clustermgr_up").Count(up => up.Text == "0") == 2,
            Ct
        );
        await opened.Page.Clock.RunForAsync(61_000);
        await Assertions
            .Expect(opened.Page)
            .ToHaveTitleAsync(
                new Regex("^(writes at risk|no client can write): quorum lost, 2 of 3 members are down · prod")
            );
        await Assertions
            .Expect(opened.Page.Locator("link[rel=icon]"))
            .ToHaveAttributeAsync("href", "assets/icon-page.svg");
    }

    [Fact]
    public async Task UnchangedPageIsAnsweredWith304NotModified()
    {
        var cluster = WatchedClusters.Cluster();
        await using var watched = await WatchedClusters.StartAsync(
            [("prod", cluster)],
            Ct,
            interval: "1h",
            reads: "1h"
        );
        await watched.ReadAsync(Ct); // from now on nothing changes
        await using var opened = await chromium.OpenAsync(watched.Root);
        var answers = new ConcurrentQueue<int>();
        opened.Page.Response += (_, answer) =>
        {
            if (IsRead(answer.Request))
            {
                answers.Enqueue(answer.Status);
            }
        };
        await opened.GoAsync("");

        var seen = 0;
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "an answer without a page, once the rules were evaluated",
            async _ =>
            {
                if (answers.Count > seen)
                {
                    seen = answers.Count;
                    await SetVisibilityAsync(opened.Page, hidden: true);
                    await SetVisibilityAsync(opened.Page, hidden: false); // showing the tab triggers a request
                }
                return answers.Contains(304);
            },
            () => string.Join(' ', answers),
            Ct
        );
        opened.AssertNoBrowserErrors();
    }

    private static Regex NotHealthy => new("^prod: [A-Za-z ]+: ");

    /// <summary>Returns the times of the polls that the page fetched after the leader was lost and until the page
    /// showed the loss.</summary>
    private static async Task<List<DateTimeOffset>> PolledAsync(
        IEnumerable<IResponse> answers,
        DateTimeOffset lost,
        DateTimeOffset said
    )
    {
        var polls = new SortedSet<DateTimeOffset>();
        foreach (var answer in answers.ToList())
        {
            if (!IsRead(answer.Request) || answer.Status != 200)
            {
                continue;
            }
            var at = DateTimeOffset.Parse(
                Regex.Match(await answer.TextAsync(), "data-at=\"([^\"]*)\"").Groups[1].Value,
                CultureInfo.InvariantCulture
            );
            if (at > lost && at <= said)
            {
                polls.Add(at);
            }
        }
        return [.. polls];
    }

    private static int Reads(WatchedPage opened) => opened.Requests.Count(IsRead);

    private static bool IsRead(IRequest request) => request.ResourceType == "fetch";

    /// <summary>Simulates hiding or showing the browser tab.</summary>
    private static async Task SetVisibilityAsync(IPage page, bool hidden) =>
        await page.EvaluateAsync(
            """
            hidden => {
              Object.defineProperty(document, 'hidden', { configurable: true, get: () => hidden });
              document.dispatchEvent(new Event('visibilitychange'));
            }
            """,
            hidden
        );
}
