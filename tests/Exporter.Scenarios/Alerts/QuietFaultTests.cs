namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Faults that fail no probe, or that look like another fault. Each is named, and its healthy twin is
/// not.</summary>
public sealed class QuietFaultTests
{
    private const string Lossy = "0:00 traffic 2; 0:30 process 3 lossy",
        HostsReturn =
            "0:10 host z0 off; 0:10 host z1 off; 0:10 host z2 off; 6:10 host z0 on; 6:10 host z1 on; 6:10 host z2 on";

    [Theory]
    [InlineData(Lossy, "")]
    [InlineData($"{Lossy}; 0:00 access punishing on", "http://10.1.0.3:8889", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData($"{Lossy}; 0:00 access shared on", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData($"{Lossy}; 0:00 blobs 256 missing 0.2", "", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData($"{Lossy}; 0:30 host 1 off", null, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0:00 traffic 2; 0:00 blobs 256 missing 0.2", null, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0:00 traffic 100; 0:00 blobs 1 missing 1.5", null, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0:00 traffic 0.1; 0:00 blobs 1 missing 20", null, Traits = [Tier.Name, Tier.Sweeps])]
    public void WritesThatMissAUnitWithoutAKnownFaultAreFound(string steps, string? host)
    {
        var analysis = Play("5:30", steps, "access", now =>
            Assert.False(host is null && now.Diagnosis.Holds(ConditionKind.WritesIncomplete))
        );

        Assert.Equal(
            host,
            analysis.Diagnosis.FindHolding(ConditionKind.WritesIncomplete).SingleOrDefault()?.Subject.Host
        );
    }

    [Theory]
    [InlineData("0:30 mount 5 empty", "MountDisks 10.1.0.2:8889:/data/disk1; GiveUpDisk 5; ")]
    [InlineData("0:10 disk 5 broken; 0:30 mount 5 empty", "")]
    public void ADiskThatClustermgrHasRefusedIsNamedWithItsHostAndPath(string steps, string before)
    {
        var analysis = Play("3:00", steps);

        var incident = analysis.Incidents.Single(found => found.Cause.Name == "hosts_down");
        Assert.EndsWith(
            "blobnode 10.1.0.2:8889 has the unregistered disk 100005",
            incident.Title,
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            $"{before}UnloadDisk 10.1.0.2:8889:/data/disk1",
            string.Join("; ", incident.Remediation.Select(Describe)),
            StringComparison.Ordinal
        );
        Assert.Null(analysis.Volumes.Risk.UnknownReason);
        Assert.DoesNotContain(analysis.Incidents, found => found.Cause.Name == "disk_lost");
    }

    [Theory]
    [InlineData("0:30 mount 5 off", "disk_lost")]
    [InlineData("0:10 disk 5 repaired; 0:30 replace 5", null)]
    [InlineData("0:10 disk 5 repaired; 0:10 host 1 off; 0:30 replace 5", "hosts_down")]
    public void AMissingDiskOrANewOneIsNotCalledUnregistered(string steps, string? cause)
    {
        var analysis = Play("7:00", steps, watch: now =>
            Assert.All(now.Services.Hosts.Unhealthy, host => Assert.Null(host.UnregisteredDisk))
        );

        Assert.Equal(cause, analysis.Incidents.SingleOrDefault()?.Cause.Name);
    }

    [Theory]
    [InlineData("0:10 lack 1 5", "10.0.0.1:9998")]
    [InlineData("0:10 lack 3 5", "10.0.0.3:9998")]
    [InlineData("0:10 lack 1 5; 0:10 lack 3 5", "10.0.0.1:9998 10.0.0.3:9998")]
    [InlineData("0:10 kill 3; 0:20+0:05*8 create volume", "")]
    [InlineData("0:10+0:01*60 create volume", "")]
    public void TheMemberThatKnowsFewerVolumesIsTheSubjectEvenIfItLeads(string steps, string members) =>
        Assert.Equal(
            members,
            string.Join(
                ' ',
                Play("1:05", steps)
                    .Diagnosis.FindHolding(ConditionKind.MemberDiffers)
                    .Select(found => found.Subject.Member)
            )
        );

    [Fact]
    public void StaleMembersAreRestartedOneAtATimeAndTheLeaderLast()
    {
        string[] acts = ["6:50 kill 2; 6:51 start 2", "7:10 kill 3; 7:11 start 3", "7:30 transfer 2"];
        string[] times = ["6:45", "7:05", "7:25", "7:45"];

        var advice = times.Select(
            (at, done) =>
                Describe(FindAdvice(Play(at, string.Join("; ", [HostsReturn, .. acts[..done]]), "refresh=300"))[^1])
        );

        Assert.Equal(
            [
                "StartMember 10.0.0.2:9998",
                "StartMember 10.0.0.3:9998",
                "TransferLeadership 2",
                "StartMember 10.0.0.1:9998",
            ],
            advice
        );
    }

    [Theory]
    [InlineData($"{HostsReturn}; 6:15 host 1 off")]
    [InlineData($"{HostsReturn}; 6:15 mount 5 empty", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData($"{HostsReturn}; 6:15 mount 5 off", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData($"{HostsReturn}; 6:15 kill 3", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("0:10 host 1 off; 6:10 host 1 on", Traits = [Tier.Name, Tier.Sweeps])]
    public void NoMemberIsRestartedBesideAnotherFaultOrWhileWritesSucceed(string steps) =>
        Assert.DoesNotContain(
            Play("7:00", steps, "refresh=300").Incidents.SelectMany(incident => incident.Remediation),
            step => step.Action is RemediationAction.StopMember or RemediationAction.TransferLeadership
        );

    [Theory]
    [InlineData("1:00 host z0 off; 1:00 host z1 off; 1:00 host z2 off", "1:45")]
    [InlineData("1:00 firewall drop", "2:00")]
    [InlineData("1:00 firewall reject", "2:00")]
    [InlineData("1:00 kill all; 1:00 host z0 off; 1:00 host z1 off; 1:00 host z2 off; 6:00 start all", "6:40")]
    public void WritesAreUnknownWhileNoBlobnodeAnswers(string steps, string at)
    {
        var analysis = Play(at, steps, "refresh=300");

        Assert.NotEqual(ClientCan.Yes, analysis.Clients.ForViews.Writes?.Answer);
        Assert.Equal(RemediationAction.StartBlobnodes, analysis.Incidents[0].Remediation[0].Action);
    }

    [Theory]
    [InlineData("1:00 firewall drop")]
    [InlineData("1:00 firewall reject")]
    [InlineData("1:00 firewall reject; 5:30 kill 3; 5:35 start 3")]
    public void HeartbeatsProveThatBlobnodesBehindANewFirewallRun(string steps)
    {
        var analysis = Play("6:30", steps, watch: now => Assert.Empty(now.Paging.Open));

        Assert.Equal("connections_blocked", Assert.Single(analysis.Incidents).Cause.Name);
        Assert.NotEqual(ClientCan.Yes, analysis.Clients.ForViews.Writes?.Answer);
        Assert.NotEqual(ClientCan.No, analysis.Clients.ForViews.Writes?.Answer);
    }

    [Theory]
    [InlineData("held", "waits for 1 active volume, which is harmless")]
    [InlineData("stalled", "remaining time not known yet")]
    public void ADropSaysWithinFiveMinutesIfItWaitsForAnActiveVolume(string state, string outlook)
    {
        var storage = Play("5:00", $"0:10 repair {state}; 0:10 disk 5 dropping", "jobs=2").Storage;

        Assert.Equal(
            outlook,
            $"{ProgressFacts.DescribeOutlook(storage, ProgressFacts.GetDisksInProgress(storage).Single())}"
        );
    }

    private static ImmutableArray<RemediationStep> FindAdvice(ClusterAnalysis analysis) =>
        analysis.Incidents.Single(incident => incident.Cause.Name == "hosts_return").Remediation;

    private static string Describe(RemediationStep step) => $"{step.Action} {string.Join(' ', step.Targets)}";

    private static ClusterAnalysis Play(
        string duration,
        string steps,
        string settings = "",
        Action<ClusterAnalysis>? watch = null
    )
    {
        ClusterAnalysis? last = null;
        IncidentRun.Play(
            IncidentTable.Create(["quiet", duration, "", steps, $"{settings} step=5".Trim()]),
            watch: (_, analysis) =>
            {
                last = analysis;
                watch?.Invoke(analysis);
            }
        );
        return last!;
    }
}
