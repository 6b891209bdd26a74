using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Tests.Commands.Admin;

/// <summary>Tests admin commands when writing to stdout fails.</summary>
public sealed class OutputLostTests
{
    [Theory]
    [InlineData("prod-z0")]
    [InlineData("to be sent")]
    [InlineData("  POST ")]
    public void WriteIsNotSentWhenThePlanCannotBePrinted(string line)
    {
        using var acted = new AdminCliFixture { OutputLostFrom = line };
        Assert.Throws<OutputLostException>(() => acted.Run("task disable balance --yes"));
        Assert.Equal(0, acted.Cluster.WritesReceived);
    }

    [Fact]
    public void SuccessfulWriteExitsWithZeroWhenItsJsonCannotBePrinted()
    {
        using var acted = new AdminCliFixture { OutputLostFrom = "{" };
        var (exit, _, error) = acted.Run("task disable balance --yes -o json");
        Assert.Equal(0, exit);
        // With JSON output, the plan and the result go to stderr.
        Assert.Contains("done: balance is \"false\"", error, StringComparison.Ordinal);
        Assert.Contains("cannot write to stdout", error, StringComparison.Ordinal);
        Assert.Equal(1, acted.Cluster.WritesReceived);
    }

    [Theory]
    [InlineData("sent: 200", "sent: 200\ndone: balance is \"false\"")]
    [InlineData("done:", "done: balance is \"false\"")]
    public void ResultGoesToStderrWhenStdoutFailsAfterTheWrite(string line, string expected)
    {
        using var acted = new AdminCliFixture { OutputLostFrom = line };
        var (exit, _, error) = acted.Run("task disable balance --yes");
        Assert.Equal(0, exit);
        Assert.StartsWith(expected, error, StringComparison.Ordinal);
        Assert.Equal(1, acted.Cluster.WritesReceived);
    }
}
