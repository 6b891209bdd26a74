namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Tests how the exporter describes an incident: its impact, cause and remediation.</summary>
public sealed class IncidentTests
{
    /// <summary>Excludes exporter_cut_off, which needs several clusters and is covered by
    /// ClusterRegistryTests.</summary>
    public static TheoryData<string> CauseNames =>
        [.. Causes.All.Select(row => row.Cause.Name).Except(["exporter_cut_off"]).SampleEvery(16)];

    [Theory]
    [MemberData(nameof(CauseNames))]
    public void EachCauseHasATitleAndRemediation(string cause)
    {
        var example = Incidents.All.SingleOrDefault(incident => incident.Cause == cause);
        Assert.True(example is not null, $"Add an incident with the setting cause={cause} to incidents.txt.");

        var transcript = Matrix.Transcript(example);

        Assert.All(transcript.Titles, title => Assert.InRange(title.Length, 10, Incident.MaxTitle + 20));
        foreach (var (role, description, never) in transcript.Conditions)
        {
            Assert.InRange(description.Length, 1, 400);
            Assert.False(
                role == ConditionRole.ClientImpact && description.StartsWith("Degraded", StringComparison.Ordinal),
                description
            );
            Assert.Contains(never, description, StringComparison.Ordinal);
        }
        Assert.Contains(cause, transcript.Causes);
        GoldenFile.AssertMatches($"tests/Exporter.Scenarios/Golden/incidents/{cause}.txt", transcript.ToString());
    }

    [Fact]
    public void IdcWithBlockedHeartbeatsIsNotReportedAsDown()
    {
        var (silent, blamed) = (new SortedSet<string>(), new SortedSet<string>());

        IncidentRun.Play(Incidents.Named("an-idc-is-dark-and-another-one-seems-so"), watch: (_, analysis) =>
        {
            var blobnodes = analysis.Snapshot.Services.Services.GetValueOrDefault(ServiceRecord.Blobnode);
            silent.UnionWith(blobnodes?.Counts.Where(idc => idc.Online == 0).Select(idc => idc.Idc) ?? []);
            blamed.UnionWith(
                analysis
                    .Incidents.Where(incident => incident.Cause.Name == "idc_down")
                    .SelectMany(incident => incident.Subjects)
            );
        });

        Assert.Equal(["z0", "z2"], silent);
        Assert.Equal(["z0"], blamed);
    }

    [Fact]
    public void RemediationStartsAPartitionedMemberOnlyAfterStoppingIt()
    {
        var advised = new SortedSet<string>();

        IncidentRun.Play(
            IncidentTable.Create([
                "cut-off-and-needed",
                "6:00",
                "",
                "2:00 isolate 2; 4:11 vanish 1",
                "leader=3 refresh=300",
            ]) with
            {
                StepSeconds = 5,
            },
            watch: (_, analysis) =>
                advised.UnionWith(
                    analysis
                        .Incidents.Where(incident => incident.Cause.Name == "member_cut_off")
                        .Select(incident => string.Join(' ', incident.Remediation.Select(step => step.Action)))
                )
        );

        Assert.Equal(["ConnectMember", "StopMember ConnectMember StartMember"], advised);
    }

