namespace ClustermgrExporter.Tests.Polling;

/// <summary>The cluster has changed from EC6P6 to EC15P12, and the old volumes are still idle.</summary>
public sealed class CodeModeChangeTests : SimulatedPolling
{
    private const string Policies = """
        [{"mode_name":"EC6P6","min_size":0,"max_size":1000,"size_ratio":1,"enable":false},
         {"mode_name":"EC15P12","min_size":0,"max_size":1000,"size_ratio":1,"enable":true}]
        """;

    [Fact]
    public void IdleVolumesOfTheNewCodeModeAreFoundWithinTwoMinutes()
    {
        StartWith("largemode empty");
        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.NoAllocatableVolumes));

        Play("largemode on", 120);

        Assert.False(Analysis.Diagnosis.Holds(ConditionKind.NoAllocatableVolumes));
    }

    [Fact]
    public void VolumesAreNotSearchedEarlyWhileTheNewCodeModeHasIdleOnes()
    {
        StartWith("largemode on");
        var searchedAt = Analysis.Snapshot.VolumeStock!.At;

        Polled.Run(240);

        Assert.Equal(searchedAt, Analysis.Snapshot.VolumeStock!.At);
    }

    private void StartWith(string command) =>
        Start(
            new() { FirstLeader = 1 },
            instead: path =>
                path == "/config/get?key=code_mode" ? System.Text.Json.JsonSerializer.Serialize(Policies) : null,
            prepare: cluster => SimulatorCommands.Execute(cluster, command)
        );
}
