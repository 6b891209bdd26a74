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

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void TheSilencesForMaintenanceLeaveNoTicketOnABusyCluster()
    {
        var incident = Incidents.Named("a-host-of-a-busy-cluster-is-stopped-for-maintenance");
        var manual = AlertFiles.Text("docs/operations.md").Split("## Planned maintenance")[1].Split("\n## ")[0];
        var silences = manual.Split("cluster=NAME ")[^2..];

        var firings = Matrix.Timeline(incident).Firings;

        Assert.Equal(5, firings.DistinctBy(firing => firing.Labels + firing.Alert).Count());
        Assert.All(firings, firing => Assert.Contains(silences, silence => Matches(silence.Split('\n')[0], firing)));
        // The manual lets the second silence last 30 minutes longer than the work, which ends at 70:00.
        Assert.All(firings, firing => Assert.True(firing.To < TimeSpan.FromMinutes(100), $"{firing}"));
    }

    [Fact]
    public void TheSilenceForReplacingADiskHidesThePageOfOnlyThatDisk()
    {
        const string Steps = "1:00 disk 1 broken; 1:00 disk 2 broken; 1:00 disk 11 broken";
        var incident = IncidentTable.Create(["three-disks-are-marked-broken", "3:00", "", Steps, "hosts=7 disks=3"]);
        var manual = AlertFiles.Text("docs/operations.md").Split("## Replacing a disk")[1].Split("\n## ")[0];
        var silence = Assert
            .Single(manual.Split('\n'), line => line.Contains("amtool silence add", StringComparison.Ordinal))
            .Split("cluster=NAME ")[1]
            .Replace("=DISK", "=1", StringComparison.Ordinal);

        var input = IncidentRun.Play(incident);
        var firings = input.Evaluate(Matrix.Rules).Firings;

        var hidden = firings.ToLookup(firing => Matches(silence, firing), firing => firing.GetLabel("subject"));
        Assert.Equal(["disk 1"], hidden[true]);
        Assert.Equal(["disk 11", "disk 2"], hidden[false].Order(StringComparer.Ordinal));
    }

    [Fact]
    public void ReplacingAMemberHasTheReloadThatTheExporterNeeds()
    {
        const string Steps = "0:30 remove 3; 0:35 kill 3; 1:00 voter 4; 1:00 start 4; 2:00 exporters watch 1 2 4";
        List<bool> mismatches = [];

        IncidentRun.Play(IncidentTable.Create(["procedure", "2:30", "", Steps]), watch: (_, analysis) =>
            mismatches.Add(analysis.Diagnosis.Holds(ConditionKind.VoterMismatch))
        );

        Assert.Equal((true, false), (mismatches[^4], mismatches[^1]));
        Assert.Matches(
            @"(?m)^4\. In the exporter's configuration, replace .*\[reload\]",
            AlertFiles.Text("docs/operations.md")
        );
    }

    [Fact]
    public void TheManualQuotesTheAdviceWhileAReplacementCatchesUpOnAnotherPort()
    {
        PeerReading[] peers = [Cluster.Peer(1), Cluster.Peer(2), Cluster.Peer(4) with { Host = "c:10110" }];
        var snapshot = Cluster.Healthy().Says(0, Cluster.Leader(1, 5, peers)).Fails(2, Outcome.Refused, times: 3);

        var advice = new ClusterAnalysis(snapshot).Incidents[0].Instructions.First();

        var quoted = Regex.Match(AlertFiles.Text("docs/operations.md"), "Ignore \"(.+?)\" in `status`");
        Assert.StartsWith($"{quoted.Groups[1]} on c", $"{advice}", StringComparison.Ordinal);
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
