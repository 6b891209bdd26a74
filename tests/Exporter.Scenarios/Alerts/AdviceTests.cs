namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Remediation must never make an incident worse, and a cause must explain only conditions that it can
/// produce.</summary>
public sealed class AdviceTests
{
    [Fact]
    public void RemediationRestartsAReadOnlyMemberOnlyWhenTheQuorumWouldSurvive()
    {
        const string Steps = "0:10 readonly 2 on; 0:10 kill 3; 3:00 start 3";

        Assert.Equal(["StartMember 10.0.0.3:9998", "Wait"], GetSteps(Play("2:30", Steps), "member_read_only"));
        Assert.Equal(["OpenMember 10.0.0.2:9998"], GetSteps(Play("5:00", Steps), "member_read_only"));
    }

    [Theory]
    [InlineData("0:10 fault 1 late", "StopMember 10.0.0.1:9998", "StartMember 10.0.0.1:9998")]
    [InlineData("0:10 kill 3; 0:17 fault 1 late", "StartMember 10.0.0.3:9998", "CheckLoad 10.0.0.1:9998")]
    [InlineData("0:10 kill 3; 0:17 fault 2 late", "StartMember 10.0.0.3:9998", "CheckLoad 10.0.0.2:9998")]
    [InlineData("0:10 isolate 3; 0:12 fault 1 late", "ConnectMember 10.0.0.3:9998", "CheckLoad 10.0.0.1:9998")]
    public void RemediationRestartsASlowVoterOnlyWhenTheOthersFormAMajority(string steps, params string[] expected)
    {
        var analysis = Play("3:00", steps);

        Assert.Equal(expected, GetSteps(analysis, "member_slow"));
        Assert.Equal(
            expected,
            analysis.Incidents.SelectMany(incident => GetSteps(analysis, incident.Cause.Name)).Distinct()
        );
    }

    [Theory]
    [InlineData("0:00 fault 1 auth", "GiveSecret 10.0.0.1:9998")]
    [InlineData("0:10 fault 1 auth", "GiveSecret 10.0.0.1:9998")]
    [InlineData("0:10 fault 1 auth; 0:10 fault 2 auth", "GiveSecret 10.0.0.1:9998 10.0.0.2:9998")]
    public void LeaderThatRejectsTheSecretPagesWithoutClaimingALostQuorum(string steps, string expected)
    {
        var analysis = Play("3:00", steps);

        Assert.Equal("cluster_silent", Assert.Single(analysis.Incidents).Cause.Name);
        Assert.Equal([expected], GetSteps(analysis, "cluster_silent"));
        Assert.Equal(PageKind.MonitoringBlind, Assert.Single(analysis.Paging.Open).Key.Kind);
    }

