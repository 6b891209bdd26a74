using SimulatedDiskStatus = ClustermgrSimulator.Storage.SimulatedDiskStatus;

namespace ClustermgrExporter.Tests.Polling;

/// <summary>The paginated scan of all volumes and disks of a simulated cluster, and the checks that use it.</summary>
public sealed class VolumeScanTests : IDisposable
{
    /// <summary>The marker of the request for the 200 newest volumes, which is separate from the full scan.</summary>
    private const ulong Newest = 810;

    private readonly ManualClock _clock = new();
    private int _stocked;
    private SimulatedCluster _cluster;
    private readonly List<(string Member, ulong Marker)> _asked = [];
    private Func<ulong, HttpStatusCode?> _fails = _ => null;
    private readonly List<(string Member, ulong Marker)> _listed = [];
    private Func<ulong, bool> _ends = _ => false;
    private string _failingMember = "";

    public VolumeScanTests() => _cluster = Create(hosts: 5);

    private SimulatedCluster Create(int hosts) =>
        new(
            new SimulatorOptions
            {
                FirstLeader = 1,
                BlobnodesPerIdc = hosts,
                Volumes = 1010,
                RefreshInterval = TimeSpan.FromSeconds(5),
                Timings = new() { Latency = Delay.Exactly(0.01) },
            },
            _clock
        );

    public void Dispose() => _cluster.Dispose();

    [Fact]
    public void VolumeScanReadsEachPageOnceFromAFollowerWithPauses()
    {
        var polled = Polled();
        polled.Run(20);
        Assert.Equal([0UL, 200, 400, 600, 800, 1000, 1010], _asked.Select(page => page.Marker));
        Assert.DoesNotContain("10.0.0.1:9998", _asked.Select(page => page.Member)); // the leader
        var scan = polled.Analysis.Snapshot.VolumeScan!;
        Assert.Equal((1010, 0, 6), (scan.Volumes, scan.Degraded, scan.Batches));
        // Each of the six pauses lasts 49 times as long as a page request, which limits the load to 2%.
        Assert.Equal(2.94, (scan.At - scan.BeganAt).TotalSeconds, 0.5);
        Assert.Contains(
            "clustermgr_volumes_tolerance{cluster=\"prod-z0\",code_mode=\"EC6P6\",of=\"data\",left=\"6\"} 1010\n",
            polled.Page,
            StringComparison.Ordinal
        );
        polled.Run(600);
        Assert.Equal(7, _asked.Count); // an hour has not passed
    }

    /// <summary>The simulated cluster has a disabled code mode.</summary>
    [Fact]
    public void NewestVolumesAreCheckedForAllocatabilityWhenACodeModeIsDisabled()
    {
        var polled = Polled();
        polled.Run(360);
        Assert.Equal(2, _stocked);
        Assert.Contains(2, polled.Analysis.Snapshot.VolumeStock!.Allocatable);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(200)]
    [InlineData(400)]
    [InlineData(600)]
    [InlineData(800)]
    [InlineData(1000)]
    [InlineData(1010)]
    public void InterruptedScanResumesAtTheFailedPage(ulong at)
    {
        var left = 3;
        _fails = marker => marker == at && left-- > 0 ? HttpStatusCode.InternalServerError : null;
        var polled = Polled();
        polled.Run(60);
        Assert.Equal(4, _asked.Count(page => page.Marker == at));
        Assert.Equal(10, _asked.Count);
        Assert.Equal(1010, polled.Analysis.Snapshot.VolumeScan!.Volumes);
        Assert.True(_asked.Where(page => page.Marker == at).Select(page => page.Member).Distinct().Count() > 1);
    }

    [Fact]
    public void VolumesAtRiskAreScannedAgainSoon()
    {
        var polled = Polled();
        var disks = _cluster.GetDisksOfVolume(1).Take(6).ToList();
        disks.ForEach(disk => _cluster.SetDisk(disk, SimulatedDiskStatus.Broken));
        polled.Run(20);
        Assert.True(polled.Analysis.Diagnosis.Holds(ConditionKind.VolumeAtRisk));
        _asked.Clear();
        polled.Run(620);
        Assert.Equal(7, _asked.Count); // after 10 minutes instead of 60
        var finding = Assert.Single(polled.Analysis.FindAlerts(), alert =>
            alert is { Name: "DataAtRisk", Subject: "volumes" }
        );
        Assert.Contains("The worst volume has no parity left (", finding.Sentence, StringComparison.Ordinal);
        disks.ForEach(disk => _cluster.SetDisk(disk, SimulatedDiskStatus.Normal));
        polled.Run(620);
        Assert.DoesNotContain(polled.Analysis.FindAlerts(), finding => finding.Name == "DataAtRisk");
    }

