using ClustermgrExporter.Formatting;
using ClustermgrExporter.Web.Hosts;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Tests.Web;

/// <summary>The status page points at the right disk, and does not contradict itself.</summary>
public sealed partial class OnCallPageTests
{
    [Theory]
    [InlineData("/DATA/DISK1/ 10.1.0.5", "14")]
    [InlineData("10.1.0.5 disk1/", "14")]
    [InlineData("10.1.0.5:/data/disk1", "14")]
    [InlineData("10.1.0.5:8889:/data/disk1", "14")]
    [InlineData("http://10.1.0.5:8889/data/disk1", "14")]
    [InlineData("#5", "5")]
    [InlineData("磁盘 5", "5")]
    [InlineData("磁盘５", "5")]
    [InlineData("Disk 5.", "5")]
    [InlineData("disk_id=\"5\"", "5")]
    [InlineData("disk 88", "")]
    [InlineData("88", "")]
    public void TheSearchTakesADiskAsPeopleWriteIt(string text, string disks)
    {
        using var recorded = new RecordedCluster();

        var (hosts, isPartial) = HostSearch.Find(recorded.Polled.Analysis.Storage, text);

        // A bare number may be part of a port, and is then shown as a partial match.
        Assert.Equal(text == "88", isPartial);
        Assert.Equal(
            disks,
            text == "88" ? "" : string.Join(' ', hosts.SelectMany(host => host.Disks).Select(disk => disk.Id))
        );
    }

    [Theory]
    [InlineData("en"), InlineData("zh")]
    public void EachNameOfADiskOrHostThatThePagePrintsIsFound(string code)
    {
        using var recorded = new RecordedCluster();
        recorded.Run(200, "disk 20 broken; io 5 hung; disk 9 readonly; host 7 off");
        var storage = recorded.Polled.Analysis.Storage;

        var names = Name()
            .Matches(Read(recorded, code == "zh" ? Language.Chinese : Language.English))
            .Select(match => match.Value)
            .Distinct()
            .ToList();

        Assert.InRange(names.Count, 20, 200);
        Assert.Contains(names, name => name.Contains("/data/", StringComparison.Ordinal));
        Assert.All(names, name => Assert.True(HostSearch.Find(storage, name) is ({ Count: 1 }, false), name));
    }

    [Fact]
    public void TheDisksOfADeadHostAreOfflineAndAHungDiskIsNotWritable()
    {
        using var recorded = new RecordedCluster();
        recorded.Run(200, "host 1 off; io 5 hung");

        var hosts = ShownHost
            .ListBlobnodes(recorded.Polled.Analysis.Storage)
            .ToLookup(host => host.Disks.Count(disk => disk.IsWritable));

        Assert.Matches(
            "(?s)(offline.*disk show.*){3}",
            $"{HostTable.RenderDisks(Assert.Single(hosts[0]), hosts[0].Single().Disks, advice: null)}"
        );
        Assert.Contains(Assert.Single(hosts[2]).Disks, disk => disk.Id == 5);
    }