    [Fact]
    public void NoRemediationStopsASlowFollowerWhileTheOtherFollowerIsPartitioned() =>
        Assert.DoesNotContain(
            Play("3:00", "0:10 isolate 3; 0:12 fault 2 late").Incidents.SelectMany(incident => incident.Remediation),
            step => step.Action == RemediationAction.StopMember && step.Targets.Contains("10.0.0.2:9998")
        );

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void StuckVoterThatBlocksHeartbeatsIsReportedAsTheCauseOfTheOutage(int member)
    {
        var analysis = Play("6:00", $"0:10 fault {member} stuck");

        Assert.Equal(
            $"No client can write: 10.0.0.{member}:9998 is not responding, but still votes",
            Assert.Single(analysis.Incidents).Title
        );
        Assert.Equal(
            [$"StopMember 10.0.0.{member}:9998", $"StartMember 10.0.0.{member}:9998"],
            GetSteps(analysis, "member_slow")
        );
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void AnUnreachableMemberExplainsExpiredHostsOnlyWhileItBlocksHeartbeats()
    {
        var analysis = Play("30:00", "0:30 vanish 3; 25:00 host 1 off", "hosts=12 refresh=300");

        Assert.Equal("StartBlobnodes 10.1.0.1:8889", GetSteps(analysis, "hosts_down")[0]);
        Assert.DoesNotContain("blobnode", $"{Find(analysis, "member_vanished").Never}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0:10 host z1 off", true)]
    [InlineData("0:10 host z0 off; 0:10 host z1 off; 0:10 host z2 off", false)]
    public void ThePageOfADeadIdcLinksTheChangeOfTheCodeModeIfAnIdcIsLeft(string steps, bool isLinked) =>
        Assert.Equal(
            isLinked,
            Play("5:00", steps)
                .Paging.Open.First(page => page.Key.Kind == PageKind.HostsDown)
                .Advice.Contains("operations.md#changing-the-code-mode", StringComparison.Ordinal)
        );

    [Fact]
    public void TheLinkToTheCodeModeDisplacesNoStepFromADescription() =>
        Assert.Contains(
            "Check power and network in z0, z1. Start the blobnodes",
            Play("5:00", "0:40 idc z0 off; 0:40 idc z1 off")
                .Incidents.Single(incident => incident.Cause.Name == "idc_down")
                .Describe([]),
            StringComparison.Ordinal
        );

    [Fact]
    public void RemovedMemberIsNotBlamedForAnExpiredHost() =>
        Assert.Equal(
            "StartBlobnodes 10.1.0.1:8889",
            GetSteps(Play("4:00", "0:30 remove 3; 1:00 host 1 off"), "hosts_down")[0]
        );

    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [InlineData("20:00", "repair_stalled")]
    [InlineData("6:00", "disks_broken")]
    public void DataAtRiskRemainsTheWorstIncidentWhenAMemberIsUnreachable(string at, string cause)
    {
        var worst = Play(at, "0:10 volume 6 broken; 0:30 vanish 3", "scan hosts=12").Incidents[0];

        Assert.Equal((Impact.DataAtRisk, cause), (worst.Impact, worst.Cause.Name));
    }

    [Fact]
    public void DeadMemberIsNotBlamedForTheSnapshotOfAnotherPeer()
    {
        var analysis = Play("3:00", "0:10 kill 2; 0:10-4:00 peer 4 state StateSnapshot", "voters=5 members=5");

        Assert.Equal("peer_snapshot", FindCause(analysis, "peer_snapshot"));
    }

    [Theory]
    [InlineData("0:10 idc z2 off; 0:10 service SCHEDULER off z0", "scheduler_down")]
    [InlineData("0:10 idc z0 off", "idc_down")]
    public void IdcOutageIsBlamedOnlyForSchedulersInThatIdc(string steps, string cause) =>
        Assert.Equal(cause, FindCause(Play("4:00", steps, "jobs=2"), "scheduler_leader_down"));

    [Theory]
    [InlineData("0:10 host 6 off; 0:10 service SCHEDULER off z1")]
    [InlineData("0:10 service PROXY off z2; 0:10 service SCHEDULER off z1")]
    public void OfflineSchedulerHasItsOwnRemediationWhileAnotherServiceIsDown(string steps) =>
        Assert.Equal(
            ["StartScheduler 10.2.1.1:9800", "StartKafka "],
            GetSteps(Play("6:00", steps, "jobs=2"), "service_down")
        );

    [Theory]
    [InlineData("repaired")]
    [InlineData("dropped", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("broken", Traits = [Tier.Name, Tier.Sweeps])]
    public void RemediationDoesNotStartAHostWithoutDisksInUse(string state)
    {
        var analysis = Play(
            "6:00",
            $"0:10 host 1 off; 2:00 disk 1 {state}; 2:00 disk 2 {state}; 2:00 disk 3 {state}; 3:00 host 2 off",
            "hosts=12"
        );

        Assert.Equal(["StartBlobnodes 10.1.0.2:8889", "GiveUpHost 10.1.0.2:8889"], GetSteps(analysis, "hosts_down"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("; 2:00 exporters restart")]
    [InlineData("; 2:00 kill 2")]
    public void RemediationDoesNotStartARemovedMember(string more) =>
        Assert.DoesNotContain(
            "10.0.0.3:9998",
            Play("4:00", $"0:30 remove 3; 0:40 kill 3{more}")
                .Incidents.SelectMany(incident => incident.Remediation)
                .SelectMany(step => step.Targets)
        );

    [Fact]
    public void StalledDropReportsThatItIsWaitingForActiveVolumes()
    {
        var analysis = Play("16:00", "0:10 repair held; 0:10 disk 5 dropping", "jobs=2");

        var incident = Assert.Single(analysis.Incidents);
        Assert.Matches(@"the drop of disk 5 waits for 1 active volume$", incident.Title);
        Assert.Equal(RemediationAction.Wait, Assert.Single(incident.Remediation).Action);
        Assert.Matches(
            @"^waits for 1 active volume",
            ProgressFacts
                .DescribeOutlook(analysis.Storage, ProgressFacts.GetDisksInProgress(analysis.Storage).Single())
                .ToString()
        );
    }

    [Fact]
    public void ARejectedSecretAffectsOnlyMonitoring()
    {
        var incident = Assert.Single(Play("2:00", "0:10 fault 1 auth; 0:10 fault 2 auth; 0:10 fault 3 auth").Incidents);

        Assert.Equal((Impact.None, RemediationAction.GiveSecret), (incident.Impact, incident.Remediation[0].Action));
        Assert.StartsWith("Only monitoring is affected", incident.Title, StringComparison.Ordinal);
    }

    /// <summary>Simulates an incident and returns the exporter's final analysis.</summary>
    private static ClusterAnalysis Play(string length, string steps, string settings = "")
    {
        ClusterAnalysis? last = null;
        IncidentRun.Play(IncidentTable.Create(["advice", length, "", steps, settings]), watch: (_, analysis) =>
            last = analysis
        );
        return last!;
    }

    private static Incident Find(ClusterAnalysis analysis, string cause) =>
        Assert.Single(analysis.Incidents, incident => incident.Cause.Name == cause);

    private static string? FindCause(ClusterAnalysis analysis, string condition) =>
        analysis
            .FindIncident(
                analysis.Diagnosis.Conditions.Single(candidate =>
                    candidate.Kind.Name == condition && candidate.State == ConditionState.Yes
                )
            )
            ?.Cause.Name;

    private static string[] GetSteps(ClusterAnalysis analysis, string cause) =>
        [
            .. Find(analysis, cause)
                .Remediation.Select(step =>
                    step.Action == RemediationAction.Wait ? "Wait" : $"{step.Action} {string.Join(' ', step.Targets)}"
                ),
        ];

    [Theory]
    [InlineData("process 1 hung", "0:30", "hosts_down", "RestartBlobnode 10.1.0.1:8889")]
    [InlineData("host 1 off", "0:30", "hosts_down", "StartBlobnodes 10.1.0.1:8889")]
    [InlineData("process 1 blocked; 0:10 host 1 off", "3:00", "hosts_down", "PowerHost 10.1.0.1:8889")]
    [InlineData("process PROXY hung z1", "1:00", "proxies_down", "RestartProxy 10.3.1.1:9600")]
    [InlineData("process PROXY blocked z1", "1:00", "proxies_down", "ConnectHost 10.3.1.1:9600")]
    [InlineData("process SCHEDULER hung z0", "2:00", "scheduler_down", "RestartScheduler 10.2.0.1:9800")]
    [InlineData("process ACCESS hung z0", "3:00", "access_fails", "RestartAccess 10.4.0.1:9500")]
    [InlineData("mount 5 off", "2:00", "disk_lost", "MountDisks 10.1.0.2:8889:/data/disk1")]
    public void FirstRemediationStepMatchesTheProbeResult(string fault, string at, string cause, string step) =>
        Assert.Equal(step, GetSteps(Play(at, $"0:10 {fault}", "jobs=2 canary"), cause)[0]);

    [Theory]
    [InlineData("process 1 hung", "hosts_down", "RestartBlobnode 10.1.0.1:8889")]
    [InlineData(
        "process PROXY hung z1",
        "proxies_down",
        "RestartProxy 10.3.1.1:9600",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "process SCHEDULER hung z1",
        "service_down",
        "RestartScheduler 10.2.1.1:9800",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void RemediationRestartsAnExpiredProcessWhenProbesAreBlocked(string fault, string cause, string step) =>
        Assert.Contains(step, GetSteps(Play("9:00", $"0:00 firewall reject; 3:00 {fault}", "jobs=2"), cause));

    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [InlineData("off", "0:30 kill 2 3; 4:00 start 2 3")]
    [InlineData("off", "0:30 hang 1; 4:00 kill 1")]
    [InlineData("drop", "0:30 kill 2 3; 4:00 start 2 3")]
    [InlineData("reject", "0:30 hang 1; 4:00 kill 1")]
    public void RunningHostsAreNeverBlamedForTheFaultOfAMember(string firewall, string steps)
    {
        var (blamed, hasExpired) = (new HashSet<string>(), false);

        IncidentRun.Play(
            IncidentTable.Create(["blame", "11:00", "", $"0:00 firewall {firewall}; {steps}", "refresh=300"]) with
            {
                StepSeconds = 5,
            },
            watch: (_, analysis) =>
            {
                hasExpired |= analysis.Snapshot.Hosts.All.Any(host =>
                    host is { IsBlobnode: true, ExpiredSince: not null }
                );
                blamed.UnionWith(
                    analysis
                        .Incidents.Select(incident => incident.Cause.Name)
                        .Intersect(["hosts_down", "idc_down", "disks_silent"])
                );
            }
        );

        Assert.True(hasExpired);
        Assert.Empty(blamed);
    }

    [Theory]
    [InlineData("fault 1 slow")]
    [InlineData("fault 1 late")]
    [InlineData("kill 2 3")]
    public void ASchedulerThatWaitsForClustermgrIsNotBlamed(string fault)
    {
        var analysis = Play("4:00", $"0:10 disk 5 broken; 2:00 {fault}", "jobs=60");

        Assert.False(analysis.Snapshot.Scheduler.LeaderAnswers);
        Assert.False(analysis.Diagnosis.Holds(ConditionKind.SchedulerLeaderDown));
    }

    [Fact]
    public void AHungSchedulerIsBlamedWhileTheLeaderIsSlow() =>
        Assert.Contains(
            "RestartScheduler 10.2.0.1:9800",
            GetSteps(Play("4:00", "0:30 fault 1 slow; 2:00 process SCHEDULER hung z0", "jobs=2"), "scheduler_down")
        );

    [Fact]
    public void HungDisksAreNamedBeforeTheFailingWritesPage()
    {
        var causes = new HashSet<string>();

        foreach (var second in (int[])[11, 21, 29, 32])
        {
            var steps = $"2:{second} io 1 hung; 2:{second} io 9 hung";
            IncidentRun.Play(
                IncidentTable.Create(["hung", "4:00", "", steps, "canary hosts=4 disks=1 step=5"]),
                watch: (_, analysis) =>
                    causes.UnionWith(
                        analysis
                            .Diagnosis.FindHolding(ConditionKind.CanaryCannotWrite)
                            .Select(_ => analysis.Incidents[0].Cause.Name)
                    )
            );
        }

        Assert.Equal(["disk_hung"], causes);
    }

    [Fact]
    public void IncidentClearsSoonAfterAHungSchedulerIsRestarted() =>
        Assert.Empty(Play("6:15", "0:10 process SCHEDULER hung; 6:00 process SCHEDULER none", "jobs=2").Incidents);
}
