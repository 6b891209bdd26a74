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
    [InlineData("io DISK slow", RemediationAction.CheckDevice)]
    [InlineData("process 15 slow", RemediationAction.RestartScheduler)]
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

        var incident = Assert.Single(Analysis.Incidents, incident => incident.Cause == "repair_stalled");
        Assert.Equal(
            ("Degraded: the drop of disk 5 is stalled", action),
            (incident.Title, Assert.Single(incident.Remediation).Action)
        );
    }
}
