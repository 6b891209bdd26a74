using ClustermgrExporter.History;

namespace ClustermgrExporter.Tests.Polling;

public sealed class FirstMistakeTests : SimulatedPolling
{
    [Theory]
    [InlineData(1, "10.0.0.2:9998, 10.0.0.3:9998")]
    [InlineData(2, "the leader 10.0.0.2:9998")]
    public void OneListedMemberOfThreeWarnsFromTheStartAndIsNoOutage(int leader, string missing)
    {
        var seen = new List<ClusterAnalysis>();
        var input = IncidentRun.Play(
            IncidentTable.Create([
                "one",
                "10:00",
                "",
                "1:00 disk 5 broken; 3:00 disk 5 repaired; 8:00 kill 1",
                $"members=1 leader={leader}",
            ]),
            watch: (_, analysis) => seen.Add(analysis)
        );

        Assert.EndsWith($"it lacks {missing}.", $"{seen[1].Incidents[0].Remediation[0]}", StringComparison.Ordinal);
        Assert.Equal(
            "Check the setup: too few members are listed, and none of them answers",
            seen[^1].Incidents[0].Title
        );
        Assert.Null(seen[^1].Clients.ForAlerts.Writes);
        Assert.Equal(
            [("DiskBroken", false), ("MonitoringBlind", true)],
            input.GetSentPages(Matrix.Rules).Select(page => (page.Alert, page.To is null))
        );
    }

    [Fact]
    public void TheHeadlineNamesARaftPort()
    {
        var members = new ScriptedMembers(Clock)
        {
            Instead = (_, _, _) => Task.FromResult<(int, string)?>((404, "404 page not found")),
        };
        var polled = new PollingFixture("abc", _ => members, Clock);

        polled.Start().Run(30);

        Assert.Equal(
            "Check the setup: a:9998 is a raft port or another service",
            Assert.Single(polled.Analysis.Incidents).Title
        );
    }

    [Fact]
    public void APodHasNoPowerToCheck()
    {
        Start(new() { FirstLeader = 1 });
        Play("vanish 3", seconds: 90);
        var snapshot = Analysis.Snapshot with
        {
            Settings = Analysis.Snapshot.Settings with { RunsInPods = MemberUrl.IsInKubernetes("cm-0.cm.cubefs.svc") },
        };

        Assert.Equal(
            "Check the pod of 10.0.0.3:9998, and its node.",
            $"{new ClusterAnalysis(snapshot).Incidents[0].Remediation[0]}"
        );
    }

    [Fact]
    public void AReplicaFindsAnIncidentByTheIdOfAnother()
    {
        var own = Record("prod", 0);
        IncidentRecord[] records = [Record("prod", -900), Record("test", 7), own, Record("prod", 900)];

        Assert.Equal([own], IncidentId.Find(records, Record("prod", 7).Id));
        Assert.Equal([own], IncidentId.Find(records, Record("prod", -7).Id));
        Assert.Empty(IncidentId.Find(records, Record("prod", 500).Id));
        Assert.Equal([own], IncidentId.Find(records, own.Id[..15]));

        IncidentRecord Record(string cluster, int second)
        {
            var begin = Clock.GetUtcNow().AddSeconds(second);
            return new(
                IncidentId.Create(cluster, "quorum_lost", begin),
                cluster,
                new(""),
                "",
                default,
                begin,
                begin.AddMinutes(3),
                false,
                [],
                [],
                [],
                [],
                [],
                [],
                [],
                0
            );
        }
    }
}
