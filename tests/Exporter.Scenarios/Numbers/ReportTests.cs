using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Web.Reports;

namespace ClustermgrExporter.Scenarios.Numbers;

/// <summary>The history, the log of changes and the report, against what the simulator did.</summary>
public sealed class ReportTests : ReportedSite
{
    [Theory]
    [InlineData("host 1 off", 100, "host 1 on", "host 7 off", 400, 2)]
    // a rolling restart
    [InlineData("host 1 off", 100, "host 1 on", "host 7 off", 100, 1, Traits = [Tier.Name, Tier.Sweeps])]
    // the same fault
    [InlineData("host 1 off", 100, "host 1 on", "host 1 off", 400, 1, Traits = [Tier.Name, Tier.Sweeps])]
    // host by host
    [InlineData("host 1 off", 100, "latency 8", "host 7 off", 400, 1, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        "process 1 slow",
        100,
        "process all none",
        "service SCHEDULER off z0",
        400,
        2,
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void ALongFaultOfAnotherSubjectIsANewIncident(
        string first,
        int lasts,
        string mend,
        string second,
        int lastsThen,
        int incidents
    )
    {
        Play(first, lasts);
        Play(mend, 40);
        Play(second, lastsThen);

        var recorded = Exporter.Registry.Incidents.List().OrderBy(incident => incident.Begin).ToList();

        Assert.Equal(incidents, recorded.Count);
        if (recorded is [var earlier, var later])
        {
            Assert.InRange((earlier.End - earlier.Begin).TotalSeconds, 40, lasts + 40);
            Assert.InRange((later.End - later.Begin).TotalSeconds, lastsThen - 40, lastsThen);
            Assert.NotEqual(earlier.Title, later.Title);
        }
    }

    [Fact]
    public void UnlockingVolumesOpenNoIncident() =>
        IncidentRun.Play(Incidents.Named("volumes-never-unlock"), watch: (_, analysis) =>
            Assert.Empty(analysis.Incidents)
        );

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void ASlowRollingRestartDoesNotFillTheHistory()
    {
        for (var host = 1; host <= 6; host++)
        {
            Play($"host {host} off", 340);
            Play($"host {host} on", 35);
        }

        Assert.InRange(Exporter.Registry.Incidents.List().Count(), 1, 3);
    }

    [Fact]
    public void ChangesOutlastARestartInBothLanguagesAndOldStatesAreNoChanges()
    {
        Play(
            "switch balance false; disk 5 broken; repair stalled; disk 9 readonly; service PROXY off z1; host 3 off",
            60
        );
        Play("service PROXY on z1; host 3 on", 400);
        var before = Changes.ToList();

        Restart(downSeconds: 30);

        Assert.All(
            (string[])
                [
                    "^balance .*disabled",
                    "^5 disk .*repairing",
                    "^9 disk .*read-only",
                    "proxy refused connections, and accepts them again",
                    "blobnode refused connections, and accepts them again",
                ],
            pattern => Assert.Single(before, change => Regex.IsMatch(change, pattern))
        );
        Assert.Equal(before, Changes.SkipLast(1));
        Assert.Contains("the last observation before was at", Changes.Last(), StringComparison.Ordinal);
        Assert.Contains(
            "proxy 曾拒绝连接",
            ReportText.ToMarkdown(Report(TimeSpan.FromDays(1)), Language.Chinese),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void WhatChangesWhileNoExporterRunsIsRecordedAsUncertain()
    {
        var stoppedAt = Clock.GetUtcNow();

        Restart(downSeconds: 600, "switch balance false; transfer 2; disk 5 broken; learner 4");

        var uncertain = Report(TimeSpan.FromDays(1))
            .Clusters[0]
            .Period.Events.Where(entry => entry.Change.After is not null && entry.Cluster.Length > 0)
            .ToList();
        Assert.Equal(["disk", "leader", "member", "switch"], uncertain.Select(entry => entry.Change.Kind).Order());
        Assert.All(uncertain, entry => Assert.InRange((stoppedAt - entry.Change.After!.Value).TotalSeconds, 0, 10));
    }

    [Fact]
    public void AFlappingProcessPushesOutOnlyItsOwnEntries()
    {
        Play("switch balance false", 60);
        var history = Exporter.Registry.Clusters.Single().Publication.History;

        for (var i = 0; i < 1000; i++)
        {
            history.Add(
                new(EventType.Restart, "flapping", false, UiMessages.HasRestarted("proxy")),
                Exporter.Analysis.Snapshot.At
            );
        }

        Assert.Equal(ClusterLog.MaxPerSubject + 2, Changes.Count());
        Assert.Contains(history.EventsAndChanges(), entry => entry.Change.Subject == "balance");
        Assert.True(Report(TimeSpan.FromMinutes(1)).Clusters[0].Period.MayLackChanges);
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void TheReportOfAWeekHasTheTrueNumbersAndNamesWhatItHasNotSeen()
    {
        const int Day = 86_400;
        Play("failures 100", 120);
        Play("failures 0; disk 4 broken", 60);
        Restart(downSeconds: 20);
        FailingPath = "/disk/list";
        Play("disk 9 broken", 240);
        FailingPath = null;
        Run(600);
        Restart(downSeconds: 2 * Day, "disk 5 broken");
        Play("failures 100", 60);
        Play("failures 0", 200);
        Leave(300, "disk 30 broken");
        Restart(downSeconds: 4 * Day, isKilled: true);
        Play("switch balance false; disk 20 broken; repair stalled", 700);

        var report = Report(TimeSpan.FromDays(7));

        var (now, period, capacity) = (report.Clusters[0].Now, report.Clusters[0].Period, report.Clusters[0].Capacity);
        var disks = Cluster.State.Inventory.Disks;
        Assert.Equal(3, period.Causes.Sum(cause => cause.MeasuredMinutes), tolerance: 0.2);
        Assert.Equal(0, period.Causes.Sum(cause => cause.EstimatedMinutes));
        Assert.Equal(
            disks
                .Where(disk => disk.Id is 4 or 5 or 9 or 20 or 30)
                .Select(disk => $"{disk.Host.Url} {disk.Id}")
                .Order(),
            period.FailedDisks.SelectMany(host => host.Disks, (host, id) => $"{host.Host} {id}").Order()
        );
        Assert.True(period.Partial);
        Assert.Equal([GapKind.Exporter, GapKind.Cluster, GapKind.Disks], period.UnseenByKind.Select(gaps => gaps.Key));
        Assert.InRange((7 * Day) - period.Unseen.Sum(gap => (gap.To - gap.From).TotalSeconds), 2040 - 130, 2040);
        Assert.Equal(
            ["30", "5", "9"],
            period
                .Events.Where(entry => entry.Change is { FailedOn: not null, After: not null })
                .Select(entry => entry.Change.Subject)
                .Order()
        );
        Assert.Equal(["balance"], now.TasksOff);
        Assert.Equal(["20"], now.UnderWay!.Select(disk => disk.Id));
        Assert.Equal(["4", "5", "9", "30"], now.MayBePulled!.Select(disk => disk.Id));
        Assert.Equal(["DiskBroken"], now.Pages!.Select(page => page.Name));
        Assert.Equal(Exporter.Analysis.Storage.LeaderStat!.Blobnodes!.Writable, capacity.WritableBytes);
        Assert.False(Report(TimeSpan.FromMinutes(10)).Clusters[0].Period.Partial);
    }

    [Fact]
    public void ADroppedDiskIsListedAndALostClusterHasNoFullestIdc()
    {
        Play("disk 11 dropped", 90);
        var before = Report(TimeSpan.FromDays(1)).Clusters[0];
        Assert.Equal(["11"], before.Now.Undecided);
        Assert.Empty(before.Now.MayBePulled!);
        Assert.NotNull(before.Capacity.FullestIdc);

        Play("kill 1 2 3", 100);

        Assert.Null(Report(TimeSpan.FromDays(1)).Clusters[0].Capacity.FullestIdc);
    }

    [Fact]
    public void WithoutAnAnswerTheReportSaysNotKnownAndTextStaysText()
    {
        Play("switch balance <b>[x](y)_z_", 60);
        var markdown = ReportText.ToMarkdown(Report(TimeSpan.FromDays(1)), Language.English);
        Restart(downSeconds: 10, "kill 1 2 3");

        var cluster = Report(TimeSpan.FromDays(1)).Clusters[0];

        Assert.Contains(@"\<b\>\[x\](y)\_z\_", markdown, StringComparison.Ordinal);
        Assert.All(
            (object?[])
                [cluster.Now.TasksOff, cluster.Now.UnderWay, cluster.Now.MayBePulled, cluster.Capacity.UsedBytes],
            Assert.Null
        );
    }
}
