namespace ClustermgrExporter.Tests.Polling;

/// <summary>The title of the worst incident states what was measured, and holds still.</summary>
public sealed class IncidentTitleTests : SimulatedPolling
{
    private static readonly SimulatorOptions NoSpareHost = new()
    {
        BlobnodesPerIdc = 4,
        FirstLeader = 1,
        SchedulersRun = true,
        RefreshInterval = TimeSpan.FromSeconds(10),
    };

    [Theory]
    [InlineData("process SCHEDULER hung", "hung")]
    [InlineData("service SCHEDULER off", "down")]
    [InlineData("process 1 hung; process 2 hung; process 3 hung; process 4 hung", "hung")]
    [InlineData("host z0 off", "down")]
    public void TitleSaysWithin20SecondsWhetherProcessesAreHungOrDown(string fault, string state)
    {
        Start(NoSpareHost);

        Play(fault, seconds: 20);

        Assert.EndsWith($" {state}", $"{Analysis.Incidents[0].Fault}".Split(',')[0], StringComparison.Ordinal);
    }

    [Fact]
    public void ADeadBlobnodeIsNotExplainedAwayByALeaderThatLostPower()
    {
        Start(NoSpareHost);

        Play("vanish 1; host 1 off", seconds: 90);

        var text = Analysis.Incidents[0].Describe([]);
        Assert.Contains("10.0.0.1", text, StringComparison.Ordinal);
        Assert.Contains("blobnode 10.1.0.1:8889 is down", text, StringComparison.Ordinal);
        Assert.DoesNotContain("Do not restart blobnodes", text, StringComparison.Ordinal);
    }

    [Fact]
    public void ImpactDoesNotFallWhileAFaultAlternatesWithAMilderOne()
    {
        Start(NoSpareHost);
        Play("kill 2; kill 3", seconds: 40);
        var worst = Analysis.Incidents[0].Impact;

        for (var round = 0; round < 3; round++)
        {
            Play("start 2", seconds: 12);
            Assert.True(Analysis.Incidents[0].Impact <= worst, Analysis.Incidents[0].Title);
            Play("kill 2", seconds: 25);
            worst = Analysis.Incidents[0].Impact;
        }

        Play("start 2", seconds: 200);
        Assert.Equal(Impact.LessRedundancy, Analysis.Incidents[0].Impact);
    }

    [Fact]
    public void ASlowSchedulerIsNoIncident()
    {
        Start(NoSpareHost);

        Play("process SCHEDULER slow", seconds: 120);

        Assert.DoesNotContain(Analysis.Incidents, incident => incident.IsUrgent);
    }
}
