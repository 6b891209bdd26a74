using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Scenarios.Numbers;

/// <summary>What the report must neither leave out nor bury.</summary>
public sealed class ReportTextTests : ReportedSite
{
    private string Text => Markdown(TimeSpan.FromDays(1));

    [Fact]
    public void TheNewDisksOfAHostShareALine()
    {
        var first = Cluster.State.Inventory.Disks.Count + 1;

        Play("replace 1; replace 2; replace 3; replace 20", 330);

        Assert.Collection(
            Changes.Where(change => change.Contains(" is new", StringComparison.Ordinal)),
            change => Assert.Matches($@"^{first} disk is new: .*, with 2 more \({first + 1}, {first + 2}\)$", change),
            change => Assert.Matches($"^{first + 3} disk is new: .* in z1$", change)
        );
    }

    [Theory]
    [InlineData("SCHEDULER", 0, "scheduler has restarted; it went down after", -60, 0)]
    [InlineData("SCHEDULER", 100, "scheduler has restarted; it went down at", 0, 30, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("PROXY", 100, "accepts them again; it went down at", 0, 30, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("ACCESS", 100, "access has restarted; it went down after", -10, 0, Traits = [Tier.Name, Tier.Sweeps])]
    public void ARestartSaysWhenTheProcessWentDown(string service, int seconds, string said, int from, int to)
    {
        var stoppedAt = Clock.GetUtcNow();
        Play($"service {service} off z0", seconds);
        Play($"service {service} on z0", 150);

        var entry = Assert.Single(Changes, change => change.Contains("went down", StringComparison.Ordinal));

        Assert.Contains(said, entry, StringComparison.Ordinal);
        var time = DateTimeOffset.Parse($"{entry[^23..^4]}Z", CultureInfo.InvariantCulture);
        Assert.InRange((time - stoppedAt).TotalSeconds, from - 1, to);
    }

    [Fact]
    public void ManyRestartsHideNoSwitch()
    {
        var name = Config.Clusters[0].Name;
        Play("switch balance false", 60);
        for (var i = 0; i < 45; i++)
        {
            Exporter.Registry.EventLog.Add(
                name,
                new(EventType.Restart, $"host{i}", false, UiMessages.HasRestarted("blobnode")),
                Clock.GetUtcNow()
            );
        }

        Assert.Matches("the last of 45 blobnode restarts since .*\n- .* balance: switch is disabled", Text);
        Assert.Contains($"history --changes --since=1d --cluster={name}\n", Text, StringComparison.Ordinal);
        Assert.Equal(47, Changes.Count());
    }

    [Fact]
    public void PendingAlertsAreNamed()
    {
        Play("kill 3", 60);

        Assert.Contains("- Ticket: pending, MemberDown: ", Text, StringComparison.Ordinal);
        Assert.Contains("- Page: pending, MemberFault: ", Text, StringComparison.Ordinal);
        Assert.Empty(Report(TimeSpan.FromDays(1)).Clusters[0].Now.Tickets!);
    }

    [Fact]
    public void TheTableHasTheWorstTwentyIncidentsAndThenTheTotals()
    {
        Play("failures 100", 120);
        Play("failures 0", 300);
        var outage = Assert.Single(Recorded);
        for (var i = 0; i < 24; i++)
        {
            Exporter.Registry.Incidents.Add(
                outage with
                {
                    Id = $"{i}",
                    Cause = new("member_down"),
                    Impact = Impact.LessRedundancy,
                    WriteFailures = [],
                }
            );
        }

        Assert.Matches(
            @"\| --- \|\n\| 2026.* \| all clients; writes failed for (1m5|2m).*\n(\|.*\| degraded \|\n){19}"
                + @"\n- 25 incidents in all; clients failed for 2 min\n- 1 like .*\n- 24 like ",
            Text
        );
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void TheHourlyForecastOutlastsARestart()
    {
        var early = Text;
        Play("fill 0.3", 4000);
        var before = Exporter.Page.SpaceLasts!;

        Restart(downSeconds: 20);

        Assert.Contains("No forecast before 2026-01-01 01:00:00 UTC", early, StringComparison.Ordinal);
        Assert.True(before.IsByLastHour);
        Assert.Equal(1, Exporter.Page.SpaceLasts!.Seconds / before.Seconds, tolerance: 0.05);
    }

    [Theory]
    [InlineData("host 1 off; host 2 off", 1e5, "No forecast: no space is writable, but the disks may not be full")]
    [InlineData("use z0 1; use z1 1; use z2 1", 0, "Forecast: it is full", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("latency 8", 2e11, "the space lasts over a year", Traits = [Tier.Name, Tier.Sweeps])]
    public void TheForecastHasNoNumberThatMisleads(string steps, double seconds, string said)
    {
        Play(steps, 400);
        var publication = Exporter.Registry.Clusters.Single().Publication;

        publication.Publish(Exporter.Page.Evaluated! with { SpaceLasts = new(seconds, false) }, isPreview: true);

        Assert.Contains(said, Text, StringComparison.Ordinal);
    }
}