    [Theory]
    [InlineData("4:50 fault 3 forward; 5:00 isolate 3")]
    [InlineData("4:50 fault 3 garbage; 5:00 isolate 3", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("4:50 fault 3 auth; 4:55 exporters restart; 5:00 isolate 3", Traits = [Tier.Name, Tier.Sweeps])]
    // The restart makes the other members refresh their space statistics before member 3 does.
    [InlineData("0:10 kill 3; 1:10 start 3; 5:30 isolate 3", Traits = [Tier.Name, Tier.Sweeps])]
    public void LiveHostsAreNotBlamedWhenAMemberIsPartitioned(string steps) =>
        Assert.Equal(["member_cut_off 10.0.0.3:9998"], FindCausesInSecondHalf(steps));

    [Fact]
    public void MemberThatRejectsTheSecretIsNotConfusedWithADeadMember() =>
        Assert.Equal(
            ["member_down 10.0.0.2:9998"],
            FindCausesInSecondHalf("2:00 fault 3 auth; 2:00 kill 2; 2:30 exporters restart")
        );

    [Theory]
    [InlineData("2:00 hang 3; 2:11 fault 1 stuck; 2:24 fault 1 none", 144)]
    [InlineData("2:00 hang 3; 2:21 hang 1; 2:34 resume 1", 159)]
    public void TitleNamesTheHungMemberOnceTheLeaderRespondsAgain(string steps, int fromSecond)
    {
        var blamed = new SortedSet<string>();

        IncidentRun.Play(
            IncidentTable.Create(["a-leader-pauses", "3:30", "", steps, ""]) with
            {
                StepSeconds = 5,
                PollSeconds = 5,
            },
            watch: (at, analysis) =>
                blamed.UnionWith(
                    analysis
                        .Incidents.Take(at.TotalSeconds > fromSecond ? 1 : 0)
                        .Select(first => first.Subjects.FirstOrDefault($"{first.Fault}"))
                )
        );

        Assert.Equal(["10.0.0.3:9998"], blamed);
    }

    [Fact]
    public void TitleHoldsStillWhileTheLeaderRespondsOnlyNowAndThen()
    {
        const string Steps = "1:00 fault 1 stuck; 1:31 fault 1 none; 1:41 fault 1 stuck; 2:06 fault 1 none";
        var titles = new List<string?>();

        IncidentRun.Play(
            IncidentTable.Create(["a-leader-stutters", "2:35", "", Steps, ""]) with
            {
                StepSeconds = 5,
                PollSeconds = 5,
            },
            watch: (_, analysis) => titles.Add(analysis.Incidents.FirstOrDefault()?.Fault?.ToString())
        );

        Assert.Equal(["10.0.0.1:9998 is not responding, but still votes"], titles[(90 / 5)..(125 / 5)].Distinct());
        Assert.Null(titles[^1]);
    }

    [Theory]
    [InlineData("kill 3", "10.0.0.3:9998 is down")]
    [InlineData("fault 3 stuck", "10.0.0.3:9998 is not responding")]
    public void MemberIsTitledDownOnlyIfItDoesNotTimeOut(string fault, string expected)
    {
        var titles = new List<string>();

        IncidentRun.Play(
            IncidentTable.Create(["a-follower-fails", "1:30", "", $"1:00 {fault}", ""]) with
            {
                StepSeconds = 5,
            },
            watch: (_, analysis) => titles.AddRange(analysis.Incidents.Select(incident => $"{incident.Fault}"))
        );

        Assert.Equal([expected], titles.Distinct());
    }

    /// <summary>The firewall blocks the probes, so the leader's count of broken disks is the first sign.</summary>
    [Fact]
    public void FirstTitleOfABrokenDiskNamesIt()
    {
        var incident = IncidentTable.Create([
            "a-disk-breaks",
            "1:50",
            "",
            "0:00 firewall reject; 1:11 disk 5 broken",
            "",
        ]);
        var titles = new List<string>();

        IncidentRun.Play(
            incident with
            {
                StepSeconds = 5,
                Script = incident.Script + (run => run.At("0:31", () => run.DelayStat(TimeSpan.FromMilliseconds(50)))),
            },
            watch: (_, analysis) => titles.AddRange(analysis.Incidents.Select(incident => $"{incident.Fault}"))
        );

        Assert.Equal(["disk 5 is broken: /data/disk1 on 10.1.0.2:8889"], titles.Distinct());
    }

    private static SortedSet<string> FindCausesInSecondHalf(string steps)
    {
        var causes = new SortedSet<string>();
        IncidentRun.Play(
            IncidentTable.Create(["two-halves", "12:00", "", steps, "refresh=300 canary"]) with
            {
                StepSeconds = 5,
                PollSeconds = 5,
            },
            watch: (at, analysis) =>
                causes.UnionWith(
                    analysis
                        .Incidents.Where(_ => at.TotalMinutes > 6)
                        .Select(incident => $"{incident.Cause} {string.Join(' ', incident.Subjects)}")
                )
        );
        return causes;
    }

    [Fact]
    public void ProxiesDownKeepsFiringThroughARestartOfTheExporter()
    {
        var firings = Matrix.Timeline(Incidents.Named("all-proxies-die-and-the-exporter-restarts")).Firings;

        Assert.Single(firings);
        Assert.All(firings, firing =>
            Assert.True(firing.From.TotalMinutes < 5 && firing.To >= TimeSpan.FromMinutes(8))
        );
    }
}
