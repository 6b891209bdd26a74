using ClustermgrExporter.Tests.Cli;

namespace ClustermgrExporter.Tests.Polling;

/// <summary>The risk to data, counted from the unit lists of the unavailable disks.</summary>
public sealed class VolumeRiskTests : IDisposable
{
    private const string UnitLists = "/volume/unit/list";

    private readonly ManualClock _clock = new();
    private SimulatedCluster _cluster = null!;
    private RequestRecorder _network = null!;
    private PollingFixture _polled = null!;

    private VolumeRisk Risk => _polled.Analysis.Risk;

    public void Dispose()
    {
        _network.Dispose();
        _cluster.Dispose();
    }

    [Fact]
    public void AHealthyClusterCostsNoRequestAndEachListIsReadOnce()
    {
        Start(new() { BlobnodesPerIdc = 12 });
        Assert.Equal((0, null), (_network.Count(UnitLists), _polled.Analysis.RiskText));

        Play("host 1 off; host 13 off", seconds: 600);

        Assert.Equal(6, _network.Count(UnitLists));
    }

    [Theory]
    [InlineData("host 1 off; host 13 off", 4)]
    [InlineData("host 1 off; disk 40 broken; mount 75 off", 4)]
    [InlineData("host 1 off; host 13 off; host 25 off", 3)]
    public void TheCountsEqualThoseOfAScan(string commands, int left)
    {
        Start(
            new()
            {
                BlobnodesPerIdc = 12,
                Volumes = 700,
                RefreshInterval = TimeSpan.FromSeconds(10),
            },
            scans: true
        );

        Play(commands, seconds: 240);

        var scan = _polled.Analysis.Snapshot.VolumeScan!;
        var worst = scan.CountWithDataLeft(one => one == left);
        Assert.Equal(scan.Counts.Where(count => count.Key.Missing > 0), _polled.Analysis.Snapshot.LostUnits.Counts);
        Assert.Equal(
            $"The worst volume can lose {left} more units ({worst} volumes).",
            $"{_polled.Analysis.Incidents[0].Risk}"
        );
        Assert.Contains(
            $"clustermgr_worst_volume_units_left{{cluster=\"prod-z0\",kind=\"exact\"}} {left}\n",
            _polled.Page,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void AnUnreachableHostCountsUntilItsHeartbeatProvesThatItRuns()
    {
        Start(new());

        Play("process 1 blocked", seconds: 20);
        Assert.Equal("blobnode 10.1.0.1:8889 is unreachable", Assert.Single(_polled.Analysis.Incidents).What);
        Assert.Equal(5, Risk.Worst?.Left);

        _polled.Run(180);
        Assert.Empty(Risk.Disks);
    }

    [Fact]
    public void WithOneCodeModeNoVolumeIsRead()
    {
        Start(
            new(),
            instead: path =>
                path == "/config/get?key=code_mode" ? """ "[{\"mode_name\":\"EC6P6\",\"enable\":true}]" """ : null
        );

        Play("host 1 off", seconds: 30);

        Assert.Equal((5, false, 0), (Risk.Worst?.Left, Risk.Worst?.IsBound, _network.Count("/volume/list")));
    }

    [Fact]
    public void TheCountFollowsARepair()
    {
        Start(new() { SchedulersRun = true, Volumes = 400 });
        Play("repair stalled; disk 5 broken", seconds: 120);
        var before = Risk.Worst!.Volumes;

        Play("repair normal", seconds: 35);

        Assert.InRange(Risk.Worst!.Volumes, 1, before - 1);
        Assert.Equal(_polled.Analysis.Snapshot.Disks.Progress[5].Left, Risk.Worst.Volumes);
    }

    [Theory]
    [InlineData("hang 3", "")] // probes show that all hosts run
    [InlineData("firewall drop; hang 3", "the state of some blobnodes is unknown")]
    [InlineData("firewall drop; mount 5 off", "some disks with an expired heartbeat cannot be identified")]
    public void WhatIsNotKnownToBeOutIsNeverCounted(string commands, string doubt)
    {
        Start(new() { FirstLeader = 1, RefreshInterval = TimeSpan.FromSeconds(10) });

        Play(commands, seconds: 300);

        Assert.Equal((0, doubt), (Risk.Disks.Count, $"{Risk.Doubt}"));
        Assert.False(_polled.Analysis.Holds(ConditionKind.VolumeAtRisk));
    }

    [Fact]
    public void ForALargeIdcThePlacementGivesABound()
    {
        Start(new() { BlobnodesPerIdc = 21, DisksPerBlobnode = 100 });

        Play("host z0 off", seconds: 60);

        Assert.Equal(
            "The worst volume can lose 2 more units (a worst-case bound, not a count).",
            $"{_polled.Analysis.RiskText}"
        );
        Assert.DoesNotContain("clustermgr_volumes_degraded{", _polled.Page, StringComparison.Ordinal);
    }

    [Fact]
    public void EveryHostThatIsDownIsCountedAndGetsAdvice()
    {
        Start(new() { BlobnodesPerIdc = 110, DisksPerBlobnode = 1 });

        Play(
            string.Join(';', Enumerable.Range(1, 100).Append(111).Append(112).Select(host => $"host {host} off")),
            seconds: 180
        );

        var incident = _polled.Analysis.Incidents[0];
        Assert.EndsWith("and 101 more", incident.What, StringComparison.Ordinal);
        Assert.Equal(102, incident.Remediation[0].Targets.Length);
        Assert.Contains("10.1.1.2:8889", incident.Remediation[0].Targets);
    }

    [Theory]
    [InlineData(10_000)]
    [InlineData(10_001)]
    public void IfAllVolumesAreFullNoClientCanWriteHoweverManyThereAre(int volumes)
    {
        Start(new() { Volumes = volumes }, prepare: cluster => cluster.FillVolumes());

        Assert.Equal(
            (ClientCan.No, WriteObstacle.CodeModes),
            (_polled.Analysis.Writes?.Answer, _polled.Analysis.Writes?.Obstacle)
        );
    }

    private void Start(
        SimulatorOptions options,
        bool scans = false,
        Func<string, string?>? instead = null,
        Action<SimulatedCluster>? prepare = null
    )
    {
        _cluster = new(options, _clock);
        prepare?.Invoke(_cluster);
        _network = new(new SimulatorHandler([_cluster], _clock)) { Instead = instead ?? (_ => null) };
        _polled = new PollingFixture(transport: _ => _network, clock: _clock)
        {
            Config = new()
            {
                Clusters = [StatusCliFixture.Config(_cluster)],
                VolumeScanInterval = TimeSpan.FromMinutes(scans ? 1 : 0),
            },
        }.Start();
        _polled.Run(30);
    }

    private void Play(string commands, double seconds)
    {
        foreach (var command in commands.Split(';', StringSplitOptions.TrimEntries))
        {
            Assert.StartsWith("done", SimulatorCommands.Execute(_cluster, command), StringComparison.Ordinal);
        }
        _polled.Run(seconds);
    }
}
