using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Ten hosts of three disks are sampled every 30 s for five minutes. Host 0 has the disks 1 to 3.</summary>
public sealed class DiskHealthTests
{
    private const int LastSample = 10;
    private const string FirstHost = "http://10.1.0.0:8889";

    private static readonly Work Usual = new(300, 8),
        Slow = new(100, 300),
        Stuck = new(0, 0, InFlight: 1);

    private static readonly Dictionary<string, Row> Rows = new()
    {
        ["all well"] = new((_, _) => Usual, ""),
        ["no progress in three samples"] = new((disk, sample) => disk == 1 && sample > 7 ? Stuck : Usual, "1 Hung"),
        ["no progress in two samples"] = new((disk, sample) => disk == 1 && sample > 8 ? Stuck : Usual, ""),
        ["no progress since the blobnode's first sample"] = new(
            (disk, sample) => disk == 1 && sample > 8 ? Stuck with { Restarts = sample == 9 } : Usual,
            ""
        ),
        ["hung, and then working again"] = new(
            (disk, sample) => disk == 1 && sample is > 2 and < 10 ? Stuck : Usual,
            ""
        ),
        ["always in flight, and progressing"] = new((_, _) => Usual with { InFlight = 4 }, ""),
        ["idle"] = new((disk, _) => disk == 1 ? new(0, 0) : Usual, ""),
        ["slow"] = new((disk, _) => disk == 1 ? Slow : Usual, "1 Slow"),
        ["slow for one minute"] = new((disk, sample) => disk == 1 && sample > 8 ? Slow : Usual, ""),
        ["slow for two minutes"] = new((disk, sample) => disk == 1 && sample > 6 ? Slow : Usual, "1 Slow"),
        ["one very slow sample"] = new((disk, sample) => disk == 1 && sample == 9 ? new(300, 20_000) : Usual, ""),
        ["slow in too few operations"] = new((disk, _) => disk == 1 ? new(1, 300) : Usual, ""),
        ["at the floor"] = new((disk, _) => disk == 1 ? new(300, 100) : Usual, ""),
        ["just above the floor"] = new((disk, _) => disk == 1 ? new(300, 101) : Usual, "1 Slow"),
        ["five times its peers"] = new((disk, _) => new(300, disk == 1 ? 200 : 40), ""),
        ["just above five times its peers"] = new((disk, _) => new(300, disk == 1 ? 201 : 40), "1 Slow"),
        ["busy with heavy writes"] = new((disk, _) => disk == 1 ? new(3000, 150, InFlight: 4) : Usual, ""),
        ["busy with a repair"] = new((disk, _) => disk == 1 ? new(300, 150, Background: 3000) : Usual, ""),
        ["all disks of a host slow"] = new((disk, _) => disk <= 3 ? Slow : Usual, "1 Slow, 2 Slow, 3 Slow"),
        ["all disks of the cluster slow"] = new((_, _) => Slow, ""),
        ["a fifth of the disks slow"] = new(
            (disk, _) => disk % 5 == 0 ? Slow : Usual,
            "5 Slow, 10 Slow, 15 Slow, 20 Slow, 25 Slow, 30 Slow"
        ),
        ["a third of the disks slow"] = new((disk, _) => disk % 3 == 0 ? Slow : Usual, ""),
        ["a few hard disks beside SSDs"] = new((disk, _) => disk <= 4 ? new(300, 120) : new(300, 1), "")
        {
            LargeDisks = 4,
        },
        ["a slow disk without peers of its size"] = new((disk, _) => new(300, disk == 1 ? 900 : 8), "1 Slow")
        {
            LargeDisks = 1,
        },
        ["a single hard disk beside SSDs"] = new((disk, _) => new(300, disk == 1 ? 30 : 1), "") { LargeDisks = 1 },
        ["a slow hard disk beside SSDs"] = new(
            (disk, _) => disk <= 4 ? new(300, disk == 1 ? 700 : 120) : new(300, 1),
            "1 Slow"
        )
        {
            LargeDisks = 4,
        },
        ["a blobnode that restarts"] = new((disk, sample) => Usual with { Restarts = disk <= 3 && sample == 8 }, ""),
        ["slow before a restart"] = new(
            (disk, sample) => (disk == 1 && sample < 10 ? Slow : Usual) with { Restarts = sample == 10 },
            ""
        ),
        ["the stale series of a repaired disk"] = new((disk, _) => disk == 1 ? Stuck : Usual, "")
        {
            IsFirstRepaired = true,
        },
        ["bad shards"] = new((disk, sample) => Usual with { BadShards = disk == 2 ? sample : 0 }, "2 Corrupt"),
    };

