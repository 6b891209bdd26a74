namespace ClustermgrExporter.Tests.Simulator;

public sealed class CommandTests
{
    [Theory]
    [InlineData("disk 999 broken", "there is no disk 999; ids go from 1 to 45")]
    [InlineData("kill 7", "there is no member 7; ids go from 1 to 3")]
    [InlineData("start 2", "member 2 runs already")]
    [InlineData("fill 100001", "GiB a second go from -100000 to 100000")]
    [InlineData("fill NaN", "GiB a second go from -100000 to 100000")]
    [InlineData("kil 1", "there is no command kil; did you mean kill? help lists all")]
    [InlineData("frobnicate", "there is no command frobnicate; help lists all")]
    [InlineData("quit", "Ctrl-C exits")]
    [InlineData("kill 3", "done: member 3")]
    [InlineData("kill 2 3", "done: member 2, 3")]
    [InlineData("fault 3 stuck", "done: member 3 stuck")]
    [InlineData("kill", "usage: kill MEMBER...                kill -9")]
    [InlineData(
        "mount 5 off 6",
        "usage: mount ID on|off|empty         its blobnode runs without the disk; empty: it formats the mount point"
    )]
    public void SimulatorCommandReturnsAConfirmationOrAHelpfulError(string line, string answer)
    {
        using var cluster = new SimulatedCluster(new SimulatorOptions(), new ManualClock());
        Assert.Equal(answer, SimulatorCommands.Execute(cluster, line));
    }

    [Theory]
    [InlineData("kill 3")]
    [InlineData("hang 3")]
    [InlineData("transfer 3")]
    public void SimulatorCommandOnAStoppedMemberIsRejected(string line)
    {
        using var cluster = new SimulatedCluster(new SimulatorOptions(), new ManualClock());
        SimulatorCommands.Execute(cluster, "kill 3");
        Assert.Equal("member 3 does not run; start 3 starts it", SimulatorCommands.Execute(cluster, line));
    }

    [Fact]
    public void ScenarioThatNeedsFollowersIsRejectedForASingleMember()
    {
        using var cluster = new SimulatedCluster(new SimulatorOptions { Members = 1 }, new ManualClock());
        Assert.Equal(
            "follower-hung needs 2 members or more; this cluster has 1",
            SimulatorCommands.Execute(cluster, "scenario follower-hung")
        );
    }
}
