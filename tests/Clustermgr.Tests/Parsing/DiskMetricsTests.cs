using System.IO.Compression;
using WireMock.RequestBuilders;
using WireMock.ResponseBuilders;
using WireMock.Server;

namespace Clustermgr.Tests.Parsing;

/// <summary>Disk health, derived from the recorded /metrics responses of real blobnodes.</summary>
public sealed class DiskMetricsTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task BadShardsCountOnceUnderTheNamesThatCubeFsUsesAfterJune2026()
    {
        var disks = await ParseAsync(
            """
            blobstore_blobnode_data_inspect_bad{cluster_id="1",disk_id="7"} 90
            blobstore_blobnode_data_inspect_bad_shard_by_chunk{cluster_id="1",disk_id="7",vuid="12884901889"} 4
            blobstore_blobnode_data_inspect_bad_shard_by_chunk{cluster_id="1",disk_id="7",vuid="21474836481"} 5
            blobstore_blobnode_data_inspect_bad_shard_by_chunk{cluster_id="1",disk_id="7",vuid="25769803777"} 0
            blobstore_blobnode_data_inspect_bad_shard_by_disk{cluster_id="1",disk_id="7"} 9

            """
        );

        Assert.Equal(9, disks[7].BadShards);
        Assert.Equal([3u, 5u], disks[7].DamagedVolumes.Order());
    }

    [Theory]
    [InlineData("hung", "13 Ok, 14 Hung")]
    [InlineData("busy", "3 Ok, 4 Ok")]
    [InlineData("corrupt", "1 Corrupt, 2 Ok")]
    public async Task RecordedCountersShowWhichDiskIsFaulty(string fault, string expected)
    {
        var disks = await AddSamplesAsync($"{fault}-1", $"{fault}-2", $"{fault}-2");

        Assert.Equal(
            expected,
            string.Join(
                ", ",
                disks.Select(disk =>
                    $"{disk.Id} {(DiskHealth)Math.Min((int)DiskHealth.Ok, (int)DiskHealthRules.Decide(disk, null))}"
                )
            )
        );
    }

    [Fact]
    public async Task RecordedSlowDiskHasAMeanLatencyOfAbout300Milliseconds()
    {
        var (first, second) = (await ParseAsync(Read("slow-1")), await ParseAsync(Read("slow-2")));

        var means = second.Select(disk =>
        {
            var (now, before) = (disk.Value.Pools[1], first[disk.Key].Pools[1]);
            return (now.Milliseconds - before.Milliseconds) / Math.Max(1, now.Completed - before.Completed);
        });

        Assert.InRange(means.Max(), 290, 330);
        Assert.InRange(means.Min(), 0, 5);
    }

    [Fact]
    public async Task FirstOperationOfADiskIsCountedBeforeItCompletes()
    {
        var counters = await ParseAsync(
            """blobstore_blobnode_iopool_count{disk_id="7",op_stage="dequeue",pool_type="write"} 1""" + "\n"
        );

        Assert.Equal(new(1, 0, 0), counters[7].Pools[1]);
    }

    [Theory]
    [InlineData("""blobstore_blobnode_data_inspect{cluster_id="2",disk_id="7"} 5""")]
    [InlineData("""blobstore_blobnode_data_inspect{disk_id="7"} NaN""")]
    [InlineData("""blobstore_blobnode_data_inspect{disk_id="7"} -1""")]
    [InlineData("""blobstore_blobnode_data_inspect{disk_id="x"} 5""")]
    [InlineData("""blobstore_blobnode_data_inspect{disk_id="7""")]
    [InlineData("<html>")]
    public async Task LinesOfAnotherClusterAndMalformedLinesAreSkipped(string line) =>
        Assert.Empty(await ParseAsync(line + "\ngo_goroutines 7\n"));

    [Fact]
    public Task AResponseWithTooLongALineIsRejected() =>
        Assert.ThrowsAsync<InvalidDataException>(() => ParseAsync(new string('#', 40_000)));

    [Fact]
    public async Task AResponseOfOver256MiBIsRejected()
    {
        var lines = new byte[(256 << 20) + 1];
        for (var end = 0; end < lines.Length; end += 16_000)
        {
            lines[end] = (byte)'\n';
        }
        using var body = new MemoryStream(lines);

        await Assert.ThrowsAsync<InvalidDataException>(() => DiskMetricsParser.ParseAsync(body, clusterId: 1, Ct));
    }

    [Fact]
    public async Task ProbeClientRequestsGzipAndDecompressesIt()
    {
        using var packed = new MemoryStream();
        await using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
        {
            await gzip.WriteAsync(Encoding.UTF8.GetBytes(Read("corrupt-1")), Ct);
        }
        using var server = WireMockServer.Start(
            new WireMock.Settings.WireMockServerSettings { Urls = ["http://127.0.0.1:0"] }
        );
        server
            .Given(Request.Create().WithPath("/metrics").WithHeader("Accept-Encoding", "gzip"))
            .RespondWith(Response.Create().WithHeader("Content-Encoding", "gzip").WithBody(packed.ToArray()));
        using var transport = new SocketsHttpHandler();
        var client = new ProbeClient(
            transport,
            new() { Name = "a", Members = [] },
            TimeSpan.FromMinutes(1),
            TimeProvider.System
        );

        var (counters, _) = await client.ReadDiskCountersAsync(new(server.Url!), 1, isRetry: false, Ct);

        Assert.Equal(186, counters!.Disks[1].BadShards);
    }

    private static string Read(string name) =>
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Recordings", "disk-faults", $"{name}.prom"));

    private static async Task<Dictionary<ulong, DiskCounters>> ParseAsync(string text)
    {
        using var body = new MemoryStream(Encoding.UTF8.GetBytes(text));
        return (await DiskMetricsParser.ParseAsync(body, clusterId: 1, Ct)).Disks;
    }

    private static async Task<ImmutableArray<DiskIo>> AddSamplesAsync(params string[] names)
    {
        var records = DiskIoRecords.None;
        foreach (var (index, name) in names.Index())
        {
            records = records.Add("host", await ParseAsync(Read(name)), Start.AddSeconds(15 * index));
        }

        return records.ByHost["host"];
    }
}