    public static TheoryData<string> Situations => [.. Rows.Keys];

    [Theory]
    [MemberData(nameof(Situations))]
    public void IoCountersDecideWhichDisksAreUnhealthy(string situation) =>
        Assert.Equal(
            Rows[situation].Unhealthy,
            string.Join(
                ", ",
                Analyze(situation).Storage.Health.Unhealthy.Select(disk => $"{disk.Disk.Id} {disk.Health}")
            )
        );

    [Theory]
    [InlineData("all well", 30, 0)]
    [InlineData("idle", 29, 1)]
    [InlineData("slow", 29, 0)]
    [InlineData("a blobnode that restarts", 30, 0)]
    [InlineData("the stale series of a repaired disk", 29, 0)]
    public void IdleSlowAndRepairedDisksDoNotCountAsOk(string situation, long ok, long unmeasured)
    {
        var health = Analyze(situation).Storage.Health;

        Assert.Equal((ok, unmeasured), (health.Count(DiskHealth.Ok), health.Count(DiskHealth.Unmeasured)));
    }

    [Theory]
    [InlineData("no progress in three samples", "Writes at risk: disk 1 is hung: /data/1 on 10.1.0.0:8889")]
    [InlineData("slow", "No client impact yet: disk 1 is slow: /data/1 on 10.1.0.0:8889")]
    [InlineData("all disks of a host slow", "No client impact yet: all disks of 10.1.0.0:8889 are slow")]
    [InlineData("bad shards", "Degraded: disk 2 has 10 bad shards: /data/2 on 10.1.0.0:8889")]
    public void UnhealthyDiskRaisesOneIncidentThatNamesTheDiskOrItsHost(string situation, string title) =>
        Assert.Equal([title], Analyze(situation).Incidents.Select(incident => incident.Title));

    [Theory]
    [InlineData(0.3, 0.0085, "300 ms (8.5 ms)")]
    [InlineData(0.3, null, "300 ms (-)")]
    [InlineData(null, 0.008, null)]
    public void LatencyIsShownBesideThatOfThePeers(double? own, double? peers, string? shown) =>
        Assert.Equal(shown, new DiskMeasurement(DiskHealth.Ok, own, peers).FormatLatencies());

    [Fact]
    public void HungDiskDoesNotShowTheLatencyThatItHadBefore()
    {
        var health = Analyze("no progress in three samples").Storage.Health;

        Assert.Equal(new(DiskHealth.Hung, BadShards: 0), health.Measure(Assert.Single(health.Unhealthy).Disk));
    }

    [Theory]
    [InlineData("all well", DiskHealth.Ok, 0.008, 0.008)]
    [InlineData("slow", DiskHealth.Slow, 0.3, 0.008)]
    [InlineData("idle", DiskHealth.Unmeasured, null, null)]
    [InlineData("a slow hard disk beside SSDs", DiskHealth.Slow, 0.7, 0.12)]
    [InlineData("the stale series of a repaired disk", DiskHealth.Failed, null, null)]
    public void DiskIsMeasuredBesidePeersOfItsSize(string situation, DiskHealth health, double? own, double? peers)
    {
        var analysis = Analyze(situation);
        var first = analysis.Snapshot.HostChunks!.GetDisks(FirstHost)[0] with { Id = 1 };

        Assert.Equal(new(health, own, peers, BadShards: 0), analysis.Storage.Health.Measure(FirstHost, first));
    }

    [Fact]
    public void DiskWhoseCountersCannotBeReadShowsWhyAndNoLatency()
    {
        var before = Analyze("slow");
        var (records, disk) = (before.Snapshot.DiskIo, Assert.Single(before.Storage.Health.Unhealthy).Disk);
        var unread = records.ByHost.SetItem(FirstHost, [records.Find(FirstHost, 1)! with { ReadFailure = "no" }]);

        var health = new ClusterAnalysis(before.Snapshot with { DiskIo = records with { ByHost = unread } })
            .Storage
            .Health;

        Assert.Null(before.Storage.Health.DescribeGap(disk));
        Assert.Equal("Disk 1 is unmeasured since 01-01 00:05 UTC: no.", $"{health.DescribeGap(disk)}");
        Assert.Equal(new(DiskHealth.Slow, BadShards: 0), health.Measure(disk));
    }

