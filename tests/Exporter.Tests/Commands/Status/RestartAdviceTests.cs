using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Tests.Commands.Status;

public sealed class RestartAdviceTests : SimulatedPolling
{
    [Theory]
    [InlineData("kill 2 3", true)]
    [InlineData("hang 2 3", false)]
    public void OnlyAStoppedMemberIsToBeStarted(string fault, bool isStopped)
    {
        Start(new());

        Play(fault, seconds: 60);

        var output = StatusText.Format([new StatusReport(new(Analysis), [])], TerminalFormat.Pipe);
        Assert.Equal(isStopped, output.Contains(" start it\n", StringComparison.Ordinal));
    }
}
