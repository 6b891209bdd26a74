namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>What pages, and what it advises, while no volume can be allocated.</summary>
public sealed class VolumeShortageTests
{
    private const string NoneIdle = "2:00-20:00 stat volume_stat.can_alloc_volume 0",
        Full = $"0:00 use hosts 2 1; 0:00-20:00 writable 0.06; {NoneIdle}",
        Maintenance = $"1:00 host 1 off; {NoneIdle}",
        Traffic = "0:00 traffic 10",
        AddDisks = "In z0, add disks to the full hosts, or add a blobnode.";

    /// <summary>The members do not count the space again, so clients go on writing to a full IDC.</summary>
    private const string StillWrite = "access refresh=1000000";

    [Theory]
    [InlineData($"{Full}; {Traffic}; 2:00 failures 100", "access", "No client can write")]
    [InlineData(Full, "", "Writes at risk", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData($"{Full}; {Traffic}", StillWrite, "Writes at risk", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0:00 use hosts 2 1", "", "No client can write", Traits = [Tier.Name, Tier.Sweeps])]
    public void OutOfSpaceNamesTheIdcThatLacksHostsWithFreeChunks(string steps, string settings, string impact)
    {
        var page = Play("7:30", steps, settings).Last.Paging.Open.Single(page => page.Key.Kind == PageKind.OutOfSpace);

        Assert.Equal($"{impact}: too few hosts in z0 have free chunks", page.Title);
        Assert.StartsWith(AddDisks, page.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void DeadHostsThatPreventNewVolumesAreStartedAndNotReplaced()
    {
        var (analysis, _) = Play(
            "4:00",
            $"0:00 use hosts 1 1; 1:00 host 2 off; {NoneIdle}; {Traffic}; 2:00 failures 100"
        );

        Assert.StartsWith(
            "Start blobnode 10.1.0.2:8889",
            $"{analysis.Incidents[0].Remediation[0]}",
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(analysis.Incidents.SelectMany(incident => incident.Remediation), step =>
            step.Action == RemediationAction.FreeSpace
        );
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("0:00 use hosts 1 1", "")] // four hosts are enough
    [InlineData("", "hosts=2")] // host_aware is off
    public void NoIdcIsCalledFullWhileItHasRoomForAVolume(string steps, string settings)
    {
        var (analysis, _) = Play(
            "3:00",
            $"{steps}; {NoneIdle}; {Traffic}; 2:00 failures 100",
            $"access {settings}".Trim()
        );

        Assert.Equal(RemediationAction.CheckVolumes, analysis.Incidents[0].Remediation[0].Action);
    }

    [Theory]
    [InlineData("")]
    [InlineData("; 0:00 busy on; 0:00 noise 1")]
    [InlineData("; 8:00 exporters resume", Traits = [Tier.Name, Tier.Sweeps])]
    public void AStoppedHostPagesNobodyWhileWritesSucceedWithoutIdleVolumes(string steps)
    {
        var (analysis, paged) = Play("11:00", $"{Maintenance}; {Traffic}{steps}");

        Assert.Empty(paged);
        Assert.Equal("at risk", $"{analysis.Clients.ForAlerts.Writes!.Word}");
        Assert.Equal("Writes at risk: blobnode 10.1.0.1:8889 is down", analysis.Incidents[0].Title);
        Assert.True(analysis.Diagnosis.Holds(ConditionKind.NoIdleVolumes));
    }

    [Fact]
    public void AHostThatReturnsPagesNobodyUntilClustermgrHasCountedIt() =>
        Assert.Empty(
            Play(
                "18:00",
                $"{Traffic}; 1:00 host 1 off; 2:00-15:50 stat volume_stat.can_alloc_volume 0; 11:00 host 1 on",
                "access refresh=300"
            ).Paged
        );

    [Theory]
    [InlineData("", false)]
    [InlineData("; 4:00 traffic 0", true, Traits = [Tier.Name, Tier.Sweeps])]
    public void SidecarsPageForALackOfIdleVolumesOnlyOnceTrafficEnds(string steps, bool pages) =>
        Assert.Equal(
            pages,
            Play("6:10", $"{Maintenance}; {Traffic}{steps}", "access", ExporterPlacement.Sidecars).Paged.Count > 0
        );

    [Theory]
    [InlineData("3:30", false)] // as during a compaction
    [InlineData("6:40", true)]
    public void ALackOfIdleVolumesPutsWritesAtRiskBeforeItPages(string at, bool isAtRisk)
    {
        var (analysis, paged) = Play(at, $"{NoneIdle}; {Traffic}");

        Assert.Empty(paged);
        Assert.Equal(isAtRisk, analysis.Incidents.Any(incident => incident.Impact == Impact.ClientsSoon));
    }

    [Theory]
    [InlineData(Maintenance, "", PageKind.HostsDown, "3:30")]
    [InlineData(Maintenance, "access", PageKind.HostsDown, "3:30", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        $"{Maintenance}; {Traffic}; 5:00 traffic 0",
        "access",
        PageKind.HostsDown,
        "7:00",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        $"{Maintenance}; {Traffic}; 5:00 failures 100",
        "access",
        PageKind.HostsDown,
        "6:10",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        $"{Maintenance}; {Traffic}; 0:00 access shared on",
        "access",
        PageKind.HostsDown,
        "3:30",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData($"{NoneIdle}; {Traffic}", "access", PageKind.OutOfSpace, "7:20", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        $"{Full}; {Traffic}; 1:00 host 6 off",
        StillWrite,
        PageKind.HostsDown,
        "7:20",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    // The exporter restarts, and then counts no write that succeeds.
    [InlineData(
        $"{Maintenance}; {Traffic}; 5:00 exporters resume; 5:00 traffic 0",
        "access",
        PageKind.HostsDown,
        "6:45",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        $"{Maintenance}; {Traffic}; 5:00 exporters resume; 5:00 failures 100",
        "access",
        PageKind.HostsDown,
        "6:45",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    // Half of the parity is lost.
    [InlineData(
        $"{Maintenance}; {Traffic}; 1:00 host 2 off; 1:00 host 3 off; 1:00 host 4 off; 1:00 host 5 off",
        "access",
        PageKind.HostsDown,
        "3:30",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    // Another obstacle.
    [InlineData(
        $"{NoneIdle}; {Traffic}; 2:00-20:00 writable 0",
        "access",
        PageKind.OutOfSpace,
        "3:30",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void ALackOfIdleVolumesPagesUnlessAHostIsStoppedAndWritesSucceed(
        string steps,
        string settings,
        PageKind page,
        string by
    ) => Assert.Equal([page], Play(by, steps, settings).Paged);

    [Fact]
    public void TheIncidentOfAClusterWithoutVolumesKeepsItsBegin()
    {
        const string Steps = "0:00-20:00 volumes none";
        var (first, later) = (Play("2:00", Steps, "").Last, Play("4:00", Steps, "").Last);

        Assert.Equal(FindBegin(first), FindBegin(later));

        static DateTimeOffset FindBegin(ClusterAnalysis analysis) =>
            analysis.Incidents.Single(incident => incident.Cause.Name == "clients_hurt").Since;
    }

    private static (ClusterAnalysis Last, HashSet<PageKind> Paged) Play(
        string duration,
        string steps,
        string settings = "access",
        ExporterPlacement placement = ExporterPlacement.Central
    )
    {
        ClusterAnalysis? last = null;
        HashSet<PageKind> paged = [];
        IncidentRun.Play(
            IncidentTable.Create(["shortage", duration, "", steps, $"{settings} step=5".Trim()]),
            placement,
            watch: (_, analysis) =>
            {
                last = analysis;
                paged.UnionWith(analysis.Paging.Open.Select(page => page.Key.Kind));
            }
        );
        return (last!, paged);
    }
}