    /// <summary>After a start, DiskHung stays unknown until every blobnode is sampled and no stall is as old as the
    /// first sample.</summary>
    [Theory]
    [InlineData("all well", FirstHost, false)]
    [InlineData("all well", "http://10.1.0.99:8889", true)]
    [InlineData("all well", "", true)]
    [InlineData("no progress in two samples", FirstHost, false)]
    [InlineData("no progress since the blobnode's first sample", FirstHost, true)]
    public void HangFromBeforeTheStartIsNotRuledOutTooEarly(string situation, string listed, bool mayHaveMissed)
    {
        var snapshot = Analyze(situation).Snapshot.WithExpiredBlobnodes(listed.Length == 0 ? [] : [listed]);

        Assert.Equal(mayHaveMissed, new ClusterAnalysis(snapshot).Storage.Health.MayHaveMissedHang);
    }

    [Fact]
    public void TitleKeepsTheHostOfADiskWithALongPath() =>
        Assert.Equal(
            "Writes at risk: disk 1 is hung: …/1 on 10.1.0.0:8889",
            Analyze("no progress in three samples", "/home/service/cubefs/blobstore/disks").Incidents[0].Title
        );

    [Theory]
    [InlineData("/mnt/No. 2", "/mnt/No. 2/1")]
    [InlineData("/mnt/the second shelf of the old enclosure", "…/1")]
    public void TitleKeepsAPathWithSpacesOrShortensIt(string directory, string shown)
    {
        var analysis = Analyze("no progress in three samples", directory);

        Assert.Equal(
            $"Writes at risk: disk 1 is hung: {shown} on 10.1.0.0:8889",
            analysis.GetTitle(analysis.Diagnosis.FindHolding(ConditionKind.DiskHung).Single())
        );
    }

    [Theory]
    [InlineData(7, 5L)]
    [InlineData(8, null)]
    public void BadShardsAreForgottenAWeekAfterTheirLastReport(int days, long? shards) =>
        Assert.Equal(shards, DiskDamage.Add(new(5, [], Start), new(), Start.AddDays(days))?.BadShards);

    private static ClusterAnalysis Analyze(string situation, string directory = "/data")
    {
        var row = Rows[situation];
        var disks = Enumerable
            .Range(1, 30)
            .Select(id => new DiskReading(
                (ulong)id,
                $"http://10.1.0.{(id - 1) / 3}:8889",
                $"{directory}/{id}",
                "z0",
                "",
                false
            )
            {
                FreeChunks = 100,
                UsedChunks = 10,
                Size = id <= row.LargeDisks ? 16L << 40 : 2L << 40,
            })
            .ToList();
        var (records, totals) = (DiskIoRecords.None, new (long Done, double Milliseconds, long Background)[31]);
        for (var sample = 0; sample <= LastSample; sample++)
        {
            foreach (var host in disks.GroupBy(disk => disk.Host))
            {
                records = records.Add(
                    host.Key,
                    host.ToDictionary(disk => disk.Id, disk => Count((int)disk.Id, sample)),
                    Start.AddSeconds(30 * sample)
                );
            }
        }

        var snapshot = Healthy().Apply(new HostChunks(Start, Start).Add(new([.. disks], 0), Start).Complete(Start));
        return new ClusterAnalysis(
            snapshot.Fold(DiskState.Repaired, new(Start, row.IsFirstRepaired ? [disks[0]] : [], false)) with
            {
                DiskIo = records,
            }
        );

        DiskCounters Count(int disk, int sample)
        {
            var work = row.GetWork(disk, sample);
            var (done, milliseconds, background) = work.Restarts ? default : totals[disk];
            (done, milliseconds, background) = totals[disk] = (
                done + work.Operations,
                milliseconds + (work.Operations * work.Milliseconds),
                background + work.Background
            );
            var counters = new DiskCounters { BadShards = work.BadShards };
            (counters.Pools[1], counters.Pools[2]) = (
                new(done + work.InFlight, done, milliseconds),
                new(background, background, background * 500)
            );
            return counters;
        }
    }

    /// <summary>The I/O of a disk since the previous sample.</summary>
    private sealed record Work(
        int Operations,
        double Milliseconds,
        int InFlight = 0,
        int Background = 0,
        int BadShards = 0,
        bool Restarts = false
    );

    /// <param name="GetWork">Returns the I/O for a disk ID and a sample number.</param>
    private sealed record Row(
        Func<int, int, Work> GetWork,
        string Unhealthy,
        int LargeDisks = 0,
        bool IsFirstRepaired = false
    );
}
