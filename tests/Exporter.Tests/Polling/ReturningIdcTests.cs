namespace ClustermgrExporter.Tests.Polling;

public sealed class ReturningIdcTests : SimulatedPolling
{
    [Fact]
    public void ALaggingCountOfAllocatableVolumesIsARecoveryForTwoMinutes()
    {
        List<AnswerEdit> edits = [];
        Start(new() { RefreshInterval = TimeSpan.FromSeconds(10) }, proxy: direct => new EditedMembers(direct, edits));
        Play("host z1 off", seconds: 240);
        edits.Add(new(null, "/stat", SetNoneAllocatable));

        Play("host z1 on", seconds: 90);
        Assert.Equal("hosts_return", Assert.Single(Analysis.Incidents).Cause.Name);

        Polled.Run(120);
        Assert.Equal("no_allocatable_volumes", Assert.Single(Analysis.Incidents).Cause.Name);

        static void SetNoneAllocatable(JsonNode stat) => (stat as JsonObject)?["volume_stat"]?["can_alloc_volume"] = 0;
    }
}
