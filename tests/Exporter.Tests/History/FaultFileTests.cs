using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Tests.History;

public sealed class FaultFileTests
{
    [Theory]
    [InlineData("io 5 corrupt", "inspect 5 reset", "disk_corrupt")]
    [InlineData("io 5 hung", "process 2 nometrics", "disk_hung")]
    [InlineData("io 5 hung", "io 5 none", null)]
    public async Task AVerdictSurvivesARestartUntilAMeasurementClearsIt(string fault, string meanwhile, string? cause)
    {
        using var recorded = new RecordedCluster();
        recorded.Run(90, fault);

        await recorded.RestartAsync(30, meanwhile);
        recorded.Run(300);

        Assert.Equal(cause, recorded.Polled.Analysis.Incidents.SingleOrDefault()?.Cause);
    }

    [Fact]
    public async Task TheProcessesOfAClusterThatIsDownSurviveRestarts()
    {
        using var recorded = new RecordedCluster();
        var known = List();

        await recorded.RestartAsync(30, "kill all");
        recorded.Run(120);
        await recorded.RestartAsync(30);

        Assert.Equal(15, known.Count);
        Assert.Equal(known, List());

        List<ListedProcess> List() =>
            [.. recorded.Polled.Registry.Processes.Find(recorded.Polled.Analysis, "blobnode")?.Processes ?? []];
    }
}
