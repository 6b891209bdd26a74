namespace Clustermgr.Tests.Parsing;

/// <summary>The parsers handle every response that was recorded from real clusters.</summary>
public sealed class RecordedAnswersTests : ClientTestBase
{
    [Fact]
    public void EveryRecordedStatParsesWithoutSchemaFindings()
    {
        var stats = Recorded.Stats();
        Assert.True(stats.Count > 250, $"only {stats.Count} recorded answers were found");
        foreach (var stat in stats)
        {
            var (reading, reason) = StatParser.Parse(stat.Utf8);
            Assert.True(reading is not null, $"{stat.File}: {reason}");
            Assert.Empty(reading.SchemaFindings);
        }
    }

    [Fact]
    public void ParsingAStatAllocatesAtMost8KiB()
    {
        var body = Bytes(Recorded.MasterStat);
        StatParser.Parse(body);
        var before = GC.GetAllocatedBytesForCurrentThread();
        for (var i = 0; i < 100; i++)
        {
            StatParser.Parse(body);
        }
        var bytesPerParse = (GC.GetAllocatedBytesForCurrentThread() - before) / 100;
        Assert.InRange(bytesPerParse, 1, 8192);
    }

    [Theory]
    [InlineData("healthy.jsonl", Dialect.SnakeCase)]
    [InlineData("v3.5-healthy.jsonl", Dialect.CamelCase)]
    [InlineData("v3.3-auth-leader-killed.jsonl", Dialect.CamelCase)]
    public void FieldNameDialectIsDetectedForEachVersion(string file, object dialect) =>
        Assert.Equal(dialect, StatParser.Parse(Bytes(Recorded.LeaderStat(file))).Result?.Dialect);

    [Fact]
    public void StatSampleFromTheCubeFsDocumentationParsesWithoutSchemaFindings()
    {
        var (reading, reason) = StatParser.Parse(Bytes(Recorded.Documented));
        Assert.True(reading is not null, reason);
        Assert.Empty(reading.SchemaFindings);
        Assert.Null(reading.ReadOnly);
        Assert.Null(reading.Raft.ApplyingLength);
        Assert.Equal(
            [(1UL, PeerState.Probe), (2UL, PeerState.Replicate), (3UL, PeerState.Replicate)],
            reading.Raft.Peers.Select(peer => (peer.Id, peer.State))
        );
        Assert.All(reading.Raft.Peers, peer => Assert.Null(peer.InflightMessages));
        Assert.Null(reading.Blobnodes?.Readonly);
        Assert.Null(reading.Shardnodes);
    }

    [Fact]
    public async Task EveryRecordedSwitchResponseHasTheExpectedOutcome()
    {
        foreach (var answer in Recorded.Answers("/config/get").DistinctBy(a => (a.Status, a.Body)))
        {
            var got = await SwitchOfAsync(answer.Status!.Value, answer.Body);
            var expected = answer.Status switch
            {
                200 => (Outcome.Ok, new SwitchReading(answer.Body.Trim('"'))),
                404 => (Outcome.Ok, new SwitchReading((string?)null)),
                403 => (Outcome.Auth, null),
                908 => (Outcome.ReadIndex, null),
                _ => throw new InvalidOperationException($"the table has no line for {answer.Status}"),
            };
            Assert.Equal(expected, (got.Outcome, got.Value));
        }
    }

    [Fact]
    public void EveryRecordedDiskListIsParsedCompletely()
    {
        var lists = Recorded.Answers("/disk/list").Where(a => a.Status == 200).ToList();
        Assert.Contains(lists, list => list.Body.Contains("\"status\":3", StringComparison.Ordinal));
        foreach (var list in lists)
        {
            var (page, reason) = DiskBatchParser.Parse(list.Utf8);
            Assert.True(page is not null, $"{list.File}: {reason}");
            var json = JsonNode.Parse(list.Body)!;
            Assert.Equal((ulong)json["marker"]!, page.Marker);
            Assert.Equal(
                json["disks"]!
                    .AsArray()
                    .Select(disk => new DiskReading(
                        (ulong)disk!["disk_id"]!,
                        (string)disk["host"]!,
                        (string)disk["path"]!,
                        (string)disk["idc"]!,
                        (string)disk["rack"]!,
                        (bool)disk["readonly"]!
                    )),
                page.Disks.Select(disk => disk with { CreatedAt = null, ChangedAt = null })
            );
            (var counted, reason) = DiskBatchParser.ParseWithChunks(list.Utf8);
            Assert.True(counted is not null, $"{list.File}: {reason}");
            Assert.Equal(
                json["disks"]!.AsArray().Select(disk => (long?)disk!["free_chunk_cnt"]),
                counted.Disks.Select(disk => disk.FreeChunks)
            );
        }
    }

    /// <summary>A partial count of a host's chunks would be wrong. Lists that do not need chunk counts are not
    /// affected.</summary>
    [Fact]
    public void MissingChunkCountIsAnErrorOnlyWhenChunksAreNeeded()
    {
        var body = DiskWith("");
        var (parsed, reason) = DiskBatchParser.ParseWithChunks(body);
        Assert.Null(parsed);
        Assert.Contains("disks[].free_chunk_cnt", reason, StringComparison.Ordinal);
        Assert.NotNull(DiskBatchParser.Parse(body).Result);
    }

    [Theory]
    [InlineData("-1")]
    [InlineData("\"7\"")]
    [InlineData("9223372036854775808")]
    public void InvalidFreeChunkCountIsParsedAsUnknown(string free)
    {
        var (page, reason) = DiskBatchParser.ParseWithChunks(
            DiskWith($",\"free_chunk_cnt\":{free},\"used_chunk_cnt\":5")
        );
        Assert.Equal("", reason);
        var disk = Assert.Single(page!.Disks);
        Assert.Equal((null, 5L), (disk.FreeChunks, disk.UsedChunks));
    }

    private static byte[] DiskWith(string chunks) =>
        Encoding.UTF8.GetBytes(
            """{"disks":[{"disk_id":7,"host":"h","path":"/d","idc":"z","rack":"r","status":1,"readonly":false"""
                + chunks
                + """}],"marker":7}"""
        );

    [Fact]
    public void EveryRecordedServiceListIsParsedCompletely()
    {
        foreach (var list in Recorded.Answers("/service/list").Where(a => a.Status == 200))
        {
            var (page, reason) = ServiceListParser.Parse(list.Utf8);
            Assert.True(page is not null, $"{list.File}: {reason}");
            var nodes = JsonNode.Parse(list.Body)!["nodes"]?.AsArray() ?? [];
            Assert.Equal(
                nodes.Select(n => new ServiceInstance((string)n!["name"]!, (string)n["host"]!, (string)n["idc"]!)
                {
                    ClusterId = (ulong)n["cluster_id"]!,
                }),
                page.Instances
            );
        }
    }

    [Fact]
    public async Task EveryRecordedStatErrorHasTheExpectedOutcome()
    {
        var errors = Recorded.Answers("/stat").Where(a => a.Status != 200).DistinctBy(a => (a.Status, a.Body)).ToList();
        Assert.Equal([403, 908], errors.Select(e => e.Status!.Value).Order());
        foreach (var error in errors)
        {
            var answer = await StatOfAsync(RawServer.Response(error.Status!.Value, error.Body));
            Assert.Equal(error.Status == 403 ? Outcome.Auth : Outcome.ReadIndex, answer.Outcome);
        }
    }

    private static byte[] Bytes(string text) => System.Text.Encoding.UTF8.GetBytes(text);
}
