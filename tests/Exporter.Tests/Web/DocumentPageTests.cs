using ClustermgrExporter.Web;

namespace ClustermgrExporter.Tests.Web;

public sealed class DocumentPageTests
{
    [Fact]
    public async Task RunbookPageHasAnAnchorForEveryAlertAndNoDeadLinks()
    {
        await using var site = await StatusSite.StartAsync("prod");
        var page = await site.TextAsync("/runbooks");
        Assert.Equal(page, await site.TextAsync("/runbooks.md"));
        var alerts = Regex
            .Matches(
                await File.ReadAllTextAsync(
                    Path.Combine(GoldenFile.GetRepositoryRoot(), "docs/runbooks.md"),
                    TestContext.Current.CancellationToken
                ),
                "^## (Clustermgr.*)$",
                RegexOptions.Multiline
            )
            .Select(alert => alert.Groups[1].Value)
            .ToList();
        Assert.InRange(alerts.Count, 40, 200);
        Assert.All(alerts, alert =>
            Assert.Contains($"<h2 id=\"{alert.ToLowerInvariant()}\">{alert}</h2>", page, StringComparison.Ordinal)
        );
        var ids = Regex.Matches(page, " id=\"([^\"]*)\"").Select(id => id.Groups[1].Value).ToList();
        Assert.Equal(ids.Distinct(), ids);
        var targets = Regex
            .Matches(page[page.IndexOf("<main", StringComparison.Ordinal)..], "href=\"([^\"]*)\"")
            .Select(link => link.Groups[1].Value)
            .ToList();
        Assert.NotEmpty(targets);
        foreach (var link in targets.Distinct().Select(target => target.Split('#')))
        {
            var linked = link[0] == "" ? page : await site.TextAsync($"/{link[0]}");
            Assert.Contains(link is [_, var anchor] ? $" id=\"{anchor}\"" : "<h1", linked, StringComparison.Ordinal);
        }
        // The table of contents links to every alert.
        Assert.All(alerts, alert => Assert.Contains($"#{alert.ToLowerInvariant()}", targets));
    }

    [Fact]
    public async Task ServedDocumentsRenderTablesAndHaveNoDeadLinks()
    {
        await using var site = await StatusSite.StartAsync("prod");
        var pages = new Dictionary<string, string>();
        foreach (var file in WebPaths.Documents)
        {
            pages[file] = await site.TextAsync($"/{file}");
        }
        Assert.Contains("<td>clustermgr_cluster_quorum_margin</td>", pages["metrics.md"]);
        Assert.Contains("<h2 id=\"without-prometheus\">", pages["alerting-reference.md"]);
        foreach (var (file, page) in pages)
        {
            var main = page[page.IndexOf("<main", StringComparison.Ordinal)..];
            Assert.DoesNotMatch(@"&lt;!--|\|---\|", main); // a comment or a table that is shown as text
            var dead = Regex
                .Matches(main, "<a href=\"([^\"]*)\"")
                .Select(link => Regex.Replace(link.Groups[1].Value, @"\?.*", ""))
                .Where(target =>
                {
                    var (path, anchor) = target.Split('#', 2) is [var first, var second]
                        ? (first, second)
                        : (target, "");
                    return !pages.TryGetValue(path.Length == 0 ? file : path, out var other)
                        || (anchor.Length > 0 && !other.Contains($" id=\"{anchor}\"", StringComparison.Ordinal));
                });
            Assert.Empty(dead);
        }
    }

    [Fact]
    public async Task RunbookCommandsAreFilledInWithTheSelectedClusterAndItsLeader()
    {
        await using var site = await StatusSite.StartAsync(clock => new SimulatedCluster(
            new SimulatorOptions { FirstLeader = 1 },
            clock
        ));
        var page = await site.TextAsync("/runbooks?cluster=prod-z0");
        Assert.Contains("clustermgr-exporter status --cluster=prod-z0", page);
        Assert.Contains("http://10.0.0.1:9998/stat", page);
        Assert.Contains(
            "http://10.0.0.1:9998/service/unregister",
            await site.TextAsync("/operations.md?cluster=prod-z0")
        );
        Assert.Contains("<a href=\"./?cluster=prod-z0\">prod-z0</a>", page);
        Assert.DoesNotMatch(@"<pre[^>]*>[^<]*\bNAME\b", page);
        Assert.Contains("<code>NAME</code> (the cluster)", page); // the explanation of the placeholder stays
        Assert.Matches(@"<pre[^>]*><code[^>]*>[^<]*\bPEER\b", page); // a placeholder that cannot be known stays
    }

