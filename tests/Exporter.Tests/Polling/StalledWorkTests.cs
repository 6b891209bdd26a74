namespace ClustermgrExporter.Tests.Polling;

/// <summary>What is said of a repair or drop that does not advance.</summary>
public sealed class StalledWorkTests : SimulatedPolling
{
    private static readonly SimulatorOptions Site = new()
    {
        Version = ServerVersion.V36,
        FirstLeader = 1,
        SchedulersRun = true,
        Timings = new() { ServiceExpiry = TimeSpan.FromSeconds(60), RepairJob = TimeSpan.FromSeconds(10) },
    };

    [Theory]
    [InlineData("process HOST slow", RemediationAction.CheckLoad)]
    [InlineData("io DISK slow", RemediationAction.CheckDevice, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("process 15 slow", RemediationAction.RestartScheduler, Traits = [Tier.Name, Tier.Sweeps])]
    public void AFaultyTargetOfAStalledDropIsTheAdvice(string fault, RemediationAction action)
    {
        Start(Site);
        Play("disk 5 dropping", seconds: 25);
        Play("repair stalled", seconds: 480);
        var job = Analysis.Snapshot.Disks.Progress[5].Jobs.First(job => job.TargetDisk > 0);

        Play(
            fault
                .Replace("HOST", $"{Cluster.Blobnodes.ToList().IndexOf(job.TargetHost) + 1}", StringComparison.Ordinal)
                .Replace("DISK", $"{job.TargetDisk}", StringComparison.Ordinal),
            seconds: 180
        );

        var incident = Assert.Single(Analysis.Incidents, incident => incident.Cause.Name == "repair_stalled");
        Assert.Equal(
            ("Degraded: the drop of disk 5 is stalled", action),
            (incident.Title, Assert.Single(incident.Remediation).Action)
        );
    }

    [Theory]
    [InlineData("disk 5 repairing", "z0", true)]
    [InlineData("repair held; disk 5 dropping", "z0", true)]
    [InlineData("disk 5 repairing", "z1", false)]
    public void DiskShowSaysThatTheLeadingSchedulerIsDown(string work, string idc, bool says)
    {
        using var cli = new AdminCliFixture(Site);
        cli.Break($"{work}; service SCHEDULER off {idc}");

        var output = cli.Run("disk show 5").Output;

        Assert.Equal(says, output.Contains("cannot advance: the leading scheduler is down", StringComparison.Ordinal));
    }

    [Fact]
    public void ABlobThatMayBeLostNamesDeletionsAndKeepsEvenAnEmptyDisk()
    {
        Start(Site);

        Play("repair lost", seconds: 60);

        Assert.Matches(
            "deleted blob .* existCnt:0.* keep every disk. An empty one may be pulled, but do not wipe it",
            Analysis.Describe(Assert.Single(Analysis.Diagnosis.FindHolding(ConditionKind.BlobMayBeLost)))
        );
    }

    [Theory, InlineData("z0", true), InlineData("z1", false)]
    public void BehindAFirewallADeadSchedulerPagesOnlyIfTheRepairDoesNotBegin(string idc, bool pages)
    {
        Start(Site, prepare: cluster => cluster.SetFirewall(Firewall.Drop));

        Play($"service SCHEDULER off {idc}; disk 5 broken", seconds: 270);

        Assert.Equal(pages, Analysis.Paging.Open.Any(page => page.Key.Kind == PageKind.RepairBlocked));
    }
}
