using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Scenarios.Numbers;

/// <summary>What the history and the report say of the times that the exporter has not seen.</summary>
public sealed class GapTests : ReportedSite
{
    [Theory]
    [InlineData("/disk/list", "latency 8", "latency 8", "the disk lists could not be read")]
    [InlineData(null, "kill 1 2 3", "start 1 2 3", "no member could be read", Traits = [Tier.Name, Tier.Sweeps])]
    public void FourMinutesOfFailedReadsMakeThePeriodPartial(string? path, string fault, string mend, string said)
    {
        FailingPath = path;
        Play(fault, 240);
        var during = Markdown(TimeSpan.FromMinutes(1));
        FailingPath = null;
        Play(mend, 180);

        Assert.Contains($"Partial: {said} for 1m", during, StringComparison.Ordinal);
        Assert.Matches($"Partial: {said} for [45]m", Markdown(TimeSpan.FromMinutes(8)));
        Assert.False(Report(TimeSpan.FromMinutes(1)).Clusters[0].Period.Partial);
    }

    [Theory]
    [InlineData("/disk/list", 90, 30)]
    [InlineData("/disk/list", 60, 600, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("/service/get", 400, 30, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(null, 1300, 600, Traits = [Tier.Name, Tier.Sweeps])]
    public void BriefFailuresLongIntervalsAndOtherSourcesMakeNoGap(string? path, int seconds, int interval)
    {
        Exporter.Reload(Config = Config with { DiskInterval = TimeSpan.FromSeconds(interval) });
        FailingPath = path;
        Run(seconds);
        FailingPath = null;
        Run(200);

        Assert.False(Report(TimeSpan.FromSeconds(seconds + 200)).Clusters[0].Period.Partial);
    }

    [Fact]
    public void AGapOutlastsARestartAndWhatFollowsItIsCertainAgain()
    {
        var failedAt = Clock.GetUtcNow();
        FailingPath = "/disk/list";
        Play("disk 5 broken", 240);
        Restart(downSeconds: 10);
        FailingPath = null;
        Run(90);
        Play("disk 20 broken", 60);

        var period = Report(TimeSpan.FromDays(1)).Clusters[0].Period;
        var failures = period
            .Events.Where(entry => entry.Change.FailedOn is not null)
            .ToDictionary(entry => entry.Change.Subject);

        Assert.InRange(Assert.Single(period.UnseenByKind[GapKind.Disks]).From, failedAt.AddSeconds(-60), failedAt);
        Assert.InRange(failures["5"].Change.After!.Value, failedAt.AddSeconds(-60), failedAt);
        Assert.Null(failures["20"].Change.After);
    }

    [Fact]
    public void WhatChangesWhileTheClusterIsOutOfTheFileIsUncertain()
    {
        Leave(240, "switch balance false; transfer 2; disk 5 broken");

        var changes = Report(TimeSpan.FromMinutes(6)).Clusters[0].Period.Events;

        Assert.Matches("Partial: the cluster was not in the configuration for 4m", Markdown(TimeSpan.FromMinutes(6)));
        Assert.Equal(
            ["disk", "exporter", "leader", "switch"],
            changes
                .Where(entry => entry is { Change.After: not null, Cluster.Length: > 0 })
                .Select(entry => entry.Change.Kind)
                .Order()
        );
    }

    [Theory]
    [InlineData("2 3")]
    [InlineData("1 2 3", Traits = [Tier.Name, Tier.Sweeps])]
    public void AfterAnOutageNoOldStateIsNewAndTheOutageIsPast(string members)
    {
        Play("disk 5 repaired", 600);
        Play($"kill {members}", 400);
        var startedAt = Clock.GetUtcNow();
        List<string> states = [];
        Play($"start {members}", 0);
        for (var second = 0; second < 300; second += 5)
        {
            Run(5);
            var verdict = Report(TimeSpan.FromDays(1)).Clusters[0].Verdict;
            states.AddRange(Exporter.Analysis.Clients.ForViews.Writes is { Obstacle: null } ? [verdict] : []);
        }

        var later = Recorded
            .SelectMany(incident => incident.Events)
            .Where(entry => entry.At > startedAt.AddSeconds(5))
            .ToList();
        var timeline = string.Concat(Recorded.Select(IncidentMarkdown.Format));
        Assert.True(later.TrueForAll(entry => !Regex.IsMatch(entry.Text, "disk 5|quorum lost|are failing")), timeline);
        Assert.NotEmpty(states);
        Assert.DoesNotContain(states, state => state.StartsWith("no client can", StringComparison.OrdinalIgnoreCase));
    }

    [Theory]
    [InlineData("io 23 hung", 120, 20, 20)]
    [InlineData("io 23 hung", 120, 20, 100, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("io 23 hung", 120, 45, 15, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("disk 23 broken", 200, 20, 15, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("disk 23 broken", 200, 20, 400, Traits = [Tier.Name, Tier.Sweeps])]
    public void EachDiskIsInAnIncidentThatCoversItsFailureAndListsItsPage(
        string first,
        int lasts,
        int pause,
        int restartAfter
    )
    {
        Play($"repair stalled; {first}", lasts);
        Play("disk 23 repaired", pause);
        var failedAt = Clock.GetUtcNow();
        Play("disk 28 broken", restartAfter);
        Restart(downSeconds: 20);
        Run(340);
        Play("disk 28 repaired", 150);

        var own = Recorded.FindAll(incident =>
            incident.Subjects.Contains("disk 28") || incident.Title.Contains("disk 28", StringComparison.Ordinal)
        );

        Assert.True(
            own.TrueForAll(incident => incident.End >= failedAt)
                && own.Exists(incident =>
                    incident.Begin <= failedAt.AddSeconds(35)
                    && incident.End > failedAt.AddSeconds(restartAfter + 400)
                    && incident.Alerts.Any(alert => alert.Name == "DiskBroken")
                ),
            $"failed at {failedAt}\n{string.Concat(Recorded.Select(IncidentMarkdown.Format))}"
        );
    }

    [Fact]
    public void ThePeriodEndsNow()
    {
        var later = Clock.GetUtcNow().AddDays(40);
        Play("failures 100", 120);
        Play("failures 0", 300);
        Exporter.Registry.Incidents.Add(Recorded[0] with { Id = "ahead", Begin = later, End = later });
        Exporter.Registry.EventLog.Add(
            Config.Clusters[0].Name,
            new(EventType.Restart, "ahead", false, UiMessages.HasRestarted("proxy")),
            later
        );

        var period = Report(TimeSpan.FromSeconds(30)).Clusters[0].Period;

        Assert.Empty(period.Changes);
        Assert.Empty(period.Causes);
    }
}
