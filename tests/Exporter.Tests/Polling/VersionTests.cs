namespace ClustermgrExporter.Tests.Polling;

/// <summary>The exporter gives the same results on every version of CubeFS.</summary>
public sealed class VersionTests : SimulatedPolling
{
    private const string OldAddress = "http://10.1.0.2:8889";

    public static TheoryData<ServerVersion> Versions => [.. Enum.GetValues<ServerVersion>()];

    [Theory]
    [MemberData(nameof(Versions))]
    public void AHealthyClusterHasNoAlert(ServerVersion version)
    {
        Start(new() { Version = version, SchedulersRun = true }, scans: true);

        Play("traffic 10", seconds: 120);

        Assert.Empty(Analysis.FindAlerts());
        Assert.Empty(Analysis.Paging.Pending);
        Assert.All(Analysis.Snapshot.Members, member => Assert.Empty(member.Reading!.SchemaFindings));
        Assert.NotNull(Analysis.Snapshot.VolumeScan);
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public void AVolumeWithoutParityIsAtRisk(ServerVersion version)
    {
        Start(new() { Version = version }, scans: true);

        Play("volume 6 broken", seconds: 120);

        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.VolumeAtRisk));
        Assert.Equal(0, Risk.Worst?.Left);
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public void ABlobnodeThatFailsShardRequestsIsNamed(ServerVersion version)
    {
        Start(new() { Version = version });

        Play("traffic 10; io 5 damaged", seconds: 150);

        Assert.Equal(OldAddress, Assert.Single(Analysis.Storage.FailingShards).Host.Url);
    }

    [Theory]
    [InlineData(ServerVersion.V350, false)]
    [InlineData(ServerVersion.V35, false)]
    [InlineData(ServerVersion.Master2025, true)]
    [InlineData(ServerVersion.MasterJune2026, true)]
    public void HungMetadataIsNamedOnlyIfTheBlobnodeRefusesWrites(ServerVersion version, bool isNamed)
    {
        Start(new() { Version = version });

        Play("traffic 10; io 5 stuck", seconds: 150);

        Assert.Equal(isNamed ? [OldAddress] : [], Analysis.Storage.FailingShards.Select(shards => shards.Host.Url));
    }

    [Fact]
    public void ABlobnodeThatMovedLeavesNoDeadHostAndNoLostUnit()
    {
        Start(new() { Version = ServerVersion.MasterJune2026 }, scans: true);

        Cluster.MoveBlobnode(OldAddress, "http://10.1.0.99:8889");
        Polled.Run(100);

        Assert.Empty(Analysis.Incidents);
        Assert.Empty(Analysis.FindAlerts());
        Assert.Empty(Analysis.Paging.Pending);
        Polled.Run(120);
        Assert.Equal(0, Analysis.Snapshot.VolumeScan!.CountWithDataLeft(left => left < 6));
    }

    [Fact]
    public void TheUnitsOfABlobnodeThatMovedCountForItsNewAddress()
    {
        var fixture = new StatusCliFixture();
        using var cluster = new SimulatedCluster(new() { Version = ServerVersion.MasterJune2026 }, fixture.Clock);
        var before = Remove("10.1.0.2");

        cluster.MoveBlobnode(OldAddress, "http://10.1.0.99:8889");

        Assert.Matches(@"^\d+ volumes would lack a unit", before);
        Assert.Equal(before, Remove("10.1.0.99"));

        string? Remove(string host) =>
            fixture
                .Judge(
                    _ => new SimulatorHandler([cluster], fixture.Clock),
                    StatusCliFixture.Config(cluster),
                    Removal.Nothing with
                    {
                        Hosts = [host],
                    }
                )[0]
                .Impact?.Describe();
    }

    [Fact]
    public void ARejectedVolumeListIsReportedAsRejected()
    {
        var fixture = new StatusCliFixture { Scans = true };
        using var cluster = fixture.Simulated();

        var report = fixture.Judge(
            _ => new RequestRecorder(new SimulatorHandler([cluster], fixture.Clock))
            {
                Instead = path =>
                    path.StartsWith("/volume/list", StringComparison.Ordinal) ? """{"volumes":[{"vid":"1"}]}""" : null,
            },
            StatusCliFixture.Config(cluster)
        )[0];

        Assert.Contains(report.Notes, note => note.Contains("volumes[].vid", StringComparison.Ordinal));
    }

    [Fact]
    public void AReadOnlyClusterGetsAdviceForTheKeyAndForTheFiles()
    {
        Start(new() { Version = ServerVersion.MasterJune2026 });

        Play("switch cluster_readonly true", seconds: 30);

        Assert.Matches(
            @"POST /cluster/set\?readonly=false.* 404, set readonly to false in the files",
            $"{Assert.Single(Analysis.Incidents).Remediation[0]}"
        );
    }

    [Theory]
    [InlineData(960)]
    [InlineData(200, Traits = [Tier.Name, Tier.Sweeps])]
    public void ChunkCountsFromBeforeTheFirstHeartbeatsAreNeverShown(int outageSeconds)
    {
        Start(new() { Version = ServerVersion.V35, FirstLeader = 1 });
        var used = CountUsed();
        Play("kill 2 3", outageSeconds);

        Play("start 2 3", seconds: 0);

        for (var second = 0; second < 150; second++)
        {
            Polled.Run(1);
            Assert.Equal(used, CountUsed() ?? used);
        }

        Assert.Equal(used, CountUsed());

        long? CountUsed() => Analysis.Snapshot.HostChunks?.Hosts.Values.Sum(host => host.Used);
    }

    [Fact]
    public void ANewExporterWaitsForTheFirstHeartbeatsToo()
    {
        var onlyEmpty = true;
        Start(new() { BlobnodesPerIdc = 1, DisksPerBlobnode = 4 }, instead: path =>
            onlyEmpty && path == "/disk/list?status=1&count=200"
                ? $$"""{"marker":9,"disks":[{{string.Join(',', Enumerable.Range(1, 12).Select(Empty))}}]}"""
                : null
        );
        Assert.Null(Analysis.Snapshot.HostChunks);

        onlyEmpty = false;
        Polled.Run(30);

        Assert.All(Analysis.Snapshot.HostChunks!.Hosts.Values, host => Assert.NotEqual(0, host.Used));

        static string Empty(int id) =>
            $$"""{"disk_id":{{id}},"host":"http://10.1.0.1:8889","path":"/d","idc":"z0","readonly":false,"free_chunk_cnt":9,"used_chunk_cnt":0}""";
    }

    [Fact]
    public void AMissingFieldIsNamedInTheTicket()
    {
        Start(new() { Version = ServerVersion.V36 });
        using var client = new HttpClient(new SimulatorHandler([Cluster], Clock));
        Network.Intercept = (request, ct) =>
            request.RequestUri is { AbsolutePath: "/stat", Port: 9998 } url ? AskAsync(url, ct) : null;

        Polled.Run(10);

        Assert.All(Analysis.FindAlerts(), alert =>
            Assert.EndsWith(
                "lack required fields: space_stat.free_space, shard_node_space_stat.free_space.",
                alert.Sentence,
                StringComparison.Ordinal
            )
        );
        Assert.Equal(3, Analysis.FindAlerts().Length);

        async Task<HttpResponseMessage> AskAsync(Uri url, CancellationToken ct) =>
            new()
            {
                Content = new StringContent(
                    Regex.Replace(await client.GetStringAsync(url, ct), "\"free_space\":\\d+,", "")
                ),
            };
    }
}
