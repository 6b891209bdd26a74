using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Scenarios.Numbers;

/// <summary>What people read during and after particular faults.</summary>
public sealed class ShownNumbersTests
{
    [Theory]
    [
        InlineData(26),
        InlineData(61, Traits = [Tier.Name, Tier.Sweeps]),
        InlineData(155, Traits = [Tier.Name, Tier.Sweeps])
    ]
    public void TheHistoryHasTheTrueLengthOfAnOutage(int seconds)
    {
        using var run = new MeasuredRun($"103 failures 100; {103 + seconds} failures 0").PlayUntil(400);

        var incident = Assert.Single(run.Incidents);
        Assert.Equal(seconds, incident.GetWritesFailedFor()!.Value.TotalSeconds, tolerance: 1);
        Assert.Equal(new(300L * seconds, 0), incident.FailedRequests);
        Assert.Empty(new NumberJudge(run).FindMistakes());
    }

    [Theory]
    [InlineData(100, "No client can write: no cause was found", "100% of writes, 0% of reads")]
    [InlineData(37, "37% of writes fail: no cause was found", "37% of writes, 0% of reads")]
    public void TheTitleAndTheTileLeaveOutTheTimeBeforeTheFailures(int percent, string title, string tile)
    {
        using var run = new MeasuredRun($"103 failures {percent}").PlayUntil(125);

        Assert.Equal(title, Assert.Single(run.Exporter.Analysis.Incidents).Title);
        Assert.Equal(tile, $"{new RequestsDocument(run.Exporter.Analysis.Clients.Requests).FormatFailures()}");
    }

    [Theory]
    [InlineData("100 process ACCESS stranded z1; 207 process ACCESS none z1; 212 failures 37")]
    [InlineData("100 failures 37; 211 failures 0; 211 process ACCESS stranded z1")]
    public void TheTileKeepsItsLevelWhenFailuresMoveBetweenServices(string steps)
    {
        using var run = new MeasuredRun(steps);

        for (var second = 224; second < 280; second += 10)
        {
            var requests = run.PlayUntil(second).Exporter.Analysis.Clients.Requests;
            Assert.InRange(new RequestsDocument(requests).FailedWriteShare!.Value, 0.3, 0.37);
        }
    }

    [Fact]
    public void TheLongReadingOfAServiceThatReturnsHidesNoFailuresInTheTile()
    {
        // A blocked service gets no requests, so a burst gives its reading those of three minutes.
        using var run = new MeasuredRun(
            "100 traffic 3700; 105 traffic 100; 105 process ACCESS blocked z2; "
                + "280 process ACCESS stranded z1; 285 process ACCESS none z2"
        ).PlayUntil(294);

        Assert.Equal(
            1 / 3.0,
            new RequestsDocument(run.Exporter.Analysis.Clients.Requests).FailedWriteShare!.Value,
            0.01
        );
    }

    [Fact]
    public void HealthyServicesThatMissReadingsInTurnDoNotRaiseTheTile()
    {
        var misses =
            from reading in Enumerable.Range(7, 12)
            let idc = reading % 2 == 0 ? "z0" : "z2"
            select $"{(10 * reading) - 1} process ACCESS blocked {idc}; {(10 * reading) + 1} process ACCESS none {idc}";
        using var run = new MeasuredRun($"0 process ACCESS stranded z1; {string.Join("; ", misses)}").PlayUntil(165);

        // The two others serve for 18 s of 20, so 100 of 280 writes fail.
        Assert.Equal(0.36, new RequestsDocument(run.Exporter.Analysis.Clients.Requests).FailedWriteShare!.Value, 0.02);
    }

    [Theory]
    [InlineData("process ACCESS none z1", 0)]
    [InlineData("failures 100", 1)]
    public void TheTileFollowsAtOnceWhenTheOutageOfOneServiceEndsOrSpreads(string step, double share)
    {
        using var run = new MeasuredRun($"100 process ACCESS stranded z1; 207 {step}").PlayUntil(224);

        Assert.Equal(share, new RequestsDocument(run.Exporter.Analysis.Clients.Requests).FailedWriteShare);
    }