    [Fact]
    public void StatusPredictsTheImpactOfRemovingAHostDiskOrIdc()
    {
        var (output, exit) = Status(new(["10.1.0.1:8889"], [], []));
        Assert.Contains("\n  WITHOUT IT  VOLUMES AFFECTED  NO SPARE UNIT  DATA LOST  WRITES STOP\n", output, default);
        Assert.Matches(@"\n  EC6P6 +\d+ +0 +0 +0\n", output); // a volume has one unit on a host
        Assert.Equal(0, exit);
        (output, exit) = Status(new([], [5], []));
        Assert.Matches(@"\n  EC6P6 +\d+ +0 +0 +0\n", output);
        Assert.Equal(0, exit);
        (output, exit) = Status(new([], [], ["z0"]));
        Assert.Matches(@"\n  EC6P6 +1010 +0 +0 +1010\n", output); // four units of each; two losses stop writes
        Assert.Equal(1, exit);
        (output, exit) = Status(new([], [], ["z0", "z1"]));
        Assert.Matches(@"\n  EC6P6 +1010 +0 +1010 +1010\n", output);
        Assert.Contains("\n  VOLUME  CODE   UNITS MISSING THEN  CAN STILL LOSE\n", output, default);
        Assert.Equal(1, exit);
        (output, exit) = Status(new(["10.1.0.99:1"], [], ["nowhere"]));
        Assert.Contains("no unit of any volume is on 10.1.0.99:1, and it is not registered", output, default);
        Assert.Contains("no blobnode is registered in nowhere, or none can be listed", output, default);
        Assert.Equal(2, exit); // an unknown host or IDC must not pass the check
    }

    /// <summary>EC6P6 needs four hosts in each of three IDCs. A fifth host is no spare if another host is already
    /// down.</summary>
    [Theory]
    [InlineData(4, 0)]
    [InlineData(5, 1)]
    public void StatusPredictsThatWritesStopWhenAnIdcHasNoSpareHost(int hosts, int silent)
    {
        _cluster.Dispose();
        _cluster = Create(hosts);
        _cluster.GetBlobnodes("z1").Skip(1).Take(silent).ToList().ForEach(_cluster.KillBlobnode);

        var (output, exit) = Status(new(["10.1.1.1:8889"], [], []));

        Assert.Matches(@"\n  EC6P6 +\d+ +0 +0 +1010\n", output);
        Assert.Contains(
            "z1 would keep 3 live hosts, and a stripe needs 4: with host_aware, all writes stop",
            output,
            StringComparison.Ordinal
        );
        Assert.Equal(1, exit);
    }

    /// <summary>Hosts are set read-only before maintenance. Their units are already unwritable, and must not be counted
    /// twice.</summary>
    [Fact]
    public void RemovingAReadOnlyHostIsPredictedToStopNoWrites()
    {
        foreach (var disk in _cluster.DiskIds.Take(3))
        {
            _cluster.SetDiskReadonly(disk, true);
        }
        var (output, exit) = Status(new(["10.1.0.1:8889"], [], []));
        Assert.Matches(@"\n  EC6P6 +\d+ +0 +0 +0\n", output);
        Assert.Equal(0, exit);
    }

    /// <summary>An HTTP proxy may return an empty body, which looks like the end of the volume list.</summary>
    [Fact]
    public void ScanThatEndsBeforeAllVolumesIsDiscarded()
    {
        _ends = marker => marker == 400;
        var polled = Polled();
        polled.Run(120);
        Assert.Null(polled.Analysis.Snapshot.VolumeScan);
        _ends = _ => false;
        polled.Run(70);
        Assert.Equal(1010, polled.Analysis.Snapshot.VolumeScan!.Volumes);
    }

    [Fact]
    public void FailingMemberIsNotRetriedForEachPage()
    {
        _failingMember = "10.0.0.2:9998";
        var polled = Polled();
        polled.Run(30);
        Assert.Equal(1, _asked.Count(page => page.Member == _failingMember));
        Assert.Equal(1010, polled.Analysis.Snapshot.VolumeScan!.Volumes);
    }

