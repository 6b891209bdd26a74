namespace ClustermgrExporter.Tests.Status;

public sealed class ClusterStatusTests
{
    [Fact]
    public void AMemberThatFailsIsDownAndItsSeriesStayUntilItsReadingIsStale()
    {
        var member = Samples.Member("a:1") with { Outcome = Outcome.Refused, Reading = Samples.Stat(1, term: 7) };

        Assert.Equal("0", Render(member).One("clustermgr_up").Text);
        Assert.Equal("7", Render(member).One("clustermgr_raft_term").Text);

        var stale = Render(member with { Reading = null });
        Assert.Equal("0", stale.One("clustermgr_up").Text);
        Assert.Equal(
            ["clustermgr_raft_leader_changes_total"],
            stale
                .Families.Select(family => family.Name)
                .Where(name => name.StartsWith("clustermgr_raft_", StringComparison.Ordinal))
        );
        Assert.Empty(stale.All("clustermgr_member_info"));
    }

    [Fact]
    public void FieldMissingFromTheResponseIsAbsentAndNotZero()
    {
        var page = Render(Samples.Member("a:1") with { Outcome = Outcome.Ok, Reading = Samples.Stat(1) });

        Assert.Empty(page.All("clustermgr_raft_commit_index"));
        Assert.Empty(page.All("clustermgr_raft_applying_batches"));
        Assert.Empty(page.All("clustermgr_read_only"));
        Assert.Single(page.All("clustermgr_raft_term"));
    }

    [Fact]
    public void FamilyThatThrowsIsOmittedAndReportedWhileOthersAreRendered()
    {
        var full = Samples.Full();
        // Nothing is null in a real analysis. Here null simulates a bug in the renderer of a family.
        var broken = Samples.Full(snapshot => snapshot with { Scheduler = null! });
        var reported = new List<string>();
        var page = new ClusterStatus(broken, (family, fault) => reported.Add($"{family}: {fault.GetType().Name}"));

        var lines = Families(Samples.Bytes(new MetricsBody([page], Samples.NoOwnLines)));

        Assert.NotEmpty(reported);
        Assert.Equal(reported.Distinct(), reported);
        Assert.All(reported, line => Assert.EndsWith(": NullReferenceException", line, StringComparison.Ordinal));
        var whole = Families(Samples.Bytes(new MetricsBody([new ClusterStatus(full)], Samples.NoOwnLines)));
        Assert.Equal(whole.Where(family => !reported.Contains($"{family.Key}: NullReferenceException")), lines);

        static List<KeyValuePair<string, string>> Families(byte[] page) =>
            [
                .. System
                    .Text.Encoding.UTF8.GetString(page)
                    .Split("# HELP ", StringSplitOptions.RemoveEmptyEntries)
                    .Select(family => new KeyValuePair<string, string>(family.Split(' ')[0], family)),
            ];
    }

    [Fact]
    public void AClusterWithoutShardnodesHasNoShardnodeSeries()
    {
        var nothing = new SpaceReading
        {
            Total = 0,
            Free = 0,
            Used = 0,
            Writable = 0,
            Nodes = 0,
            Disks = 0,
        };

        Assert.DoesNotContain(OfLeader(nothing).Samples, IsShardnode);
        Assert.DoesNotContain(OfLeader(null).Samples, IsShardnode);
        // With one registered shardnode, the series exist even if its space is 0.
        var page = OfLeader(nothing with { Nodes = 1 });
        Assert.Equal("0", page.One("clustermgr_space_total_bytes", "node_type=shardnode").Text);

        static bool IsShardnode(ExposedSample sample) => sample.Pairs.Contains("node_type=shardnode");
    }

    [Fact]
    public void MetricsLargerThanTheInitialBufferAreRenderedCompletely()
    {
        var path = "/" + new string('é', 70_000);
        DiskReading Disk(ulong id) => new(id, "h", id == 250 ? path : "/data", "z0", "r", false);
        var disks = Enumerable
            .Range(1, 500)
            .Select(id => new DiskRecord(Disk((ulong)id), DiskState.Broken, Samples.Now));

        var page = Samples.Scrape(
            MetricsFormat.Text004,
            new ClusterAnalysis(Samples.Snapshot("c") with { Disks = Samples.DisksRead(false, [.. disks]) })
        );

        Assert.Equal(500, page.All("clustermgr_disk_info").Count());
        Assert.Equal(path, page.One("clustermgr_disk_info", "disk_id=250").Label("path"));
    }

    [Fact]
    public void SpecialCharactersInLabelValuesDoNotBreakTheExposition()
    {
        const string evil = "\"} 1\n# EOF\nup{x=\"\\";
        var stat = Samples.Stat(1) with
        {
            Blobnodes = new SpaceReading { Idcs = [new IdcReading { Idc = evil, Total = 3 }] },
        };
        var leader = Samples.Member(evil) with { Outcome = Outcome.Ok, Reading = stat };
        var analysis = Stages.Analyze(
            Samples.Snapshot(evil, leader) with
            {
                Switches = [new(evil, null, null, null)],
                Disks = Samples.DisksRead(
                    false,
                    new DiskRecord(new(1, evil, evil, evil, evil, false), DiskState.Broken, Samples.Now)
                ),
                Services = Samples.ServicesRead(new ServiceCount(evil, evil, 1, 1)),
            },
            leader: leader,
            raft: stage =>
                stage with
                {
                    Peers =
                    [
                        new(
                            new PeerReading
                            {
                                Id = 2,
                                Host = evil,
                                State = PeerState.Probe,
                                Match = 1,
                            },
                            false,
                            null
                        )
                        {
                            LagEntries = 1,
                            Active = true,
                        },
                    ],
                }
        );

        foreach (var format in Enum.GetValues<MetricsFormat>())
        {
            var page = Samples.Scrape(format, analysis);
            Assert.Equal(
                [evil, "1", evil, evil, evil, evil, "broken"],
                page.One("clustermgr_disk_info").Labels.Select(label => label.Value)
            );
            Assert.Equal(evil, page.One("clustermgr_raft_peer_match_index").Label("host"));
        }
    }

    private static ScrapedMetrics Render(MemberRecord member) =>
        Samples.Scrape(MetricsFormat.Text004, new ClusterAnalysis(Samples.Snapshot("c", member)));

    private static ScrapedMetrics OfLeader(SpaceReading? shardnodes)
    {
        var leader = Samples.Member("a:1") with
        {
            Outcome = Outcome.Ok,
            Reading = Samples.Stat(1) with { Shardnodes = shardnodes },
        };
        return Samples.Scrape(MetricsFormat.Text004, Stages.Analyze(Samples.Snapshot("c", leader), leader: leader));
    }
}