    [Fact]
    public void TheSilenceForADiskIsNotFilledInWithAnotherDiskThatIsBroken()
    {
        using var recorded = new RecordedCluster();
        recorded.Run(60, "disk 5 broken");
        var filler = new ClustermgrExporter.Web.RunbookFiller(
            recorded.Polled.Analysis,
            recorded.Polled.Config.Clusters[0],
            ""
        );

        Assert.Equal("cluster=prod-z0 disk_id=DISK", filler.Fill("cluster=NAME disk_id=DISK"));
        Assert.Equal("disk show DISK", filler.Fill("disk show DISK"));
        Assert.Equal("/disk/info?disk_id=DISK", filler.Fill("/disk/info?disk_id=DISK"));
    }

    /// <summary>Commands need the leader's address, not its configured name.</summary>
    [Theory]
    [InlineData("http://a:7777", "http://a:7777/disk/list", "Its leader was a:7777")]
    [InlineData("https://a:7777", "https://a:7777/disk/list", "Its leader was a:7777")]
    public async Task RunbookCommandsUseTheLeadersAddressAndNotItsName(string url, string command, string said)
    {
        var polled = new PollingFixture
        {
            Config = new ExporterConfig
            {
                Clusters =
                [
                    PollingFixture.Cluster("prod", "abc") with
                    {
                        Members =
                        [
                            new("first:1", new(url)),
                            new("b", new("http://b:9998")),
                            new("c", new("http://c:9998")),
                        ],
                    },
                ],
            },
        };
        await using var site = await StatusSite.StartAsync(polled);
        Assert.Contains("<b>first:1</b>", await site.TextAsync("/"));
        var page = await site.TextAsync("/runbooks.md?cluster=prod");
        Assert.Contains(command, page);
        Assert.Contains(said, page);
    }

    /// <summary>On the Chinese page, the runbooks of ticket alerts stay in English. The anchors are the same in both
    /// languages.</summary>
    [Theory]
    [InlineData("zh-CN,zh;q=0.9,en;q=0.8", "", "zh")]
    [InlineData("de, en-GB;q=0.7, zh;q=0.3", "", "en")]
    [InlineData("en", "&lang=zh", "zh")]
    [InlineData("zh", "&lang=en", "en")]
    public async Task PagesAreInTheLanguageOfTheBrowser(string accepted, string asked, string language)
    {
        await using var site = await StatusSite.StartAsync("prod");
        using var response = await site.GetAsync($"/runbooks.md?cluster=prod{asked}", ("Accept-Language", accepted));
        var page = WebUtility.HtmlDecode(
            await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken)
        );
        Assert.Contains($"<html lang=\"{language}\">", page);
        Assert.Contains("Accept-Language", response.Headers.Vary);
        Assert.Contains(language == "zh" ? ">English</a>" : ">中文</a>", page);
        Assert.Contains("clustermgr-exporter status --cluster=prod", page);
        Assert.Contains("<h2 id=\"clustermgrquorumdown\">", page);
        Assert.Contains("<h2 id=\"clustermgrserviceoffline\">", page);
    }

    [Fact]
    public async Task DocumentsOtherThanRunbooksHaveNoFilledInCommands()
    {
        await using var site = await StatusSite.StartAsync("prod");
        Assert.DoesNotContain("Commands name", await site.TextAsync("/alerting.md?cluster=prod"));
    }

    [Theory]
    [InlineData("a\"b\n")]
    [InlineData("$(reboot)")]
    [InlineData("x; rm -rf /")]
    [InlineData("-rf")]
    public async Task ClusterNameThatIsUnsafeInAShellIsNotFilledIn(string name)
    {
        await using var site = await StatusSite.StartAsync("prod", name);
        var page = await site.TextAsync($"/runbooks?cluster={Uri.EscapeDataString(name)}");
        Assert.Contains("--cluster=NAME", page);
        Assert.Contains("Replace NAME yourself", page);
    }

    [Fact]
    public async Task RunbookPageReportsAnUnknownCluster()
    {
        await using var site = await StatusSite.StartAsync("prod");
        var page = await site.TextAsync("/runbooks?cluster=%3Cb%3E");
        Assert.Contains("No cluster &quot;&lt;b&gt;&quot; is configured.", page);
        Assert.Contains("--cluster=NAME", page);
    }

    [Fact]
    public void MarkdownRenderingEscapesRawHtmlAndDropsUnsafeUrls()
    {
        const string Markdown = """
            # One

            <script>alert(1)</script> and <b onclick="x">bold</b> and [a link](javascript:alert(1)) and ![x](http://elsewhere/y.png)

            ### Three

            ```bash
            echo "<img>"
            ```
            """;
        var html = ManualEndpoint.Render(Markdown);
        Assert.DoesNotMatch("<script|<b |<img|javascript:|elsewhere", html);
        Assert.Contains("&lt;script&gt;alert(1)&lt;/script&gt;", html, StringComparison.Ordinal);
        Assert.Contains("a link", html, StringComparison.Ordinal);
        Assert.Contains("<h2 id=\"three\">Three</h2>", html, StringComparison.Ordinal); // h3 becomes h2
        Assert.Matches("<pre[^>]* tabindex=\"0\"", html);
    }
}