    [Fact]
    public void HostShortOfChunksIsRaisedOnceTheDisksAreListed()
    {
        var polled = Polled();
        Fill(1);
        polled.Run(30);
        Assert.Equal([0UL, 9], _listed.Select(page => page.Marker)); // IDs are sorted as text, so 9 is last
        Assert.DoesNotContain("10.0.0.1:9998", _listed.Select(page => page.Member));
        Assert.Contains(
            "\nclustermgr_host_chunks_free{cluster=\"prod-z0\",idc=\"z0\",host=\"http://10.1.0.1:8889\"} 0\n",
            polled.Page,
            StringComparison.Ordinal
        );
        Assert.Equal(["NoSpareHost", "HostShortOfChunks"], polled.Analysis.FindAlerts().Select(alert => alert.Name));
        var finding = polled.Analysis.FindAlerts().Last();
        Assert.Contains("http://10.1.0.1:8889 in z0", finding.Sentence, StringComparison.Ordinal);
        Fill(0.5);
        polled.Run(310);
        Assert.Empty(polled.Analysis.FindAlerts());
        Assert.Empty(polled.Analysis.Paging.Pending);
        Assert.Contains(
            "clustermgr_hosts_short_of_chunks{cluster=\"prod-z0\"} 0\n",
            polled.Page,
            StringComparison.Ordinal
        );
    }

    /// <summary>A disk that is being dropped accepts no writes, regardless of its readonly flag.</summary>
    [Fact]
    public void HostWhoseDisksAreBeingDroppedIsNotShortOfChunks()
    {
        Fill(1);
        foreach (var disk in _cluster.DiskIds.Take(3))
        {
            _cluster.DropDisk(disk);
            _cluster.SetDiskReadonly(disk, false);
        }
        var polled = Polled();
        polled.Run(30);
        Assert.Equal(0, polled.Analysis.Snapshot.HostChunks!.Hosts["http://10.1.0.1:8889"].Disks);
        Assert.DoesNotContain(polled.Analysis.FindAlerts(), finding => finding.Name == "HostShortOfChunks");
    }

    /// <summary>A host is accepted in the same forms as in "disk list --host".</summary>
    [Theory]
    [InlineData("10.1.0.2")]
    [InlineData("10.1.0.2:8889")]
    [InlineData("http://10.1.0.2:8889/")]
    public void HostToRemoveMayBeGivenWithOrWithoutPortAndScheme(string host)
    {
        var (output, exit) = Status(new([host], [], []));

        Assert.Equal(0, exit);
        Assert.StartsWith(
            "prod-z0: safe\n  without it  805 volumes would lack a unit",
            output,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("misspelled", output, StringComparison.Ordinal);
    }

    [Fact]
    public void StatusCommandReportsHostShortOfChunks()
    {
        Fill(1);
        Assert.Contains("HostShortOfChunks", Status(new(["10.1.0.2:8889"], [], [])).Output, StringComparison.Ordinal);
    }

    private void Fill(double share)
    {
        foreach (var disk in _cluster.DiskIds.Take(3))
        {
            _cluster.SetDiskUse(disk, share);
        }
    }

    private (string Output, int Exit) Status(Removal without)
    {
        var asked = new StatusCliFixture(_clock);
        var report = Assert.Single(
            asked.Judge(_ => new SimulatorHandler([_cluster], _clock), StatusCliFixture.Config(_cluster), without)
        );
        return (
            StatusText.Format([report], ClustermgrExporter.Terminal.TerminalFormat.Pipe, verbose: true),
            new ExitRule(Severity.Ticket).GetCode(report)
        );
    }

    private PollingFixture Polled() =>
        new PollingFixture(
            transport: _ => new ListRecordingHandler(this, new SimulatorHandler([_cluster], _clock)),
            clock: _clock
        )
        {
            Config = new ExporterConfig
            {
                Clusters = [StatusCliFixture.Config(_cluster)],
                VolumeScanInterval = TimeSpan.FromHours(1),
            },
        }.Start();

    private sealed class ListRecordingHandler(VolumeScanTests test, HttpMessageHandler next) : DelegatingHandler(next)
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            var url = request.RequestUri!;
            var answer = await base.SendAsync(request, ct);
            var marker = url.Query.Contains("marker=", default)
                ? ulong.Parse(url.Query.Split("marker=")[1].Split('&')[0])
                : 0;
            if (url.AbsolutePath == "/disk/list" && url.Query.Contains("status=1&count=200", default))
            {
                test._listed.Add((url.Authority, marker));
                return answer;
            }
            if (url.AbsolutePath != "/volume/list")
            {
                return answer;
            }
            if (marker == Newest)
            {
                test._stocked++;
                return answer;
            }
            test._asked.Add((url.Authority, marker));
            answer.StatusCode =
                url.Authority == test._failingMember
                    ? HttpStatusCode.InternalServerError
                    : test._fails(marker) ?? answer.StatusCode;
            if (test._ends(marker))
            {
                answer.Content = new ByteArrayContent([]);
            }
            return answer;
        }
    }
}
