namespace ClustermgrExporter.Tests.Polling;

/// <summary>The risk of data loss, computed from the unit lists of the unavailable disks.</summary>
public sealed class VolumeRiskTests : SimulatedPolling
{
    private const string UnitLists = "/volume/unit/list";

    [Fact]
    public void UnitListsAreReadOnlyForUnavailableDisksAndOnlyOnce()
    {
        Start(new() { BlobnodesPerIdc = 12 });
        Assert.Equal((0, null), (Network.Count(UnitLists), Analysis.Volumes.RiskText));

        Play("host 1 off; host 13 off", seconds: 600);

        Assert.Equal(6, Network.Count(UnitLists));
    }

    [Theory]
    [InlineData("host 1 off; host 13 off", 4)]
    [InlineData("host 1 off; disk 40 broken; mount 75 off", 4, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("host 1 off; host 13 off; host 25 off", 3, Traits = [Tier.Name, Tier.Sweeps])]
    public void RiskFromUnitListsEqualsTheResultOfAFullVolumeScan(string commands, int left)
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

        var scan = Analysis.Snapshot.VolumeScan!;
        var worst = scan.CountWithDataLeft(unitsLeft => unitsLeft == left);
        Assert.Equal(scan.Counts.Where(count => count.Key.Missing > 0), Analysis.Snapshot.LostUnits.Counts);
        Assert.Equal(
            $"The worst volume can lose {left} more units ({worst} volumes).",
            $"{Analysis.Incidents[0].Risk}"
        );
        Assert.Contains(
            $"clustermgr_worst_volume_units_left{{cluster=\"prod-z0\",kind=\"exact\"}} {left}\n",
            Polled.Page,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void UnreachableHostsAreNoRiskWhileTheirHeartbeatsAreLive()
    {
        Start(new());

        Play("process all blocked z0; process all blocked z1", seconds: 30);

        Assert.Equal(10, Analysis.Services.Hosts.Get(Liveness.HostDown).Count());
        Assert.Empty(Risk.Disks);
        Assert.DoesNotContain(Analysis.Incidents, incident => incident.Impact == Impact.DataAtRisk);
    }

    /// <param name="listedFor">The seconds for which clustermgr still lists the hosts as live.</param>
    [Theory]
    [InlineData(35)]
    [InlineData(60)]
    public void UnreachableHostsAreARiskAsSoonAsTheirHeartbeatsExpire(int listedFor)
    {
        Start(new() { BlobnodesPerIdc = 12 });
        Play("process 1 blocked; process 13 blocked", listedFor);

        Play("host 1 off; host 13 off", seconds: 6);

        Assert.Equal(2, Analysis.Services.Hosts.Get(Liveness.HostDown).Count());
        Assert.Equal(4, Risk.Worst?.Left);
    }

    [Fact]
    public void ReadOnlyDisksDegradeNoVolumeInTheScanOrTheSeries()
    {
        Start(new(), scans: true, prepare: cluster => cluster.SetDiskReadonly(1, true));

        Polled.Run(120);

        Assert.Equal(0, Analysis.Snapshot.VolumeScan!.Degraded);
        Assert.DoesNotContain("clustermgr_volumes_degraded{", Polled.Page, StringComparison.Ordinal);
    }

    [Fact]
    public void TheFirstScanWaitsAMinuteAtMostForTheListOfBlobnodes()
    {
        Start(new(), scans: true, instead: path => path.StartsWith("/service/", StringComparison.Ordinal) ? "x" : null);

        Polled.Run(40);

        Assert.Empty(Analysis.Snapshot.Hosts.All);
        Assert.Equal(100, Analysis.Snapshot.VolumeScan!.Volumes);
    }

    [Fact]
    public void WorstCaseBoundDoesNotPageAndBecomesExactOnceVolumesCanBeListed()
    {
        // With EC12P4, the four units that a volume loses with an IDC would use up its parity.
        Start(new(), instead: path => path == "/config/get?key=code_mode" ? Modes("EC6P6", "EC12P4") : null);
        Network.Intercept = (request, _) =>
            request.RequestUri!.AbsolutePath == "/volume/list" ? Respond(HttpStatusCode.InternalServerError, "") : null;

        Play("host z0 off", seconds: 200);

        Assert.Equal((0, true), (Risk.Worst?.Left, Risk.Worst?.IsWorstCase));
        Assert.False(Analysis.Diagnosis.Holds(ConditionKind.VolumeAtRisk));

        Network.Intercept = (_, _) => null;
        Polled.Run(70);

        Assert.Equal((2, false), (Risk.Worst?.Left, Risk.Worst?.IsWorstCase));
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void CodeModesOfManyVolumesAreReadUntilTheRiskIsExact()
    {
        Start(new() { Volumes = 20_400 }, instead: path =>
            path == "/config/get?key=code_mode" ? Modes("EC6P6", "EC12P4") : null
        );

        Play("host z0 off", seconds: 200);

        Assert.Equal((2, 20_400, false), (Risk.Worst?.Left, Risk.Worst?.Volumes, Risk.Worst?.IsWorstCase));
    }

    [Fact]
    public void ADiskThatFailsWhileItIsDroppedIsReportedAndItsUnitsAreLost()
    {
        Start(new());

        Play("disk 5 dropping; io 5 failing", seconds: 120);

        Assert.Equal(
            "Degraded: disk 5 failed during its drop: /data/disk1 on 10.1.0.2:8889",
            Analysis.Incidents[0].Title
        );
        Assert.Equal([5UL], Risk.Disks.Keys);
        Assert.Equal(5, Risk.Worst?.Left);
    }

    private static string Modes(params string[] names) =>
        JsonSerializer.Serialize(
            JsonSerializer.Serialize(names.Select(name => new { mode_name = name, enable = true }))
        );

    [Fact]
    public void VolumesAreNotListedWhenThereIsOnlyOneCodeMode()
    {
        Start(new(), instead: path =>
            path == "/config/get?key=code_mode" ? """ "[{\"mode_name\":\"EC6P6\",\"enable\":true}]" """ : null
        );

        Play("host 1 off", seconds: 30);

        Assert.Equal((5, false, 0), (Risk.Worst?.Left, Risk.Worst?.IsWorstCase, Network.Count("/volume/list")));
    }

    [Fact]
    public void NumberOfVolumesAtRiskFallsAsARepairProgresses()
    {
        Start(new() { SchedulersRun = true, Volumes = 400 });
        Play("repair stalled; disk 5 broken", seconds: 120);
        var before = Risk.Worst!.Volumes;

        Play("repair normal", seconds: 35);

        Assert.InRange(Risk.Worst!.Volumes, 1, before - 1);
        Assert.Equal(Analysis.Snapshot.Disks.Progress[5].Left, Risk.Worst.Volumes);
    }

    [Theory]
    [InlineData("hang 3", "")] // probes show that all hosts run
    [InlineData("firewall drop; hang 3", "the state of some blobnodes is unknown", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        "firewall drop; mount 5 off",
        "some disks with an expired heartbeat cannot be identified",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void DisksInAnUnknownStateAreNotCountedAsUnavailable(string commands, string doubt)
    {
        Start(new() { FirstLeader = 1, RefreshInterval = TimeSpan.FromSeconds(10) });

        Play(commands, seconds: 300);

        Assert.Equal((0, doubt), (Risk.Disks.Count, $"{Risk.UnknownReason}"));
        Assert.False(Analysis.Diagnosis.Holds(ConditionKind.VolumeAtRisk));
    }

    [Fact]
    public void RiskIsAWorstCaseBoundWhenALargeIdcIsDown()
    {
        Start(new() { BlobnodesPerIdc = 21, DisksPerBlobnode = 100 });

        Play("host z0 off", seconds: 60);

        Assert.Equal(
            "The worst volume can lose 2 more units (a worst-case bound, not a count).",
            $"{Analysis.Volumes.RiskText}"
        );
        Assert.DoesNotContain("clustermgr_volumes_degraded{", Polled.Page, StringComparison.Ordinal);
    }

    [Fact]
    public void TwoDeadIdcsPageEvenIfTheirUnitListsAreTooManyToRead()
    {
        Start(new() { BlobnodesPerIdc = 21, DisksPerBlobnode = 100 });

        Play("host z0 off; host z1 off", seconds: 60);

        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.VolumeAtRisk));
    }

    [Fact]
    public void EveryHostThatIsDownIsCountedAndListedInTheRemediation()
    {
        Start(new() { BlobnodesPerIdc = 110, DisksPerBlobnode = 1 });

        Play(
            string.Join(';', Enumerable.Range(1, 100).Append(111).Append(112).Select(host => $"host {host} off")),
            seconds: 180
        );

        var incident = Analysis.Incidents[0];
        Assert.EndsWith("and 101 more", $"{incident.Fault}", StringComparison.Ordinal);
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
            (Analysis.Clients.ForAlerts.Writes?.Answer, Analysis.Clients.ForAlerts.Writes?.Obstacle)
        );
    }
}
