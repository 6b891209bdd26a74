namespace ClustermgrExporter.EndToEnd;

public sealed class ReadmeCommandTests
{
    [Fact]
    public async Task TheDemoCommandBuildsAndServes()
    {
        const string Command = "dotnet run -c Release --project src/Exporter -- demo";
        await using var child = ChildProcess.Start(
            "bash",
            ["-c", $"cd '{ProgramUnderTest.Repository}' && exec {Command} --web.listen-address=127.0.0.1:0"]
        );
        await Eventually.HoldsAsync(
            TimeSpan.FromMinutes(5),
            "the demo says where its page is",
            _ =>
                Task.FromResult(
                    child.Output.Contains("status page  http://127.0.0.1:", StringComparison.Ordinal)
                        || (child.Ended ? throw new InvalidOperationException($"it ended: {child}") : false)
                ),
            () => child,
            TestContext.Current.CancellationToken
        );
    }
}
