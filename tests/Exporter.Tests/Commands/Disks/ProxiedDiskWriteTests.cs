namespace ClustermgrExporter.Tests.Commands.Disks;

/// <summary>Tests disk broken with proxy_url. Host 10.1.0.1 has disks 1 and 2.</summary>
public sealed class ProxiedDiskWriteTests : IDisposable
{
    private readonly TempFolder _folder = new();

    private readonly AdminCliFixture _acted = new(
        new()
        {
            FirstLeader = 1,
            WritesPerSecond = 0,
            BlobnodesPerIdc = 5,
            DisksPerBlobnode = 2,
            Volumes = 10,
            SchedulersRun = true,
            RefreshInterval = TimeSpan.FromSeconds(10),
        }
    )
    {
        Network = cluster => new ForwardProxy(cluster),
    };

    public ProxiedDiskWriteTests() =>
        _acted.Set(
            "CLUSTERMGR_EXPORTER_CONFIG_FILE",
            _folder.Write(
                "exporter.yaml",
                $"""
                clusters:
                  - name: prod-z0
                    members: [http://10.0.0.1:9998, http://10.0.0.2:9998, http://10.0.0.3:9998]
                    proxy_url: {ForwardProxy.Url}
                """
            )
        );

    public void Dispose()
    {
        _acted.Dispose();
        _folder.Dispose();
    }

    /// <summary>The last case hangs a whole IDC, where no probe succeeds.</summary>
    [Theory]
    [InlineData("process 1 hung", "--host=10.1.0.1")]
    [InlineData("process 1 hung", "1")]
    [InlineData("process 1 hung; process 2 hung; process 3 hung; process 4 hung; process 5 hung", "1")]
    public void DiskBrokenIsRefusedWhenTheBlobnodeTimesOut(string fault, string disks)
    {
        _acted.Break(fault);
        _acted.Pass(90);

        var (exit, _, error) = _acted.Run($"disk broken {disks} --yes");

        Assert.Equal((AdminResult.Refused, 0), (exit, _acted.Cluster.WritesReceived));
        Assert.Matches("refused: http://10.1.0.1:8889 may only be hung: .* Check the host first.*--force", error);
    }

    [Theory]
    [InlineData("host 1 off", "")]
    [InlineData("process 1 hung", "--force")]
    public void DiskBrokenIsSentForADeadBlobnodeOrWithForce(string fault, string flag)
    {
        _acted.Break(fault);
        _acted.Pass(90);

        var (exit, _, _) = _acted.Run($"disk broken --host=10.1.0.1 --yes {flag}");

        Assert.True(exit == AdminResult.Done, _acted.Screen);
        Assert.Equal(2, _acted.Cluster.WritesReceived);
    }
}
