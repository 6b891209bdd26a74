namespace ClustermgrExporter.Scenarios.Numbers;

/// <summary>Checks the time from which the status page counts an outage of hosts, at every scrape.</summary>
public sealed class OutageAgeTests
{
    [Theory]
    [InlineData("1:00 host 1 off; 3:00-7:00 writable 0", "hosts_down", "1:00")]
    [InlineData("1:00 host 1 off; 1:00 host 2 off", "hosts_down", "1:00", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("1:00 host z0 off", "idc_down", "1:00", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("1:00 host z0 off; 4:00 host 1 on", "hosts_down", "1:00", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("1:00 host 1 off; 4:00 exporters resume", "hosts_down", "1:00", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        "1:00 host 1 off; 3:00 kill all; 3:00 exporters resume; 3:30 start all",
        "hosts_down",
        "1:00",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "1:00 service PROXY off z0; 4:00 exporters resume",
        "proxies_down",
        "1:00",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData("1:00 service BLOBNODE off", "hosts_down", "1:00", Traits = [Tier.Name, Tier.Sweeps])]
    public void AnOutageKeepsTheTimeAtWhichItsHostsFailed(string steps, string cause, string began) =>
        AssertBegin(steps, cause, "0:00", began);

    [Theory]
    [InlineData("0:30 host 1 off; 3:00 host 1 on; 4:00 host 1 off", "4:00")]
    [InlineData(
        "0:30 host 1 off; 2:00 exporters resume; 2:00 host 1 on; 4:00 host 1 off",
        "4:00",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData("0:30 host 1 off; 3:00 host 2 off", "3:00")]
    public void ANewOutageDoesNotInheritTheTimeOfAnOlderOne(string steps, string began) =>
        AssertBegin(steps, "hosts_down", "6:00", began);

    [Fact]
    public void AnOutageBehindAnOlderFirewallBeginsWhenTheHeartbeatExpires() =>
        AssertBegin("0:30 firewall reject; 4:00 host 1 off", "hosts_down", "6:00", "4:00", lateSeconds: 120);

    [Theory]
    [InlineData("1:00 host 1 off; 13:00-17:00 writable 0", "13:00")]
    [InlineData("1:00 host 1 off; 8:00-17:00 writable 0", "1:00")]
    [InlineData("1:00 host 1 off; 3:00-17:00 writable 0; 8:00 exporters resume", "1:00")]
    [InlineData("1:00 host 1 off; 12:00 exporters resume; 14:00-17:00 writable 0", "14:00")]
    [Trait(Tier.Name, Tier.Sweeps)]
    public void AnOutageDoesNotDateFromAHostThatClientsHaveLongDoneWithout(string steps, string began) =>
        AssertBegin(steps, "hosts_down", "15:00", began, length: "16:00");

    private static void AssertBegin(
        string steps,
        string cause,
        string checkedFrom,
        string began,
        int lateSeconds = 20,
        string length = "7:00"
    )
    {
        List<TimeSpan> shown = [];

        IncidentRun.Play(IncidentTable.Create(["outage", length, "", steps]), watch: (_, analysis) =>
            shown.AddRange(
                from incident in analysis.Incidents
                where incident.Cause.Name == cause
                where analysis.Snapshot.WallClockAt - IncidentRun.StartTime >= IncidentRun.Time(checkedFrom)
                select analysis.Snapshot.ToWallClock(incident.Since) - IncidentRun.StartTime
            )
        );

        var truth = IncidentRun.Time(began);
        Assert.NotEmpty(shown);
        Assert.All(shown.Distinct(), since => Assert.InRange((since - truth).TotalSeconds, 0, lateSeconds));
    }
}
