namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Follows the procedures of docs/operations.md to their end.</summary>
public sealed class ProcedureTests
{
    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [InlineData(
        "1:00 host 1 off; 3:00 disk 1 broken; 3:00 disk 2 broken; 4:00 disk 1 repaired; 4:00 disk 2 repaired; "
            + "4:00 empty 1; 4:00 empty 2; 5:00 unregister http://10.1.0.1:8889"
    )]
    [InlineData("1:00 remove 3; 1:05 kill 3; 2:00 voter 4; 2:00 start 4; 3:00 exporters watch 1 2 4")]
    [InlineData("1:00 host 1 off; 5:00 host 1 on")]
    [InlineData("1:00 disk 5 readonly; 2:00 disk 5 dropping; 4:00 disk 5 dropped; 4:00 empty 5")]
    [InlineData("1:00 disk 5 broken; 3:00 disk 5 repaired; 3:00 empty 5; 4:00 replace 5")]
    [InlineData("1:00 largemode on")]
    public void NoAlertRemainsAfterAProcedure(string steps)
    {
        ClusterAnalysis? last = null;

        IncidentRun.Play(
            IncidentTable.Create(["procedure", "12:00", "", steps, "hosts=7 disks=2"]),
            watch: (_, analysis) => last = analysis
        );

        Assert.Empty(last!.FindAlerts().Select(alert => alert.Name));
        Assert.Empty(last!.Paging.Open);
    }

    [Theory, Trait(Tier.Name, Tier.Sweeps), InlineData(true), InlineData(false)]
    public void TheSilencesForMaintenanceLeaveNoTicketOnABusyCluster(bool isCompact)
    {
        var incident = Incidents.Named("a-host-of-a-busy-cluster-is-stopped-for-maintenance");
        var manual = AlertFiles.Text("docs/operations.md").Split("## Planned maintenance")[1].Split("\n## ")[0];
        var (commands, classic) = (manual.Split("cluster=NAME ")[^2..], manual.Split("With the classic rules")[1]);
        string[] silences = [commands[0], isCompact ? commands[1] : classic];

        var firings = (isCompact ? Matrix.CompactTimeline(incident) : Matrix.Timeline(incident)).Firings;

        Assert.Equal(5, firings.DistinctBy(firing => firing.Labels + firing.Alert).Count());
        Assert.All(firings, firing => Assert.Contains(silences, silence => Matches(silence.Split('\n')[0], firing)));
        // The manual lets the second silence last 30 minutes longer than the work, which ends at 70:00.
        Assert.All(firings, firing => Assert.True(firing.To < TimeSpan.FromMinutes(100), $"{firing}"));
    }

    private static bool Matches(string silence, Firing firing) =>
        Regex
            .Matches(
                silence
                    .Replace("BLOBNODE_URL", "http://10.1.0.1:8889", StringComparison.Ordinal)
                    .Replace("IDC", "z0", StringComparison.Ordinal),
                @"(\w+)=~?""?([^""' ]+)"
            )
            .All(matcher => Regex.IsMatch(firing.GetLabel(matcher.Groups[1].Value), $"^({matcher.Groups[2]})$"));
}