    [Theory]
    [InlineData("failures 100", "failures 0")]
    [InlineData("process ACCESS stranded z1", "process ACCESS none z1", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("service PROXY off z1", "service PROXY on z1", Traits = [Tier.Name, Tier.Sweeps])]
    public void AnIncidentEndsWithTheFirstCleanReading(string begin, string end)
    {
        using var run = new MeasuredRun($"103 {begin}; 208 {end}").PlayUntil(222);

        Assert.Empty(run.Exporter.Analysis.Incidents);
        Assert.Single(run.PlayUntil(400).Incidents);
    }

    [Fact]
    public void FailedWritesBelongToTheIncidentWhoseCauseExplainsThem()
    {
        using var run = new MeasuredRun("60 disk 1 broken; 480 isolate 2; 900 heal 2").PlayUntil(1320);

        var (disk, partition) = (run.Incidents.First(), Assert.Single(run.Incidents.Skip(1)));
        Assert.Contains("disk 1", disk.Title, StringComparison.Ordinal);
        Assert.Equal((null, 0), (disk.GetWritesFailedFor(), disk.FailedRequests!.Writes));
        Assert.Equal(run.Seconds[^1].Sent.FailedWrites, partition.FailedRequests!.Writes);
        Assert.NotEqual(0, partition.FailedRequests.Writes);
    }

    [Theory]
    [InlineData(100, 0), InlineData(12, 4)]
    public void NothingSaysThatAllIsWellWhileFailuresKeepReturning(int high, int low)
    {
        var waves = Enumerable
            .Range(1, 5)
            .Select(minute => $"{60 * minute} failures {high}; {(60 * minute) + 30} failures {low}");
        using var run = new MeasuredRun($"{string.Join("; ", waves)}; 360 failures 0").PlayUntil(130);

        for (var second = 134; second < 360; second += 5)
        {
            Assert.InRange(run.PlayUntil(second).Seconds[^1].Shown!.Series[("cluster_can_write", "")], 0, 0.5);
            Assert.NotEmpty(run.Exporter.Analysis.Incidents);
        }
        Assert.Empty(run.PlayUntil(480).Exporter.Analysis.Incidents);
        Assert.Equal(
            150,
            run.Incidents.Sum(incident => incident.GetWritesFailedFor()!.Value.TotalSeconds),
            tolerance: 10
        );
    }

    [Fact]
    public void WavesOfFailuresEndWithTheRequests()
    {
        using var run = new MeasuredRun(
            "60 failures 100; 90 failures 0; 120 failures 100; 150 failures 0; 170 traffic 0"
        ).PlayUntil(899);

        Assert.Equal(1, run.Seconds[^1].Shown!.Series[("cluster_can_write", "")]);
    }

    [Fact]
    public void TheTitleOfUnevenFailuresIsTheShareOfTheLastMinute()
    {
        int[] shares = [58, 32, 70, 100, 17, 0, 45, 100, 0, 0, 60, 30, 100, 10];
        var steps = shares.Select((share, reading) => $"{100 + (10 * reading)} failures {share}");
        using var run = new MeasuredRun($"{string.Join("; ", steps)}; 240 failures 0");

        for (var second = 134; second < 240; second += 5)
        {
            var title = Assert.Single(run.PlayUntil(second).Exporter.Analysis.Incidents).Title;
            Assert.Matches(@"^[2-6]\d% of writes fail: no cause was found$", title);
        }
        Assert.Equal(Impact.SomeClients, Assert.Single(run.PlayUntil(500).Incidents).Impact);
    }

    [Theory]
    [InlineData("100 failures 95", 200, "95% of writes fail")]
    [InlineData("100 failures 40; 200 failures 100", 225, "% of writes fail")]
    [InlineData("100 failures 40; 200 failures 100", 245, "No client can write")]
    public void NoClientCanWriteOnlyIfNothingHasSucceededForHalfAMinute(string steps, int second, string title)
    {
        using var run = new MeasuredRun(steps).PlayUntil(second);

        Assert.Contains(title, Assert.Single(run.Exporter.Analysis.Incidents).Title, StringComparison.Ordinal);
    }

    [Fact]
    public void StatusAndTheStatusPageCountAndNameReadOnlyDisks()
    {
        using var run = new MeasuredRun("10 disk 4 readonly; 10 disk 20 readonly; 10 disk 7 dropping").PlayUntil(330);

        var analysis = run.Exporter.Analysis;
        Assert.Contains(("disks", "2 read-only; 1 not normal: 1 dropping"), SummaryRows.List(analysis, []));
        Assert.Equal(["4", "20"], DiskReports.ReadOnly(analysis.Snapshot).Rows.Select(row => row.Cells[0].Text));
        Assert.Contains("Read-only disks: 2", $"{DiskTables.ReadOnly(analysis.Snapshot)}", StringComparison.Ordinal);
    }

    [Fact]
    public void APendingPageHasThePlainTitle()
    {
        using var run = new MeasuredRun("60 kill 3").PlayUntil(120);

        var pending = Assert.Single(run.Exporter.Page.Alerts, alert => alert.Name == "MemberFault");
        Assert.Equal("Degraded: 10.0.0.3:9998 is down.", run.Exporter.Page.GetDetail(pending));
    }

    [Fact]
    public void TheRateOfBatchesIsTheirAverage()
    {
        var batches = Enumerable
            .Range(0, 4)
            .Select(minute => $"{60 * minute} traffic 10; {(60 * minute) + 10} traffic 0");
        using var run = new MeasuredRun(string.Join("; ", batches)).PlayUntil(230);

        Assert.All(run.Seconds[120..].Select(second => second.Shown?.Requests.WritesPerSecond).OfType<double>(), rate =>
            Assert.Equal(5, rate, tolerance: 0.5)
        );
    }

    [Fact]
    public void TheListOfIncidentsNamesASecondDisk()
    {
        using var run = new MeasuredRun("60 disk 1 broken; 200 disk 20 broken").PlayUntil(300);

        Assert.Equal(" (disk 1, disk 20)", $"{Assert.Single(run.Incidents).DescribeSubjects()}");
    }

    [Fact]
    public void AnIncidentBeginsWithItsFaultAndNotWithAnOlderShortage()
    {
        using var run = new MeasuredRun("0 use z0 0.9; 600 host 1 off").PlayUntil(700);

        var incident = Assert.Single(run.Incidents, one => one.Title.Contains("is down", StringComparison.Ordinal));
        Assert.InRange(run.ToSeconds(incident.Begin), 600, 635);
    }

    [Fact]
    public void TheBannerSaysHowLongWritesFailed()
    {
        using var run = new MeasuredRun("60 kill 3; 180 failures 100; 335 failures 0; 385 start 3").PlayUntil(400);

        var incident = Assert.Single(run.Incidents, one => !one.WriteFailures.IsEmpty);
        Assert.Equal(155, incident.GetWritesFailedFor()!.Value.TotalSeconds, tolerance: 1);
        Assert.Contains(
            "Writes failed for 2m35s.",
            $"{IncidentView.DescribeFailedWrites(incident)}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void ABrokenDiskHasNoUsableChunksOnceItIsListed()
    {
        using var run = new MeasuredRun("60 disk 4 broken").PlayUntil(130);

        var (_, truth, shown) = run.Seconds[129];
        Assert.Equal(truth[("chunks_usable", "idc=z0")], shown!.Series[("chunks_usable", "idc=z0")]);
        Assert.NotEqual(run.Seconds[0].True[("chunks_usable", "idc=z0")], truth[("chunks_usable", "idc=z0")]);
    }

    [Fact]
    public void AGapInAPlotIsAsLongAsTheTimeWithoutData()
    {
        using var run = new MeasuredRun("115 kill leader").PlayUntil(300);

        var plotted = run.Exporter.Registry.Clusters.Single().Publication.History.GetPlotted();
        var before = plotted.TakeWhile(sample => sample.UsedBytes is not null).Last();
        var after = plotted.First(sample => sample.At > before.At && sample.UsedBytes is not null);
        Assert.InRange(run.ToSeconds(before.At), 110, 125);
        Assert.InRange(run.ToSeconds(after.At), 126, 150);
    }

    [Fact]
    public void TheNameOfATicketIsInTheColumnThatANarrowTerminalKeeps()
    {
        const string At = "2026-01-01T00:00:00Z";
        var ticket = new AlertDocument("Ticket", "pending", [new("ticket", "MemberDown")], At, At, Page: false);

        Assert.Equal("Ticket MemberDown", AlertGrid.Create([ticket], At).Rows.Single().Cells[0].Text);
    }

    [Theory]
    [InlineData(5, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(4)]
    public void EachPageOfABrokenDiskGivesTheCommandForItsOwnDisk(int hosts)
    {
        const string Steps = "0 switch disk_repair true; 60 disk 1 broken; 60 disk 2 broken; 60 disk 5 broken";
        using var run = new MeasuredRun(Steps, new() { BlobnodesPerIdc = hosts }).PlayUntil(420);

        var pages = Regex.Matches(run.Exporter.Metrics, """page="disk_broken".*disk_id="(\d+)".*command="(.*)"}""");
        Assert.Equal(3, pages.Count);
        Assert.All(pages, page => Assert.Equal($"disk show {page.Groups[1]} --watch", page.Groups[2].Value));
    }

    [Theory]
    [InlineData(4, "0 noise 0", "Add a blobnode.")]
    [InlineData(5, "0 host 1 off", "Start the 1 blobnode that is down.", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        5,
        "0 use host 1",
        "Add disks to those that are full or read-only, or add a blobnode.",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void NoSpareHostGivesBothCountsAndTheAdviceThatApplies(int hosts, string step, string advice)
    {
        using var run = new MeasuredRun(step, new() { BlobnodesPerIdc = hosts }).PlayUntil(400);

        Assert.Equal(
            $"z0 has 4 live blobnodes with free chunks, and EC6P6 needs 4. Losing one stops all writes. {advice}",
            run.Exporter.Page.Alerts.Single(alert => alert is { Name: "NoSpareHost", Subject: "z0" }).Sentence
        );
    }
}