    [Fact]
    public async Task ARunbookGetsOnlyTheDiskOfTheIncidentThatLinksToIt()
    {
        using var recorded = new RecordedCluster();
        recorded.Run(200, "io 5 corrupt; disk 20 broken");
        var link = Regex
            .Match(
                WebUtility.HtmlDecode(Render(recorded, Language.English)),
                "runbooks(\\?[^\"#]*)#clustermgrdiskcorrupt"
            )
            .Groups[1]
            .Value;
        await using var site = await StatusSite.StartAsync(recorded.Polled, seconds: 0);

        var (own, none) = (
            await site.TextAsync($"/operations.md{link}"),
            await site.TextAsync("/operations.md?cluster=prod-z0&disk=999")
        );

        Assert.Contains("disk show 5 --watch", own, StringComparison.Ordinal);
        Assert.Contains("disk drop DISK", own, StringComparison.Ordinal);
        Assert.Contains("About disk 5, ", own, StringComparison.Ordinal);
        Assert.DoesNotContain(
            "disk show 20",
            own[own.IndexOf("id=\"entries\"", StringComparison.Ordinal)..],
            StringComparison.Ordinal
        );
        Assert.Contains("disk show DISK --watch", none, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kill 2 3", "start 2 3")]
    [InlineData("isolate 1", "heal 1", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("failures 100", "failures 0", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("service PROXY off", "service PROXY on", Traits = [Tier.Name, Tier.Sweeps])]
    public void ARecoveredClusterStaysGreenAndItsHeadlineAgreesWithItsColumns(string fault, string cure)
    {
        using var run = new MeasuredRun($"60 {fault}; 300 {cure}; 700 {fault}");
        var levels = "";

        for (var second = 50; second < 800; second++)
        {
            var status = run.PlayUntil(second).Exporter.Page;
            var headline = WebUtility.HtmlDecode(AnyTag().Replace($"{VerdictText.Render(status)}", "")).Trim();
            levels += second is >= 300 and < 700 ? $"{VerdictText.GetLevel(status)}"[0] : "";
            Assert.False(
                headline.StartsWith("No client can write", StringComparison.Ordinal)
                    && status.Analysis.Clients.ForViews.Writes?.Answer == ClientCan.Yes,
                $"{second} s: {headline}"
            );
            Assert.False(second > 740 && status.IsOver, $"{second} s: {headline}");
        }

        Assert.Matches("^[^G]*G+$", levels);
    }

    [Theory]
    [
        InlineData("critical"),
        InlineData("紧急", Traits = [Tier.Name, Tier.Sweeps]),
        InlineData("坏", Traits = [Tier.Name, Tier.Sweeps])
    ]
    public void TheFilterFindsSeveritiesAndChineseWords(string word)
    {
        using var recorded = new RecordedCluster();
        Assert.Empty(new ListQuery(word, false, 1).Apply(recorded.Polled.Registry.Statuses));

        recorded.Run(90, "disk 5 broken");

        Assert.Single(new ListQuery(word, false, 1).Apply(recorded.Polled.Registry.Statuses));
    }

    [Theory]
    [InlineData("60 use idc 1; 500 kill 1 2 3", "no member answers")]
    [InlineData("60 use idc 1; 500 kill 2 3", "quorum lost", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("500 kill 2 3", "quorum lost", Traits = [Tier.Name, Tier.Sweeps])]
    public void TheAgeUnderAHeadlineIsThatOfItsFault(string steps, string fault)
    {
        using var run = new MeasuredRun(steps);
        var status = run.PlayUntil(590).Exporter.Page;

        var html = $"{(Markup)new IncidentsTemplate { Status = status, Last = null }}";

        Assert.Contains(fault, status.Incidents[0].Title, StringComparison.OrdinalIgnoreCase);
        var since = Regex.Match(html, "datetime=\"([^\"]+)").Groups[1].Value;
        Assert.InRange(run.ToSeconds(DateTimeOffset.Parse(since, CultureInfo.InvariantCulture)), 500, 530);
    }

    [Theory]
    [InlineData(130), InlineData(146)]
    public void RecoveredNeverStandsAboveFailingWrites(int healedAt)
    {
        using var run = new MeasuredRun(
            $"60 kill 2 3; {healedAt} start 2 3",
            new() { RefreshInterval = TimeSpan.FromSeconds(10) },
            hasCanary: true
        );

        for (var second = healedAt; second < healedAt + 100; second++)
        {
            var status = run.PlayUntil(second).Exporter.Page;
            Assert.False(
                status.Analysis.Clients.ForViews.Writes?.Answer is ClientCan.No or ClientCan.Sometimes
                    && Regex.IsMatch(status.VerdictText, "^(recovered|no incident)"),
                $"{second} s: {status.VerdictText}"
            );
        }
    }

    private static string Render(RecordedCluster recorded, Language language)
    {
        var publication = recorded.Polled.Registry.Clusters.Single().Publication;
        return DetailView
            .Render(publication.Status, publication.History, [.. recorded.Incidents], true, PlotRange.All[^1])
            .Render(language);
    }

    private static string Read(RecordedCluster recorded, Language language) =>
        WebUtility.HtmlDecode(
            AnyTag().Replace(Render(recorded, language).Replace("<wbr>", "", StringComparison.Ordinal), "\n")
        );

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex AnyTag();

    [GeneratedRegex(
        @"(?:disk|磁盘) \d+|(?:/data/disk\d+ on )?(?:http://)?10\.\d+\.\d+\.\d+:(?:8889|9998)"
            + @"(?:(?: | 上的 |:)/data/disk\d+(?: in z\d)?)?"
    )]
    private static partial Regex Name();
}
