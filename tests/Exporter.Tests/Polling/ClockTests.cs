using Clustermgr.Timing;
using ClustermgrExporter.Web.Api;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Tests.Polling;

/// <summary>Behavior when the wall clock is changed while clusters are polled.</summary>
public sealed class ClockTests
{
    private const string BrokenDisk =
        """{"disks":[{"disk_id":7,"status":2,"host":"h","path":"/p","idc":"z0","rack":"r0","cluster_id":"""
        + """1,"readonly":false,"dropping":false}],"marker":7}""";

    private readonly PollingFixture _polled = new();

    [Theory]
    [InlineData(-3600)]
    [InlineData(-86_400 * 365)]
    [InlineData(3600)]
    public void DataGoesStaleOnTimeDespiteAWallClockJump(int seconds)
    {
        _polled.Start().Run(70);
        Assert.All(_polled.Analysis.Snapshot.Switches, entry => Assert.NotNull(entry.Reading));
        Assert.Contains("clustermgr_service_instances", _polled.Page, StringComparison.Ordinal);
        _polled.Clock.Set(TimeSpan.FromSeconds(seconds));
        _polled.Members.Instead = (_, _, _) => throw ScriptedMembers.Refused;
        _polled.Run(30);
        // The data is not stale yet.
        Assert.Contains("clustermgr_service_instances", _polled.Page, StringComparison.Ordinal);
        _polled.Run(170);
        Assert.All(_polled.Analysis.Snapshot.Switches, entry => Assert.Null(entry.Reading));
        Assert.DoesNotContain("clustermgr_service_instances{", _polled.Page, StringComparison.Ordinal);
        Assert.Null(_polled.Analysis.Snapshot.Disks.ReadAt);
    }

    /// <summary>The clock jumps from 2026 to 2036. Any timestamp that still shows 2026 was not converted to wall-clock
    /// time.</summary>
    [Fact]
    public void DisplayedTimestampsFollowTheWallClock()
    {
        _polled.Members.Instead = (member, path, _) =>
            Task.FromResult<(int, string)?>(
                path.StartsWith("/disk/", StringComparison.Ordinal)
                && path.Contains("status=2", StringComparison.Ordinal)
                && !path.Contains("marker=7", StringComparison.Ordinal)
                    ? (200, BrokenDisk)
                    : null
            );
        _polled.Start().Run(70);
        var before = Shown();
        Assert.Contains("2026-", before, StringComparison.Ordinal);
        Assert.Contains(Epoch(2026), before, StringComparison.Ordinal);
        _polled.Clock.Set(new DateTime(2036, 1, 1) - new DateTime(2026, 1, 1));
        _polled.Run(5);
        var after = Shown();
        Assert.Contains("2036-", after, StringComparison.Ordinal);
        Assert.Contains(Epoch(2036), after, StringComparison.Ordinal);
        Assert.DoesNotContain("2026-", after, StringComparison.Ordinal);
        Assert.DoesNotContain(Epoch(2026), _polled.Page, StringComparison.Ordinal); // event IDs resemble times
    }

    [Fact]
    public void WallClockChangesBelowOneSecondAreIgnored()
    {
        var clock = new SteadyClock(_polled.Clock);
        _polled.Clock.Set(TimeSpan.FromSeconds(0.9));
        Assert.Equal(TimeSpan.Zero, clock.WallClockOffset);
        _polled.Clock.Set(TimeSpan.FromSeconds(0.2));
        Assert.Equal(TimeSpan.FromSeconds(1.1), clock.WallClockOffset);
        _polled.Clock.Set(TimeSpan.FromSeconds(-0.9));
        Assert.Equal(TimeSpan.FromSeconds(1.1), clock.WallClockOffset);
    }

    /// <summary>Returns the first five digits of the Unix time at the start of the year.</summary>
    private static string Epoch(int year) =>
        new DateTimeOffset(year, 1, 1, 0, 0, 0, TimeSpan.Zero)
            .ToUnixTimeSeconds()
            .ToString(CultureInfo.InvariantCulture)[..5];

    private string Shown()
    {
        var publication = _polled.Registry.Clusters.First().Publication;
        var (page, history) = (publication.Status, publication.History);
        var json = JsonSerializer.Serialize(
            new ClusterResponseDocument("", 1, new ClusterWithHistory(page, history, runbooks: "")),
            ApiJsonContext.Default.ClusterResponseDocument
        );
        return _polled.Page
            + json
            + DetailView.Render(page, history, [], alone: true, PlotRange.Parse(""))
            + ListView.Render([page], new("", false, 1));
    }
}
