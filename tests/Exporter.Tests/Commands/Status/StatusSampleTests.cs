using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Tests.Commands.Status;

/// <summary>The short sample of requests that status takes when no exporter runs.</summary>
public sealed class StatusSampleTests
{
    private readonly StatusCliFixture _cli = new();

    [Fact]
    public void FewWritesThatAllFailAreAnOutage()
    {
        var (output, exit) = Check("traffic 2.5", "failures 100");

        Assert.StartsWith("prod-z0: no client can write", output, StringComparison.Ordinal);
        Assert.Equal(1, exit);
        Assert.InRange(_cli.Took.TotalSeconds, 4, 8.5);
    }

    [Fact]
    public void TooFewFailuresToTellGiveNoAllClear()
    {
        var (output, exit) = Check("traffic 0.5", "failures 100");

        Assert.StartsWith(
            "prod-z0: cannot tell, no write succeeded in the sample, and 4 failed",
            output,
            StringComparison.Ordinal
        );
        Assert.Matches(@"\n  writes +unknown\n", output);
        Assert.Equal(ExitCodes.Undetermined, exit);
        Assert.InRange(_cli.Took.TotalSeconds, 8, 8.5);
    }

    [Fact]
    public void AHealthyClusterIsSampledForTwoSeconds()
    {
        Assert.Equal(0, Check("traffic 2.5").Exit);
        Assert.InRange(_cli.Took.TotalSeconds, 2, 2.5);
    }

    [Fact]
    public void OneStrayErrorIsNoFinding()
    {
        using var cluster = _cli.Simulated();
        IncidentSteps.Do(cluster, ["traffic", "2.5"]);
        IncidentSteps.Do(cluster, ["failures", "20"]);
        using var recovery = _cli.Clock.CreateTimer(
            _ => IncidentSteps.Do(cluster, ["failures", "0"]),
            null,
            TimeSpan.FromSeconds(3),
            Timeout.InfiniteTimeSpan
        );

        var (output, exit) = Check(cluster);

        Assert.Matches(@"\n  writes +yes\n", output);
        Assert.Equal(0, exit);
        Assert.InRange(_cli.Took.TotalSeconds, 4, 8.5);
    }

    private (string Output, int Exit) Check(params string[] commands)
    {
        using var cluster = _cli.Simulated();
        Array.ForEach(commands, command => IncidentSteps.Do(cluster, command.Split(' ')));
        return Check(cluster);
    }

    private (string Output, int Exit) Check(SimulatedCluster cluster)
    {
        var config = StatusCliFixture.Config(cluster) with { Access = [new("http://10.4.0.1:9500")] };
        var reports = _cli.Judge(_ => new SimulatorHandler([cluster], _cli.Clock), config);
        return (StatusText.Format(reports, TerminalFormat.Pipe), new ExitRule(Severity.Ticket).GetCode(reports[0]));
    }
}
