namespace ClustermgrExporter.Tests.Polling;

/// <summary>A site can define code modes of its own. The simulated one has the layout of EC6P6.</summary>
public sealed class OwnCodeModeTests : SimulatedPolling
{
    private const string Definitions = "/config/get?key=code_mode_extend";

    private static readonly SimulatorOptions Site = new() { Version = ServerVersion.Master, HasOwnCodeMode = true };

    [Fact]
    public void AVolumeOfAnOwnCodeModeIsAtRiskAsWithABuiltInOne()
    {
        Start(Site, scans: true);

        Play("volume 6 broken", seconds: 400);

        Assert.Equal((0, "EC6P6Site"), (Risk.Worst?.Left, Risk.Worst?.Mode.Name));
        Assert.Contains(Analysis.Paging.Open, page => page.Key.Kind == PageKind.DataAtRisk);
        Assert.Equal(0, Analysis.Snapshot.VolumeScan!.Unknown);
    }

    [Fact]
    public void AClusterWithBuiltInCodeModesIsNotAskedForDefinitions()
    {
        Start(Site with { HasOwnCodeMode = false });

        Polled.Run(130);

        Assert.Equal(0, Network.Count(Definitions));
        Assert.Null(Analysis.Snapshot.CodeModes.FindMode(240));
    }

    [Theory]
    [InlineData("""\"n\":6,\"m\":3,\"az_count\":3,\"put_quorum\":8""", 3)]
    [InlineData("""\"n\":6,\"m\":3,\"az_count\":0,\"put_quorum\":8""", null)]
    [InlineData("""\"n\":60,\"m\":30,\"az_count\":3,\"put_quorum\":80""", null)]
    public void EachClusterHasItsOwnDefinitionUnlessThatIsImpossible(string layout, int? parity)
    {
        Start(Site, instead: path => path == Definitions
                ? $$"""
                    "[{\"code_mode\":240,\"name\":\"EC6P6Site\",{{layout}}}]"
                    """
                : null);

        Assert.Equal(parity, Analysis.Snapshot.CodeModes.FindMode(240)?.Parity);
        Assert.Equal(parity, Analysis.Snapshot.WidestCodeMode?.Parity);
    }

    [Fact]
    public void AGuardWarnsOfStoppedWrites()
    {
        using var admin = new AdminCliFixture(Site with { FirstLeader = 1, BlobnodesPerIdc = 4 });

        var (exit, _, _) = admin.Run("disk readonly on --host=10.1.0.1 --yes");

        Assert.NotEqual(0, exit);
        Assert.Contains("EC6P6Site needs 4: all writes would stop", admin.Screen, StringComparison.Ordinal);
    }

    [Fact]
    public void AGuardRefusesUnlessForcedWhileACodeModeIsUnknown()
    {
        using var admin = new AdminCliFixture(Site with { FirstLeader = 1 });
        admin.Network = cluster => new RequestRecorder(cluster)
        {
            Instead = path => path == Definitions ? "\"[]\"" : null,
        };

        Assert.NotEqual(0, admin.Run("disk readonly on 5 --yes").Exit);
        Assert.Contains("a code mode of the cluster is unknown", admin.Screen, StringComparison.Ordinal);
        Assert.Equal(0, admin.Run("disk readonly on 5 --yes --force").Exit);
    }
}
