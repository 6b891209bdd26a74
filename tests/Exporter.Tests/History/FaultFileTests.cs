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
}
